package io.cornerstone.recipes.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** An instance that has announced its shutdown keeps the work that it has, and gets no more. */
class ClosingInstanceSimulationTest {
  private static final int COUNT = 12;
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration LONG = App.TTL.multipliedBy(3);

  private interface Scenario {
    void run(Fleet fleet, App a, App b, App c) throws Exception;
  }

  /** Starts three instances with even shares. */
  private static void run(Scenario scenario) {
    Simulation.run(
        Boolean.getBoolean("cornerstone.long") ? 20 : 1,
        world -> {
          Fleet fleet = new Fleet(world, 1);
          App a = fleet.startWithTask(COUNT);
          App b = fleet.startWithTask(COUNT);
          App c = fleet.startWithCallbacks(COUNT);
          fleet.awaitEven(COUNT);
          fleet.starts = 0;
          scenario.run(fleet, a, b, c);
          assertThat(fleet.faults).isEmpty();
        });
  }

  @Test
  void theAnnouncementMovesNothingAndTheCloseMovesOnlyItsOwnPartitions() {
    run((fleet, a, b, c) -> {
      Set<Integer> before = fleet.of(a).owned();

      a.coordinator.prepareToClose();
      fleet.world.advance(LONG);
      assertThat(fleet.of(a).owned()).isEqualTo(before);
      assertThat(fleet.starts).isZero();

      fleet.terminate(a);
      assertThat(fleet.awaitEven(COUNT)).isLessThan(SECOND);
      assertThat(fleet.starts).isEqualTo(4);
    });
  }

  @Test
  void theOthersTakeAllPartitionsOfAnInstanceThatLeavesMeanwhile() {
    run((fleet, a, b, c) -> {
      a.coordinator.prepareToClose();

      fleet.terminate(b);
      fleet.world.advance(SECOND);
      assertThat(List.of(fleet.workOf(a), fleet.workOf(c))).containsExactly(4, 8);

      App d = fleet.startWithTask(COUNT);
      fleet.world.advance(LONG);
      assertThat(fleet.workOf(a)).isEqualTo(4);
      assertThat(fleet.workOf(c) + fleet.workOf(d)).isEqualTo(8);
    });
  }

  @Test
  void itDoesNotJoinAgainInANewSession() {
    run((fleet, a, b, c) -> {
      a.coordinator.prepareToClose();

      fleet.world.cut(a.process, fleet.cluster.members().get(0));
      fleet.world.advance(App.TTL.multipliedBy(2));
      fleet.world.heal();
      fleet.world.advance(LONG);

      assertThat(a.coordinator.sessions().current()).isPresent();
      assertThat(List.of(fleet.workOf(b), fleet.workOf(c))).containsExactly(6, 6);
    });
  }

  @Test
  void aNewInstanceTakesWhatIsFreeWhileAllOthersAreClosing() {
    run((fleet, a, b, c) -> {
      List.of(a, b, c).forEach(app -> app.coordinator.prepareToClose());
      fleet.world.await(fleet.terminate(b));

      App d = fleet.startWithTask(COUNT);
      fleet.world.advance(SECOND);

      assertThat(List.of(a, c, d)).allMatch(app -> fleet.workOf(app) == 4);
    });
  }

  /** Its keys would keep the instances with the new count from claiming anything. */
  @Test
  void itGivesWayWhenItsLeavePutsAnotherCountInForce() {
    run((fleet, a, b, c) -> {
      List<App> next = List.of(fleet.startWithTask(15), fleet.startWithTask(15));
      fleet.world.advance(SECOND);

      a.coordinator.prepareToClose();
      b.coordinator.prepareToClose();
      fleet.world.advance(SECOND.multipliedBy(2));

      assertThat(next.stream().mapToInt(fleet::workOf).sum()).isEqualTo(15);
    });
  }

  @Test
  void aPartitionWhoseTaskEndsMovesAtOnce() {
    Simulation.run(
        1,
        world -> {
          Fleet fleet = new Fleet(world, 1);
          App a = fleet.newApp();
          a.coordinator.partitions(Fleet.NAME, 2, (partition, hold) -> a.sleep(8_000));
          App b = fleet.startWithTask(2);
          world.advance(SECOND.multipliedBy(4));
          a.coordinator.prepareToClose();
          world.advance(SECOND);
          assertThat(fleet.workOf(b)).isOne();

          world.advance(SECOND.multipliedBy(5));

          assertThat(fleet.workOf(b)).isEqualTo(2);
        });
  }

  @Test
  void aPartitionThatPausesAfterFailuresMovesAtOnce() {
    Simulation.run(
        1,
        world -> {
          Fleet fleet = new Fleet(world, 1);
          App sick = fleet.newApp();
          CompletableFuture<Void> sixthFailure = new CompletableFuture<>();
          AtomicInteger failures = new AtomicInteger();
          sick.coordinator.partitions(
              Fleet.NAME,
              1,
              (partition, hold) -> {
                if (failures.incrementAndGet() == 6) {
                  sixthFailure.complete(null);
                }
                throw new IllegalStateException("the pool is exhausted");
              });
          world.advance(SECOND);
          App healthy = fleet.startWithTask(1);
          world.await(sixthFailure);
          world.advance(SECOND);

          sick.coordinator.prepareToClose();
          world.advance(SECOND.multipliedBy(2));

          assertThat(fleet.workOf(healthy)).isOne();
        });
  }

  @Test
  void itsListenersCountAsCutOff() {
    run((fleet, a, b, c) -> {
      List<String> ends = new ArrayList<>();
      c.coordinator
          .client()
          .observe(
              new RecipeObserver() {
                @Override
                public void handlerEnded(String kind, String name, Duration took, boolean bad) {
                  ends.add(kind + " ended");
                }

                @Override
                public void handlerCutOff(String kind, String name, Duration took) {
                  ends.add(kind + " cut off");
                }
              });
      c.coordinator.lead(
          "reports",
          new LeaderTask.Listener() {
            @Override
            public void onElected(CoordinatedHold hold) {}

            @Override
            public void onRevoked(CoordinatedHold hold) {}
          });
      fleet.terminate(b); // The listener of c gets two partitions while it is observed.
      fleet.awaitEven(COUNT);
      fleet.world.advance(SECOND);

      fleet.world.await(c.run(c.coordinator::close));
      fleet.world.advance(SECOND);

      assertThat(ends)
          .containsExactlyInAnyOrder(
              "election cut off", "partitions cut off", "partitions cut off");
    });
  }

  @Test
  void itWinsNoElection() {
    run((fleet, a, b, c) -> {
      List<String> elected = new ArrayList<>();
      for (App app : List.of(b, a, c)) {
        app.coordinator
            .client()
            .observe(
                new RecipeObserver() {
                  @Override
                  public void leaderChanged(String election) {
                    elected.add(app.name);
                  }
                });
        app.coordinator.lead("reports", hold -> app.sleepUntilInterrupted());
        fleet.world.advance(SECOND);
      }

      a.coordinator.prepareToClose();
      fleet.world.advance(SECOND);
      fleet.terminate(b);
      fleet.world.advance(LONG);

      assertThat(elected).containsExactly(b.name, c.name);
    });
  }
}
