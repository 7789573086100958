package io.cornerstone.recipes.age;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedDoubleBarrier;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** On a store without compaction, an operation costs the server as much late as early. */
class AgeCostTest {
  private static final int SCALE = Boolean.getBoolean("cornerstone.long") ? 20 : 1;
  private static final Duration WAIT = Duration.ofMinutes(1);
  private static final Duration SOON = Duration.ofMillis(20);
  private static final Duration MONTH = Duration.ofDays(30);

  /** One use of a recipe. */
  private interface Operation {
    void run(int number) throws Exception;
  }

  private interface Setup {
    Operation on(App app) throws Exception;
  }

  private static final class App implements RecipeObserver {
    final World world;
    final SimulatedCluster cluster;
    final SimulatedProcess process;
    final Visits visits;
    final Coordinator coordinator;
    int handled;
    int measured;

    App(World world) {
      RareDelays.switchOff(world); // Visits would learn of keys too late to count them.
      this.world = world;
      this.cluster = world.cluster(1);
      this.process = world.process("app");
      this.visits = new Visits(world, cluster.newClient());
      this.coordinator = Coordinator.of(visits.counting(process.connect(cluster)));
    }

    @Override
    public void queueMeasured(String name, QueueDepth depth) {
      measured++;
    }

    Instant in(Duration time) {
      return process.clock().instant().plus(time);
    }

    /** Runs an operation, and waits until it has reached a handler. */
    Operation handling(Operation cause) {
      return number -> {
        int before = handled;
        cause.run(number);
        world.await("the handler", () -> handled > before);
      };
    }

    CoordinatedTimers<String> timers() {
      CoordinatedTimers<String> timers = coordinator.timers("t", Codec.UTF8);
      timers.onDue(2, timer -> handled++);
      return timers;
    }

    Operation items(QueueOptions options, ItemOptions item) {
      CoordinatedQueue<String> queue = coordinator.queue("q", Codec.UTF8, options);
      var _ = queue.onItem(2, payload -> handled++);
      return handling(number -> queue.put("x", item));
    }

    Operation holding(CoordinatedAccess access) {
      return number -> access.run(hold -> {});
    }
  }

  private static Arguments row(String name, Setup setup) {
    return Arguments.of(name, setup);
  }

  static Stream<Arguments> holds() {
    return Stream.of(
        row("lock", app -> app.holding(app.coordinator.lock("a"))),
        row("several locks", app -> app.holding(app.coordinator.locks("a", "b"))),
        row("cohort lock", app -> app.holding(app.coordinator.cohortLock("a"))),
        row("read lock", app -> app.holding(app.coordinator.readWriteLock("a").read())),
        row("write lock", app -> app.holding(app.coordinator.readWriteLock("a").write())),
        row("semaphore", app -> app.holding(app.coordinator.semaphore("a", 3))),
        row("once", app -> number -> app.coordinator.once("a" + number, hold -> {})),
        row(
            "leader",
            app ->
                number -> {
                  int before = app.handled;
                  LeaderTask task = app.coordinator.lead("a", hold -> app.handled++);
                  app.world.await("a term", () -> app.handled > before);
                  task.close();
                }),
        row(
            "partitions",
            app ->
                number -> {
                  try (Partitions all =
                      app.coordinator.partitions(
                          "a",
                          2,
                          (part, hold) ->
                              Deadline.never(app.coordinator.client())
                                  .await(new CompletableFuture<>()))) {
                    app.world.await("both", () -> all.owned().size() == 2);
                  }
                }));
  }

  static Stream<Arguments> values() {
    return Stream.of(
        row("counter", app -> number -> app.coordinator.counter("a").increment()),
        row("sharded counter", app -> number -> app.coordinator.shardedCounter("a", 4).increment()),
        row("rate limiter", app -> number -> app.coordinator.rateLimiter("a", 1, SOON).acquire()),
        row("topic", app -> number -> app.coordinator.topic("a", Codec.UTF8).publish("x")),
        row("group", app -> number -> app.coordinator.group("a").join(Bytes.EMPTY).close()),
        row(
            "service",
            app -> number -> app.coordinator.service("a", Codec.UTF8).register("x").close()),
        row(
            "ephemeral key",
            app -> number -> app.coordinator.ephemeralKey("a", Codec.UTF8, "x").close()),
        row(
            "barrier",
            app ->
                number -> {
                  app.coordinator.barrier("a").raise();
                  app.coordinator.barrier("a").lower();
                  app.coordinator.barrier("a").await(WAIT);
                }),
        row(
            "double barrier",
            app ->
                number -> {
                  CoordinatedDoubleBarrier barrier = app.coordinator.doubleBarrier("a", 1);
                  barrier.enter(WAIT);
                  barrier.leave(WAIT);
                }));
  }

