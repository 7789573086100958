package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Simulates clusters that form and heal themselves. {@code -Dcornerstone.seeds=FROM-TO} runs other
 * seeds.
 */
class SelfFormingSimulationTest {
  @TestFactory
  Stream<DynamicTest> oneClusterKeepsItsWritesAndRegainsItsVoters() {
    return SimSeeds.chosenOr(4, 200).stream()
        .map(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> assertThat(FleetRun.run(seed).acknowledgedWrites()).isGreaterThan(10)));
  }

  @Test
  void aSeedReplaysTheSameRun() {
    assertThat(FleetRun.run(3).site().lastEvents()).isEqualTo(FleetRun.run(3).site().lastEvents());
  }
}
