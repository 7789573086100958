package io.cornerstone.recipes.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rate that several busy processes get: never more than the limit, and nearly all of it. */
class RateSimulationTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private static final int SKEW_MILLIS = 50;

  /** Simulated monotonic clocks are up to 1 % fast or slow. */
  private static final double DRIFT = 0.01;

  @Test
  void noIntervalIsAboveTheRateDespiteFaults() {
    Simulation.run(
        Boolean.getBoolean("cornerstone.long") ? 100 : 2,
        world -> {
          Load load = new Load(world, 3, 10, 1 + world.random().nextInt(10));
          world.randomFaults();
          for (int tick = 0; tick < 12; tick++) {
            load.start(2);
            world.advance(Duration.ofSeconds(5));
            if (load.apps.size() > 3) {
              App old = load.apps.remove(0);
              if (tick % 2 == 0) {
                old.process.kill();
              } else {
                var _ = old.terminate();
              }
            }
          }
          world.heal();
          world.advance(Duration.ofSeconds(20));
          load.checkRate();

          // With a small burst, the permits of a moment in which the disk is slow are lost.
          RareDelays.switchOff(world);
          load.grants.clear();
          world.advance(Duration.ofSeconds(10));
          assertThat(load.grants).hasSizeGreaterThan(70);
          assertThat(load.grants).extracting(Grant::app).containsAll(load.apps);
        });
  }

  @Test
  void tenTimesTheCallersAndTheRateNeedNoMoreRequests() {
    List<Long> requests = new ArrayList<>();
    for (int scale : new int[] {2, 20}) {
      Simulation.run(
          1,
          world -> {
            RareDelays.switchOff(world);
            Load load = new Load(world, 1, 10 * scale, 10 * scale);
            for (int i = 0; i < 4; i++) {
              load.start(scale);
            }
            world.advance(Duration.ofSeconds(3));
            load.grants.clear();
            load.apps.forEach(app -> app.tap.calls.clear());
            world.advance(Duration.ofSeconds(10));

            assertThat(load.grants.size()).isBetween(95 * scale, 105 * scale);
            for (App app : load.apps) {
              assertThat(load.grants)
                  .filteredOn(grant -> grant.app() == app)
                  .hasSizeGreaterThan(20 * scale);
            }
            requests.add(load.apps.stream().mapToLong(App::requests).sum());
          });
    }
    System.out.println("requests for 200 and 2,000 permits: " + requests);
    assertThat(requests.get(1)).isLessThan(requests.get(0) * 3 / 2);
  }

  @Test
  void oneCallerGetsAHighRateAlthoughEachRequestIsSlow() {
    Simulation.run(
        1,
        world -> {
          RareDelays.switchOff(world);
          Load load = new Load(world, 1, 400, 400);
          load.start(1);
          load.apps.get(0).delayRequests(30);
          world.advance(Duration.ofSeconds(5));
          assertThat(load.grants.size()).isBetween(1_900, 2_440);
        });
  }

  @Test
  void manyProcessesKeepMostOfTheRateOnASlowCluster() {
    Simulation.run(
        1,
        world -> {
          Load load = new Load(world, 1, 200, 200);
          for (int i = 0; i < 8; i++) {
            load.start(3);
            load.apps.get(i).delayRequests(120);
          }
          world.advance(Duration.ofSeconds(15));
          System.out.println("permits of 3,000 on a slow cluster: " + load.grants.size());
          assertThat(load.grants.size()).isGreaterThan(2_000);
          assertThat(load.grants).extracting(Grant::app).containsAll(load.apps);
        });
  }

  /** The manual names this number of instances. */
  @Test
  void twentyBusyProcessesAllGetTheirTurns() {
    Simulation.run(
        1,
        world -> {
          RareDelays.switchOff(world);
          Load load = new Load(world, 3, 100, 100);
          var _ = load.cluster.awaitLeader();
          for (int i = 0; i < 20; i++) {
            load.start(1);
          }
          double start = world.elapsed().toNanos() / 1e9;
          world.advance(Duration.ofSeconds(12));

          for (App app : load.apps) {
            List<Grant> own = load.grants.stream().filter(grant -> grant.app() == app).toList();
            assertThat(own).hasSizeGreaterThan(load.grants.size() / 20 / 4);
            double last = start;
            for (Grant grant : own) {
              assertThat(grant.seconds() - last).as("a wait of %s", app).isLessThan(4);
              last = grant.seconds();
            }
            assertThat(start + 12 - last).as("the last wait of %s", app).isLessThan(4);
          }
        });
  }

  private record Grant(App app, double seconds) {}

  private static final class Load {
    final World world;
    final SimulatedCluster cluster;
    final int rate;
    final int burst;
    final List<App> apps = new ArrayList<>();
    final List<Grant> grants = new ArrayList<>();
    int names;

    Load(World world, int members, int rate, int burst) {
      this.world = world;
      this.cluster = world.cluster(members);
      this.rate = rate;
      this.burst = burst;
    }

    void start(int threads) {
      App app =
          new App(
              world,
              cluster,
              "app-" + names++,
              Duration.ofMillis(world.random().nextInt(SKEW_MILLIS)));
      apps.add(app);
      for (int i = 0; i < threads; i++) {
        var _ =
            app.run(() -> {
              while (true) {
                app.coordinator.rateLimiter("api", rate, SECOND, burst).acquire();
                grants.add(new Grant(app, world.elapsed().toNanos() / 1e9));
              }
            });
      }
    }

    /** The limiter runs on the fastest clock, so others fall behind between their responses. */
    void checkRate() {
      for (int from = 0; from < grants.size(); from++) {
        for (int to = from; to < grants.size(); to++) {
          double seconds = grants.get(to).seconds() - grants.get(from).seconds();
          double skew = SKEW_MILLIS / 1e3 + 2 * DRIFT * Math.min(grants.get(to).seconds(), 20);
          if (to - from + 1 > burst + rate * (seconds * (1 + DRIFT) + 0.1 + skew)) {
            throw new AssertionError(
                (to - from + 1) + " grants from " + grants.get(from) + " to " + grants.get(to));
          }
        }
      }
    }
  }
}
