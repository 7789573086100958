package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates clusters under load and faults, and checks every invariant after every event. {@code
 * -Dcornerstone.seeds=FROM-TO} runs other seeds; {@link SoakSimulationTest} runs for hours.
 */
class ClusterSimulationTest {
  /** The number of seeds in the long run, with which the planted bugs are found. */
  private static final int LONG_SEEDS = 40;

  static final long FAULT_SECONDS = 60;

  static List<Long> seeds() {
    return SimSeeds.chosenOr(6, LONG_SEEDS);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyInvariantHoldsAndTheClusterRecovers(long seed) {
    final SimRun.Result result = SimRun.run(seed, FAULT_SECONDS);
    assertThat(result.writes()).isGreaterThan(100);
    assertThat(result.reads()).isGreaterThan(100);
    assertThat(result.watched()).isGreaterThan(100);
  }

  static List<Long> lostDiskSeeds() {
    return SimSeeds.chosenOr(2, 20);
  }

  @ParameterizedTest
  @MethodSource("lostDiskSeeds")
  void thatAlsoHoldsIfAFounderLosesItsDisk(long seed) {
    final SimRun.Result result = SimRun.runWithLostDisk(seed, FAULT_SECONDS);
    assertThat(result.faults()).containsEntry(Nemesis.Fault.LOST_DISK, 1L);
    assertThat(result.writes()).isGreaterThan(100);
  }

  @Test
  void aSeedReplaysTheSameRun() {
    final long seed = TestSeeds.toRepeat(3);
    assertThat(SimRun.run(seed, 20)).isEqualTo(SimRun.run(seed, 20));
  }
}
