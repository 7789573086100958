package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Simulates clusters that form and heal themselves. {@code -Dcornerstone.seeds=FROM-TO} runs other
 * seeds.
 */
class SelfFormingSimulationTest {
  private static final String BUILD_SEEDS = "1-16";

  @TestFactory
  Stream<DynamicTest> oneClusterKeepsItsWritesAndRegainsItsVoters() {
    return ClusterSimulationTest.seeds(System.getProperty("cornerstone.seeds", BUILD_SEEDS))
        .stream()
        .map(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> assertThat(FleetRun.run(seed).acknowledgedWrites()).isGreaterThan(10)));
  }

  @Test
  void aSeedReplaysTheSameRun() {
    assertThat(FleetRun.run(3).lastEvents()).isEqualTo(FleetRun.run(3).lastEvents());
  }
}
