package io.cornerstone.recipes.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.Traffic.Counts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Quick handlers compete for a flow of items that never becomes a backlog. */
class SteadyFlowSimulationTest {
  private static final int CONSUMERS = 36;
  private static final int ITEMS = 100;

  /** The patience of the last consumer at the front, and a slow sync of the simulated disk. */
  private static final long WAIT_MILLIS_MAX = 950 + 600;

  @ParameterizedTest
  @ValueSource(ints = {4, 8})
  void consumersThatLoseARaceDoNotRepeatItForEachItem(int window) {
    Simulation.run(
        1,
        world -> {
          RareDelays.switchOff(world);
          SimulatedEtcd.only(); // The requests are counted.
          QueueFleet rig = new QueueFleet(world, false, 1);
          rig.add(CONSUMERS);
          rig.putOneByOne(CONSUMERS); // The first item of a consumer also registers it.
          var _ = rig.fleet.traffic.take();
          rig.putInFlow(ITEMS, window);
          Counts counts = rig.fleet.traffic.take().per(ITEMS);
          assertThat(counts.requests()).isLessThanOrEqualTo(12);
          assertThat(counts.events()).isLessThanOrEqualTo(100);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 12})
  void anItemThatIsLeftToHungConsumersWaitsOnlyOnce(int hung) {
    Simulation.run(
        1,
        world -> {
          QueueFleet rig = new QueueFleet(world, false, 1);
          rig.addHung(hung);
          rig.add(20);
          rig.workMillis = 3_000; // No consumer returns in time for a second item.
          rig.putInFlow(hung + 4, hung + 4);
          assertThat(rig.longestWait()).isLessThan(WAIT_MILLIS_MAX);
        });
  }
}
