package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates clusters under load and faults, and checks every invariant after every event. {@code
 * -Dcornerstone.seeds=FROM-TO} runs other seeds; {@link SoakSimulationTest} runs for hours.
 */
class ClusterSimulationTest {
  /** The seeds of the long run, with which the planted bugs are found. */
  static final String BUILD_SEEDS = "1-40";

  static final long FAULT_SECONDS = 60;

  static List<Long> seeds() {
    return SimSeeds.chosenOr(6, seeds(BUILD_SEEDS).size());
  }

  static List<Long> seeds(String fromTo) {
    final String[] range = fromTo.split("-", 2);
    final List<Long> seeds = new ArrayList<>();
    for (long seed = Long.parseLong(range[0]); seed <= Long.parseLong(range[1]); seed++) {
      seeds.add(seed);
    }
    return seeds;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyInvariantHoldsAndTheClusterRecovers(long seed) {
    final SimRun.Result result = SimRun.run(seed, FAULT_SECONDS);
    assertThat(result.writes()).isGreaterThan(100);
    assertThat(result.reads()).isGreaterThan(100);
    assertThat(result.watched()).isGreaterThan(100);
  }

  @Test
  void aSeedReplaysTheSameRun() {
    assertThat(SimRun.run(3, 20)).isEqualTo(SimRun.run(3, 20));
  }
}
