package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.ExactLinks;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import io.cornerstone.testkit.simulation.internal.etcd.Difference;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** How many round trips each ordinary call waits for, one after the other. */
class RoundTripsTest {
  /** So long that the simulated disk and threads hardly count. */
  private static final Duration TRIP = Duration.ofMillis(40);

  private static final Duration WAIT = Duration.ofMinutes(1);
  private static final Schedule LATER = Schedule.at(Instant.parse("2200-01-01T00:00:00Z"));
  private static final int REPEATS = 15;

  private interface Call {
    void make(Stage stage, int number) throws Exception;
  }

  static Stream<Arguments> calls() {
    return Stream.of(
        call("get", 1, (s, n) -> s.world.await(s.anna.client().kv().get("key"))),
        call("free lock", 2, (s, n) -> s.anna.lock("order/" + n).run(WAIT, hold -> {})),
        call("runIfFree", 2, (s, n) -> s.anna.lock("order/" + n).runIfFree(hold -> {})),
        call("two names", 2, (s, n) -> s.anna.locks("x/" + n, "y").run(WAIT, hold -> {})),
        call("read lock", 2, (s, n) -> s.anna.readWriteLock("rw").read().run(WAIT, hold -> {})),
        call("permit", 2, (s, n) -> s.anna.semaphore("uploads", 5).run(WAIT, hold -> {})),
        call("increment", 1, (s, n) -> s.anna.counter("visits").increment()),
        call(
            "increments in turn",
            2,
            (s, n) -> (n % 2 == 0 ? s.anna : s.bert).counter("visits").increment()),
        call("publish", 1, (s, n) -> s.anna.topic("news", Codec.UTF8).publish("message")),
        call(
            "new timer", 1, (s, n) -> s.anna.timers("later", Codec.UTF8).set("key" + n, LATER, "")),
        call("changed timer", 2, (s, n) -> s.anna.timers("t", Codec.UTF8).set("k", LATER, "" + n)),
        call("transfer", 3, RoundTripsTest::transfer),
        call("put after a pause", 2, RoundTripsTest::putAfterAPause),
        call("from a put to its idle handler", 4, RoundTripsTest::putAndHandle),
        call("item of a backlog", 2, (s, n) -> handleItem(s, n, QueueOptions.DEFAULT)),
        call(
            "item with a visibility timeout",
            3,
            (s, n) -> handleItem(s, n, QueueOptions.DEFAULT.withVisibilityTimeout(WAIT))),
        call("due timer", 1, RoundTripsTest::handleTimer),
        call("put", 1, (s, n) -> s.anna.queue("items", Codec.UTF8).put("item")));
  }

  private static void transfer(Stage stage, int number) throws Exception {
    StmKey<Long> from = StmKey.of("from", Codec.DECIMAL);
    StmKey<Long> to = StmKey.of("to", Codec.DECIMAL);
    Stm.of(stage.anna.client())
        .call(tx -> {
          tx.put(from, tx.get(from).orElse(0L) - 1);
          tx.put(to, tx.get(to).orElse(0L) + 1);
          return true;
        });
  }

  private static void putAfterAPause(Stage stage, int number) throws Exception {
    stage.idle();
    stage.anna.queue("items", Codec.UTF8).put("item");
  }

  private static void handleItem(Stage stage, int number, QueueOptions options) throws Exception {
    if (number == 0) {
      for (int i = 0; i < REPEATS; i++) {
        stage.anna.queue("backlog", Codec.UTF8, options).put("item");
      }
      stage.bert.queue("backlog", Codec.UTF8, options).onItem(1, item -> stage.turns++);
    }
    stage.awaitTurns(1);
  }

  private static void handleTimer(Stage stage, int number) throws Exception {
    if (number == 0) {
      for (int i = 0; i < REPEATS; i++) {
        stage.anna.timers("due", Codec.UTF8).set("key" + i, Schedule.at(Instant.EPOCH), "");
      }
      stage.bert.timers("due", Codec.UTF8).onDue(1, timer -> stage.turns++);
    }
    stage.awaitTurns(1);
  }

