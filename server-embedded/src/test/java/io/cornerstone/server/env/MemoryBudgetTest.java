package io.cornerstone.server.env;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  @Test
  void theDefaultIsHalfOfTheHeap() {
    assertThat(MemoryBudget.of(0).totalBytes()).isEqualTo(Runtime.getRuntime().maxMemory() / 2);
  }

  @Test
  void theIndexGetsWhatTheOtherSharesCannotUse() {
    assertThat(new MemoryBudget(64L << 20).indexBytes()).isEqualTo(24L << 20);
    assertThat(new MemoryBudget(16L << 30).indexBytes()).isGreaterThan(11L << 30);
  }

  @Test
  void aBudgetBelowTheMinimumIsRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> MemoryBudget.of(1000))
        .withMessage("a memory budget must be at least 16777216 bytes, not 1000");
  }
}
