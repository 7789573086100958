package io.cornerstone.recipes.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.Traffic.Counts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Taking turns costs requests only where items overlap and other consumers wait. */
class TurnCostTest {
  private static final int ITEMS = 30;

  enum Load {
    SHORT_ITEMS(0),

    /**
     * Four or five are in progress. Each ends midway between two puts. Otherwise the drift of the
     * clocks would decide whether it ends before the next claim, and that changes the count.
     */
    OVERLAPPING_ITEMS(170),

    /** The same for timers, which follow each other more slowly. */
    OVERLAPPING_TIMERS(180),

    /** About thirty are in progress, so that reads begin behind them. */
    LONG_ITEMS(1_100),

    BURST(20);

    final long workMillis;

    Load(long workMillis) {
      this.workMillis = workMillis;
    }
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # timers, consumers, load, requests and watch requests for an item, with its put
          false, 1,  OVERLAPPING_ITEMS,  5.0, 2
          false, 3,  SHORT_ITEMS,        5.0, 0
          false, 3,  OVERLAPPING_ITEMS,  6.0, 2
          false, 3,  LONG_ITEMS,         7.0, 2
          false, 3,  BURST,              4.8, 2
          false, 40, OVERLAPPING_ITEMS,  7.5, 20
          true,  1,  OVERLAPPING_TIMERS, 6.2, 2
          true,  3,  SHORT_ITEMS,        6.2, 0
          true,  3,  OVERLAPPING_TIMERS, 7.2, 2
          true,  3,  BURST,              3.9, 2
          """)
  void anItemCosts(
      boolean isOfTimers, int consumers, Load load, double requests, double watchRequests) {
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only(); // The requests are counted.
          RareDelays.switchOff(world); // Slow syncs change how many items overlap.
          QueueFleet rig = new QueueFleet(world, isOfTimers, load == Load.BURST ? 4 : 128);
          rig.add(consumers);
          rig.workMillis = load.workMillis;
          rig.putOneByOne(Math.max(ITEMS, 2 * consumers)); // A first item registers its consumer.
          var _ = rig.fleet.traffic.take();
          int items = load == Load.BURST ? 5 * ITEMS : ITEMS;
          if (load == Load.BURST) {
            rig.putBurst(items);
            rig.awaitAll();
          } else {
            rig.putOneByOne(items);
          }
          Counts counts = rig.fleet.traffic.take().per(items);
          System.out.printf("timers: %-5s %3d %-18s %s%n", isOfTimers, consumers, load, counts);
          assertThat(counts.requests()).isCloseTo(requests, within(0.3));
          assertThat(counts.watchRequests())
              .isCloseTo(watchRequests, within(0.3 + watchRequests / 10));
        });
  }
}
