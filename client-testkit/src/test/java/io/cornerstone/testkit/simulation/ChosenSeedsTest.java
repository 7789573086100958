package io.cornerstone.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The seeds that {@link Simulation} takes from its argument and from the system properties. */
class ChosenSeedsTest {
  private final Properties before = (Properties) System.getProperties().clone();
  private final AtomicInteger runs = new AtomicInteger();

  @AfterEach
  void restoreTheProperties() {
    set("cornerstone.seed", before.getProperty("cornerstone.seed"));
    set("cornerstone.seeds", before.getProperty("cornerstone.seeds"));
  }

  @ParameterizedTest
  @CsvSource({
    " 0,         ,         , 1 to 0",
    "-3,         ,         , 1 to -3",
    "10,         , 1000-200, 1000 to 200",
    "10, 1000-200,         , 1000 to 200"
  })
  void anEmptyRangeIsRefused(
      int count, @Nullable String seed, @Nullable String seeds, String range) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> run(count, seed, seeds))
        .withMessage("the range of seeds from " + range + " is empty");
  }

  @ParameterizedTest
  @CsvSource({
    "2,   ,         , 2",
    "0,  5,         , 1",
    "0, -5,         , 1",
    "0,   ,      4-6, 3",
    "2,   ,      7-7, 1",
    "2,  5, 1000-200, 1"
  })
  void onlyTheChosenRangeNeedsASeed(
      int count, @Nullable String seed, @Nullable String seeds, int expected) {
    run(count, seed, seeds);
    assertThat(runs).hasValue(expected);
  }

  private void run(int count, @Nullable String seed, @Nullable String seeds) {
    set("cornerstone.seed", seed);
    set("cornerstone.seeds", seeds);
    Simulation.run(count, world -> runs.incrementAndGet());
  }

  private static void set(String property, @Nullable String value) {
    if (value == null) {
      System.clearProperty(property);
    } else {
      System.setProperty(property, value);
    }
  }
}
