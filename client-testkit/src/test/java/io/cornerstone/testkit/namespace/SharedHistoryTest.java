package io.cornerstone.testkit.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharedHistoryTest {
  private static final long STEP = SharedHistory.STEP;

  private final SharedHistory history = new SharedHistory();

  @Test
  void compactsWhenEnoughHasPassed() {
    assertThat(history.close(history.open(), STEP - 1)).isZero();
    assertThat(history.close(history.open(), STEP)).isEqualTo(STEP);
    assertThat(history.close(history.open(), 2 * STEP - 1)).isZero();
    assertThat(history.close(history.open(), 2 * STEP)).isEqualTo(2 * STEP);
  }

  @Test
  void keepsWhatAnOpenNamespaceMayNeed() {
    long first = history.open();
    long second = history.open();
    assertThat(history.close(second, STEP)).isZero();
    long third = history.open();
    assertThat(history.close(first, 5 * STEP)).as("start of the third").isEqualTo(STEP);
    assertThat(history.close(third, 5 * STEP)).isEqualTo(5 * STEP);
  }
}
