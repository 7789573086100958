package io.cornerstone.recipes.internal.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.internal.work.LaneRule.Load;
import io.cornerstone.recipes.internal.work.LaneRule.Step;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decisions of a worker that has four handlers. */
class LaneRuleTest {
  @ParameterizedTest
  @CsvSource({
    // running, prefetch, waited, step
    "3, 10, 0, START",
    "3, 10, 999, START",
    "4, 10, 0, WAIT",
    "4, 10, 999, WAIT",
    "4, 10, 1000, RETURN",
    "3, 10, 1000, RETURN",
    "3, 0, 60000, START",
  })
  void anItemStartsWaitsOrReturns(int running, int prefetch, long waitedMillis, Step step) {
    Load load = new Load(4, running, 0, 4, 0, prefetch);
    assertThat(LaneRule.withItem(load, Duration.ofMillis(waitedMillis))).isEqualTo(step);
  }

  @ParameterizedTest
  @CsvSource({
    // active, window, takes, surplus
    "4, 0, true, 0",
    "5, 0, false, 1",
    "5, 3, true, -2",
    "7, 3, true, 0",
    "14, 3, false, 7",
  })
  void aLaneBeyondTheWindowRests(int active, int window, boolean takes, int surplus) {
    Load load = new Load(4, 0, 0, active, window, 10);
    assertThat(LaneRule.takes(load)).isEqualTo(takes);
    assertThat(load.surplus()).isEqualTo(surplus);
  }

  @ParameterizedTest
  @CsvSource({
    // waiting, window, prefetch, ran, next window
    "0, 0, 10, 5, 1",
    "0, 9, 10, 999, 10",
    "0, 10, 10, 5, 10",
    "1, 3, 10, 5, 3",
    "0, 10, 10, 1000, 0",
    "2, 10, 10, 1000, 0",
    "0, 0, 0, 5, 0",
  })
  void onlyAQuickHandlerThatFindsNoItemOpensTheWindow(
      int waiting, int window, int prefetch, long ranMillis, int next) {
    Load load = new Load(4, 4, waiting, 4 + window, window, prefetch);
    assertThat(LaneRule.windowAfter(load, Duration.ofMillis(ranMillis))).isEqualTo(next);
  }
}
