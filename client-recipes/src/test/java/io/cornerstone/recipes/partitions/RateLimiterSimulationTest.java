package io.cornerstone.recipes.partitions;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedRateLimiter;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What callers of a rate limiter see. */
class RateLimiterSimulationTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  private interface Scenario {
    void run(World world, SimulatedCluster cluster, App app) throws Exception;
  }

  private static void run(Scenario scenario) {
    Simulation.run(
        Boolean.getBoolean("cornerstone.long") ? 20 : 1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          App app = new App(world, cluster, "anna");
          world.await("a session", () -> app.coordinator.sessions().current().isPresent());
          scenario.run(world, cluster, app);
        });
  }

  private static CoordinatedRateLimiter limiter(App app, int permitsPerSecond) {
    return app.coordinator.rateLimiter("api", permitsPerSecond, SECOND);
  }

  private static Duration timeOf(World world, App.Code code) throws Exception {
    Duration start = world.elapsed();
    code.run();
    return world.elapsed().minus(start);
  }

  @Test
  void aBurstIsFreeAndATryThatFailsSpendsNothing() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      CoordinatedRateLimiter limiter = app.coordinator.rateLimiter("api", 3, Duration.ofMinutes(3));
      assertThat(limiter.tryAcquire(2, Duration.ZERO)).isTrue();
      assertThat(limiter.tryAcquire(2, Duration.ZERO)).isFalse();
      assertThat(limiter.tryAcquire(Duration.ZERO)).isTrue();
      app.tap.calls.clear();
      assertThat(timeOf(world, () -> assertThat(limiter.tryAcquire(SECOND)).isFalse()))
          .isLessThan(Duration.ofMillis(10));
      assertThat(app.requests()).isZero();
      assertThat(timeOf(world, () -> assertThat(limiter.tryAcquire(HOUR)).isTrue()))
          .isBetween(Duration.ofSeconds(59), Duration.ofSeconds(61));
    });
  }

  @Test
  void aNewRateAppliesToObjectsThatAreKeptInFields() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      CoordinatedRateLimiter kept = limiter(app, 50);
      int[] granted = {0};
      for (int i = 0; i < 4; i++) {
        var _ =
            app.run(() -> {
              while (true) {
                kept.acquire();
                granted[0]++;
              }
            });
      }
      world.advance(SECOND.multipliedBy(2));
      for (int rate : new int[] {5, 100}) {
        var _ = limiter(app, rate);
        granted[0] = 0;
        world.advance(SECOND.multipliedBy(4));
        // A wait at the old rate takes up to 0.2 s.
        assertThat(granted[0]).isBetween(4 * rate - rate / 4 - 1, 4 * rate + rate / 5 + 1);
      }
    });
  }

  @Test
  void aChangeOfTheRateRefillsNothingAndRefusesWhatNoLongerFits() {
    run((world, cluster, app) -> {
      int granted = 0;
      for (int i = 0; i < 20; i++) {
        granted +=
            app.coordinator.rateLimiter("api", 5 + i % 2, MINUTE).tryAcquire(Duration.ZERO) ? 1 : 0;
      }
      assertThat(granted).isBetween(5, 6);

      CoordinatedRateLimiter kept = app.coordinator.rateLimiter("api", 6, MINUTE);
      CompletableFuture<Boolean> large = app.run(() -> kept.acquire(6));
      world.advance(SECOND);
      var _ = app.coordinator.rateLimiter("api", 2, MINUTE);
      assertThat(App.failureOf(world, large)).hasMessageContaining("the burst of 2, not 6");
    });
  }

  @Test
  void theCallersOfAProcessAreServedInOrderWithOneRequestAtATime() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      List<Integer> served = new ArrayList<>();
      app.tap.calls.clear();
      CompletableFuture<Void> gate = app.tap.holdNext("commit");
      for (int i = 0; i < 12; i++) {
        int caller = i;
        var _ =
            app.run(() -> {
              app.coordinator.rateLimiter("api", 20, SECOND, 3).acquire(1 + caller % 3);
              served.add(caller);
            });
        world.advance(Duration.ofMillis(20));
      }
      assertThat(app.requests()).isOne();
      assertThat(app.coordinator.rateLimiter("api", 20, SECOND, 3).tryAcquire(SECOND.dividedBy(2)))
          .isFalse();
      gate.complete(null);
      world.await("all callers", () -> served.size() == 12);
      // The first two can be due at the same moment, and their threads then race.
      assertThat(served.subList(2, 12)).isEqualTo(IntStream.range(2, 12).boxed().toList());
    });
  }

  @Test
  void aTryGetsAFreePermitWhenResponsesBecomeFaster() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      CoordinatedRateLimiter limiter = limiter(app, 1);
      for (int millis : new int[] {60, 60, 0}) {
        CompletableFuture<Void> answer = app.tap.holdNextAnswer("commit");
        var _ = app.process.executor().schedule(() -> answer.complete(null), millis, MILLISECONDS);
        assertThat(limiter.tryAcquire(Duration.ZERO)).isTrue();
        world.advance(Duration.ofSeconds(2));
      }
    });
  }

  @Test
  void oneSlowResponseDoesNotCostAWholePeriod() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      CompletableFuture<Void> answer = app.tap.holdNextAnswer("commit");
      var _ = app.process.executor().schedule(() -> answer.complete(null), 300, MILLISECONDS);
      assertThat(app.coordinator.rateLimiter("api", 1, HOUR).tryAcquire(MINUTE)).isTrue();
    });
  }

  @Test
  void aPermitOfUnknownOutcomeIsSpent() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      app.tap.loseNextAnswer("commit", RebalancingSimulationTest.UNKNOWN);
      assertThat(timeOf(world, () -> limiter(app, 1).acquire()))
          .isBetween(Duration.ofMillis(900), Duration.ofMillis(1_200));
    });
  }

  @Test
  void aPermitThatArrivesLateIsDropped() {
    run((world, cluster, app) -> {
      CompletableFuture<Void> gate = app.tap.holdNextAnswer("commit");
      CompletableFuture<Boolean> late = app.run(() -> limiter(app, 10).acquire(10));
      world.advance(Duration.ofSeconds(3));
      Duration start = world.elapsed(); // Permits are earned while bert's answer is on its way.
      limiter(new App(world, cluster, "bert"), 10).acquire(10);
      gate.complete(null);
      world.await(late);
      assertThat(world.elapsed().minus(start)).isGreaterThan(Duration.ofMillis(800));
    });
  }

  @Test
  void inAnOutageATryFailsAndAWaitGoesOnUntilTheCoordinatorCloses() {
    run((world, cluster, app) -> {
      world.isolate(app.process);
      CompletableFuture<Boolean> waiting = app.run(() -> limiter(app, 10).acquire());
      assertThat(limiter(app, 10).tryAcquire(Duration.ZERO)).isFalse();
      world.advance(Duration.ofSeconds(30));
      assertThat(waiting).isNotDone();
      world.heal();
      world.await(waiting);

      world.isolate(app.process);
      CompletableFuture<Boolean> last = app.run(() -> limiter(app, 10).acquire());
      world.advance(SECOND);
      app.coordinator.close();
      assertThat(App.failureOf(world, last)).hasMessage("the coordinator is closed");
    });
  }

  @Test
  void aDistantProcessDoesNotStarveOnAKeyThatAlwaysChanges() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      App distant = new App(world, cluster, "bert");
      distant.delayRequests(150);
      var _ =
          app.run(() -> {
            while (true) {
              limiter(app, 20).acquire(2);
            }
          });
      assertThat(timeOf(world, () -> limiter(distant, 20).acquire()))
          .isLessThan(Duration.ofSeconds(3));
    });
  }

  @Test
  void aClockThatIsAnHourAheadBlocksNobody() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      App ahead = new App(world, cluster, "bert", HOUR);
      limiter(app, 10).acquire(10);
      limiter(ahead, 10).acquire(10); // The one burst that the skew adds.
      Duration time =
          timeOf(
              world,
              () -> {
                assertThat(limiter(app, 10).tryAcquire(10, SECOND.multipliedBy(2))).isTrue();
                limiter(ahead, 10).acquire(10);
              });
      assertThat(time).isBetween(Duration.ofMillis(1_900), Duration.ofMillis(2_200));
    });
  }

  @Test
  void aClockThatIsAnHourAheadAddsOnlyOneBurst() {
    run((world, cluster, app) -> {
      App ahead = new App(world, cluster, "bert", HOUR);
      Duration start = world.elapsed();
      for (App next : List.of(app, ahead, app, ahead)) {
        limiter(next, 10).acquire(10);
      }
      assertThat(world.elapsed().minus(start)).isGreaterThan(Duration.ofMillis(1_900));
    });
  }

  @Test
  void idleTimeStillCountsAfterAClockThatIsAheadHasGone() {
    run((world, cluster, app) -> {
      App ahead = new App(world, cluster, "bert", Duration.ofDays(1));
      ahead.coordinator.rateLimiter("api", 1, MINUTE).acquire();
      ahead.process.kill();
      List<Boolean> tries = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        tries.add(app.coordinator.rateLimiter("api", 1, MINUTE).tryAcquire(Duration.ZERO));
        world.advance(Duration.ofSeconds(70));
      }
      assertThat(tries).containsExactly(false, true, true);
    });
  }

  @Test
  void restartsSpendNoPermitsAndSlowRatesAreServedInTurn() {
    run((world, cluster, app) -> {
      app.coordinator.rateLimiter("api", 1, MINUTE).acquire();
      List<App> served = new ArrayList<>();
      List<App> staying = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        App next = new App(world, cluster, "app-" + i);
        var _ =
            next.run(() -> {
              while (true) {
                next.coordinator.rateLimiter("api", 1, MINUTE).acquire();
                served.add(next);
              }
            });
        world.advance(Duration.ofSeconds(5));
        if (i % 2 == 0) {
          world.await(next.terminate());
        } else {
          staying.add(next);
        }
      }
      world.advance(Duration.ofSeconds(220));
      assertThat(served).hasSize(4).containsAll(staying);
    });
  }

  @Test
  void aLargeCallThatDiesWhileItWaitsBlocksNobody() {
    run((world, cluster, app) -> {
      App large = new App(world, cluster, "bert");
      large.coordinator.rateLimiter("api", 60, MINUTE).acquire(60);
      var _ = large.run(() -> large.coordinator.rateLimiter("api", 60, MINUTE).acquire(60));
      world.advance(Duration.ofSeconds(10));
      large.process.kill();

      assertThat(app.coordinator.rateLimiter("api", 60, MINUTE).tryAcquire(9, Duration.ZERO))
          .isTrue();
    });
  }

  @Test
  void aLargeCallIsOnTimeAloneAndTakesAtMostTwiceAsLongAmongBusyOnes() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      CoordinatedRateLimiter large = app.coordinator.rateLimiter("api", 60, MINUTE);
      large.acquire(60);
      assertThat(timeOf(world, () -> large.acquire(60)))
          .isBetween(Duration.ofSeconds(59), Duration.ofSeconds(61));

      App busy = new App(world, cluster, "bert");
      var _ =
          busy.run(() -> {
            while (true) {
              busy.coordinator.rateLimiter("api", 60, MINUTE).acquire();
            }
          });
      assertThat(timeOf(world, () -> large.acquire(60))).isLessThan(MINUTE.multipliedBy(2));
    });
  }

  @Test
  void aLargeTryThatCannotAffordToGiveWayReservesAtOnce() {
    run((world, cluster, app) -> {
      CoordinatedRateLimiter large = app.coordinator.rateLimiter("api", 60, MINUTE);
      large.acquire(60);
      App busy = new App(world, cluster, "bert");
      var _ =
          busy.run(() -> {
            while (true) {
              busy.coordinator.rateLimiter("api", 60, MINUTE).acquire();
            }
          });

      for (int seconds : new int[] {70, 130}) {
        assertThat(large.tryAcquire(60, Duration.ofSeconds(seconds))).isTrue();
      }
    });
  }

  @Test
  void aDeploymentOfAHigherRateDoesNotWaitForTheBacklogOfTheOldOne() {
    run((world, cluster, app) -> {
      app.coordinator.rateLimiter("api", 1, HOUR).acquire();
      var _ = app.run(() -> app.coordinator.rateLimiter("api", 1, HOUR).acquire());
      world.advance(SECOND);
      App next = new App(world, cluster, "bert");
      assertThat(timeOf(world, () -> limiter(next, 10).acquire(10)))
          .isLessThan(Duration.ofSeconds(2));
    });
  }

  @Test
  void deletingTheKeyResetsTheLimiterAndAForeignValueIsRefused() {
    run((world, cluster, app) -> {
      CoordinatedRateLimiter limiter = app.coordinator.rateLimiter("api", 1, HOUR);
      limiter.acquire();
      world.await(app.coordinator.client().kv().delete("api!limiter"));
      world.advance(Duration.ofSeconds(2));
      assertThat(limiter.tryAcquire(Duration.ZERO)).isTrue();

      world.await(app.coordinator.client().kv().put("other!limiter", "17"));
      assertThatIllegalStateException()
          .isThrownBy(() -> app.coordinator.rateLimiter("other", 1, HOUR).acquire())
          .withMessageContaining("other!limiter");
    });
  }

  @Test
  void badInputIsRefusedAtOnce() {
    run((world, cluster, app) -> {
      for (App.Code call :
          List.<App.Code>of(
              () -> limiter(app, 0),
              () -> limiter(app, 5).acquire(6),
              () -> limiter(app, 5).acquire(0),
              () -> limiter(app, 5).tryAcquire(SECOND.negated()),
              () -> app.coordinator.rateLimiter("api", 1, Duration.ZERO),
              () -> app.coordinator.rateLimiter("api", 1, Duration.ofSeconds(Long.MAX_VALUE)),
              () -> app.coordinator.rateLimiter("api", 1, HOUR, Integer.MAX_VALUE))) {
        assertThatIllegalArgumentException().isThrownBy(call::run);
      }
      assertThat(limiter(app, 5).tryAcquire(Duration.ofSeconds(Long.MAX_VALUE))).isTrue();
    });
  }

  @Test
  void aCallerBehindARefusedOneIsServedFromTheStockWithoutABid() {
    run((world, cluster, app) -> {
      RareDelays.switchOff(world);
      CoordinatedRateLimiter limiter = limiter(app, 10);
      limiter.acquire(10);
      CompletableFuture<Void> answer = app.tap.holdNextAnswer("commit");
      CompletableFuture<Thread> leaver = new CompletableFuture<>();
      var _ =
          app.run(() -> {
            leaver.complete(Thread.currentThread());
            limiter.acquire(5);
          });
      world.advance(Duration.ofMillis(20));
      Environment.of(app.coordinator.client()).interrupt(leaver.join());
      world.advance(Duration.ofMillis(20));
      var large = app.call(() -> limiter.tryAcquire(10, Duration.ofMillis(300)));
      world.advance(Duration.ofMillis(20));
      var small = app.run(limiter::acquire);
      world.advance(Duration.ofMillis(20));
      app.tap.calls.clear();

      answer.complete(null);

      assertThat(world.await(large)).isFalse();
      assertThat(world.await(small)).isTrue();
      assertThat(app.requests()).as("bids, which would hand the stock out again").isZero();
    });
  }
}