  static Stream<Arguments> queues() {
    ItemOptions delayed = ItemOptions.DEFAULT.withDelay(SOON);
    return Stream.of(
        row("queue", app -> app.items(QueueOptions.DEFAULT, ItemOptions.DEFAULT)),
        row("delayed items", app -> app.items(QueueOptions.DEFAULT, delayed)),
        row("capacity", app -> app.items(QueueOptions.DEFAULT.withCapacity(10), delayed)),
        row(
            "counts",
            app -> {
              Operation item = app.items(QueueOptions.DEFAULT, delayed);
              WorkQueue<String> queue = app.coordinator.queue("q", Codec.UTF8).async();
              return number -> {
                item.run(number);
                app.world.await(queue.counts());
              };
            }),
        row(
            "polling",
            app -> {
              WorkQueue<String> queue = app.coordinator.queue("q", Codec.UTF8).async();
              return number -> {
                app.world.await(queue.put("x"));
                app.world.await(app.world.await(queue.tryTake()).orElseThrow().ack());
                assertThat(app.world.await(queue.tryTake())).isEmpty();
              };
            }));
  }

  static Stream<Arguments> times() {
    return Stream.of(
        row(
            "job",
            app -> {
              app.coordinator.schedule(
                  "a", Schedule.every(SOON.multipliedBy(10)), run -> app.handled++);
              return app.handling(number -> {});
            }),
        row(
            "timers",
            app -> {
              CoordinatedTimers<String> timers = app.timers();
              return app.handling(n -> timers.set("k" + n, Schedule.at(app.in(SOON)), ""));
            }),
        row(
            "recurring timer",
            app -> {
              app.timers().set("k", Schedule.every(SOON.multipliedBy(10)), "");
              return app.handling(number -> {});
            }),
        row(
            "timers beside moved and cancelled ones",
            app -> {
              CoordinatedTimers<String> timers = app.timers();
              timers.set("far", Schedule.at(app.in(MONTH.multipliedBy(2))), "");
              return app.handling(number -> {
                timers.set("moved", Schedule.at(app.in(MONTH)), "");
                timers.set("cancelled" + number, Schedule.at(app.in(MONTH)), "");
                timers.cancel("cancelled" + number);
                timers.set("k" + number, Schedule.at(app.in(SOON)), "");
              });
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource({"holds", "values"})
  void aRecipeThatReusesItsKeysDoesNotAge(String name, Setup setup) {
    compare(name, setup, SCALE, 8);
  }

  /** A queue raises its floor once in 64 items, so the average needs two such rounds. */
  @ParameterizedTest(name = "{0}")
  @MethodSource({"queues", "times"})
  void aRecipeWithNewKeysForEachOperationDoesNotAge(String name, Setup setup) {
    compare(name, setup, 4 * SCALE, 128);
  }

  static Stream<Arguments> gauges() {
    return Stream.of(
        row("queue", app -> app.items(QueueOptions.DEFAULT, ItemOptions.DEFAULT.withDelay(SOON))),
        row(
            "timers",
            app -> {
              CoordinatedTimers<String> timers = app.timers();
              return app.handling(n -> timers.set("k" + n, Schedule.at(app.in(SOON)), ""));
            }));
  }

  /** The floor of a queue is up to 128 items behind, and a count walks over only those. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("gauges")
  void gaugesDoNotAgeAndCostNothingWithoutAnObserver(String name, Setup setup) {
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only();
          App app = new App(world);
          Registration observing = app.coordinator.client().observe(app);
          Operation operation = setup.on(app);
          run(app, operation, 0, 420 * SCALE);
          assertThat(nextMeasurement(app)).isBetween(1L, 160L);

          observing.close();
          world.advance(Duration.ofSeconds(25));
          app.visits.take();
          world.advance(Duration.ofSeconds(25));
          assertThat(app.visits.take()).isZero();
        });
  }

  /** Returns the visits of one measurement, after everything else has ended. */
  private static long nextMeasurement(App app) {
    app.world.advance(Duration.ofSeconds(1));
    int before = app.measured;
    app.world.await("a measurement", () -> app.measured > before);
    app.visits.take();
    app.world.await("the next measurement", () -> app.measured > before + 1);
    return app.visits.take();
  }

  /** Compares the visits of some operations after N earlier ones with those after 100 N. */
  private static void compare(String name, Setup setup, int earlier, int measured) {
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only();
          App app = new App(world);
          Operation operation = setup.on(app);
          run(app, operation, 0, earlier);
          long early = run(app, operation, earlier, measured);
          run(app, operation, earlier + measured, 99 * earlier - measured);
          long late = run(app, operation, 100 * earlier, measured);
          System.out.printf("%s: %d keys, later %d%n", name, early / measured, late / measured);
          assertThat(late).as(name).isLessThanOrEqualTo(2 * early);
        });
  }

  /** The name of a contender's key has the id of its lease, as in etcd's own recipes. */
  @Test
  void aSessionThatHasEndedCostsALockOneKeyUntilTheNextCompaction() {
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only();
          App app = new App(world);
          Operation operation = app.holding(app.coordinator.lock("a"));
          run(app, operation, 0, 1);
          long early = run(app, operation, 1, 1);
          Client client = app.cluster.newClient();
          for (int i = 0; i < 50; i++) {
            try (Coordinator other = Coordinator.of(client)) {
              other.lock("a").run(hold -> {});
              other.lock("a").run(hold -> {});
            }
          }
          assertThat(run(app, operation, 2, 1) - early).isBetween(50L, 100L);
        });
  }

  private static long run(App app, Operation operation, int first, int count) throws Exception {
    app.visits.take();
    for (int number = first; number < first + count; number++) {
      operation.run(number);
      app.world.advance(Duration.ofMillis(100));
    }
    return app.visits.take();
  }
}