  private static void putAndHandle(Stage stage, int number) throws Exception {
    if (number == 0) {
      stage.bert.queue("photos", Codec.UTF8).onItem(1, item -> stage.turns++);
    }
    stage.idle();
    stage.anna.queue("photos", Codec.UTF8).put("item");
    stage.awaitTurns(1);
  }

  private static Arguments call(String name, int trips, Call call) {
    return argumentSet(name, trips, call);
  }

  @ParameterizedTest
  @MethodSource("calls")
  void aCall(int trips, Call call) {
    Simulation.run(1, world -> new Stage(world).assertTrips(trips, call));
  }

  @ParameterizedTest
  @CsvSource({
    "lock, 3",
    "lock, 8",
    "lock, 10",
    "lock, 50",
    "election, 8",
    "election, 50",
    "write, 8",
    "write, 50"
  })
  void aHandOverTakesOneTrip(String kind, int instances) {
    Simulation.run(
        1,
        world -> {
          Stage stage = new Stage(world);
          for (int i = 0; i < instances; i++) {
            Session session = world.await(Session.open(stage.connect("instance-" + i)));
            stage.takeTurns(() ->
                switch (kind) {
                  case "lock" -> new Mutex(session, "busy").acquire();
                  case "election" -> new Election(session.client(), "busy").campaign(session, "");
                  default -> new ReadWriteLock(session, "busy").acquireWrite();
                });
          }
          stage.awaitTurns(instances);

          stage.assertTrips(4, (s, n) -> s.awaitTurns(4));
        });
  }

  /** Three trips write the mark, one confirms the waiter's key, and one leaves. */
  @ParameterizedTest
  @CsvSource({"1, 4", "3, 5", "8, 5", "50, 6"})
  void aRoundOfADoubleBarrier(int members, int trips) {
    Simulation.run(
        1,
        world -> {
          Stage stage = new Stage(world);
          for (int i = 0; i < members; i++) {
            Client client = stage.connect("member-" + i);
            CoordinatedDoubleBarrier step = Coordinator.of(client).doubleBarrier("step", members);
            Environment.of(client).startThread("member", () -> stage.runRounds(step));
          }

          stage.assertTrips(trips, (s, n) -> s.awaitTurns(members));
        });
  }

  private static final class Stage {
    final World world;
    final SimulatedCluster cluster;
    final Coordinator anna;
    final Coordinator bert;
    int turns;
    Duration start = Duration.ZERO; // Of the call that is measured.

    Stage(World world) {
      SimulatedEtcd.only(Difference.KEYS_ONLY_WITHOUT_LEASES); // The one that can cost reads.
      this.world = world;
      RareDelays.switchOff(world);
      cluster = world.cluster(1);
      anna = Coordinator.of(connect("anna"));
      bert = Coordinator.of(connect("bert"));
    }

    Client connect(String name) {
      SimulatedProcess process = world.process(name);
      ExactLinks.setRoundTrip(world, process, TRIP);
      return process.connect(cluster);
    }

    void takeTurns(Supplier<CompletableFuture<? extends Hold>> acquire) {
      var _ =
          acquire
              .get()
              .thenCompose(hold -> {
                turns++;
                return hold.release();
              })
              .thenRun(() -> takeTurns(acquire));
    }

    void runRounds(CoordinatedDoubleBarrier step) {
      try {
        for (int i = 0; i < REPEATS; i++) {
          step.run(WAIT, () -> {});
          turns++;
        }
      } catch (InterruptedException | TimeoutException e) {
        throw new AssertionError(e);
      }
    }

    /** Lets a second pass, which does not count for the call. */
    void idle() {
      world.advance(Duration.ofSeconds(1));
      start = world.elapsed();
    }

    void awaitTurns(int count) {
      int end = turns + count;
      world.await("the turns", () -> turns >= end);
    }

    /** Takes the median, which leaves out the first call. */
    void assertTrips(int expected, Call call) throws Exception {
      double[] trips = new double[REPEATS];
      for (int i = 0; i < REPEATS; i++) {
        start = world.elapsed();
        call.make(this, i);
        trips[i] = world.elapsed().minus(start).toNanos() / (double) TRIP.toNanos();
      }
      Arrays.sort(trips);
      assertThat(trips[REPEATS / 2]).as(Arrays.toString(trips)).isCloseTo(expected, within(0.45));
    }
  }
}
