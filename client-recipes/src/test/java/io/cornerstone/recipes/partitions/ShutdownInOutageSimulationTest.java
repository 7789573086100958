package io.cornerstone.recipes.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After {@code prepareToClose}, no call waits long for a cluster that does not answer. */
class ShutdownInOutageSimulationTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration LONG = Duration.ofHours(1);

  /** A wait can begin anew once: with the next session, or at its turn among local threads. */
  private static final Duration BOUND = Duration.ofSeconds(13);

  /** These wait for as long as the outage lasts. */
  private static Map<String, App.Code> patientCalls(Coordinator coordinator) {
    CoordinatedQueue<String> queue = coordinator.queue("orders", Codec.UTF8);
    Map<String, App.Code> calls = new LinkedHashMap<>();
    calls.put("put", () -> queue.put("a"));
    calls.put("timed put", () -> queue.put("a", ItemOptions.DEFAULT, LONG));
    calls.put("once", () -> coordinator.once("migration", hold -> {}));
    calls.put("timed once", () -> coordinator.once("other", LONG, hold -> {}));
    for (int i = 0; i < 5; i++) {
      calls.put("lock " + i, () -> coordinator.lock("lock").run(LONG, hold -> {}));
    }
    calls.put("view of a lock", () -> coordinator.lock("view").asLock().lock());
    calls.put("cohort", () -> coordinator.cohortLock("cohort").run(LONG, hold -> {}));
    calls.put("read", () -> coordinator.readWriteLock("shared").read().run(LONG, hold -> {}));
    calls.put("permit", () -> coordinator.semaphore("permits", 2).run(LONG, hold -> {}));
    calls.put("rate", () -> coordinator.rateLimiter("rate", 1, SECOND).acquire());
    calls.put("barrier", () -> coordinator.barrier("barrier").await(LONG));
    calls.put("double barrier", () -> coordinator.doubleBarrier("double", 2).enter(LONG));
    return calls;
  }

  private static Map<String, App.Code> allCalls(Coordinator coordinator, String itemId) {
    CoordinatedQueue<String> queue = coordinator.queue("orders", Codec.UTF8);
    Map<String, App.Code> calls = patientCalls(coordinator);
    calls.put("cancel", () -> queue.cancel(itemId));
    calls.put("dead letters", () -> queue.deadLetters(1));
    calls.put("counts", queue::counts);
    calls.put("replay", queue::replayAll);
    calls.put("publish", () -> coordinator.topic("news", Codec.UTF8).publish("a"));
    calls.put(
        "timer", () -> coordinator.timers("timers", Codec.UTF8).set("a", Schedule.every(LONG), ""));
    calls.put("counter", () -> coordinator.counter("counter").add(1));
    calls.put("set", () -> coordinator.counter("set").set(1));
    calls.put("sum", () -> coordinator.shardedCounter("sum", 2).add(1));
    calls.put("raise", () -> coordinator.barrier("raised").raise());
    calls.put("leader", () -> coordinator.leader("election"));
    calls.put("candidates", () -> coordinator.candidates("election"));
    calls.put("job", () -> coordinator.job("job").status());
    calls.put("group", () -> coordinator.group("group").members());
    return calls;
  }

  private static Map<String, CompletableFuture<?>> start(App app, Map<String, App.Code> calls) {
    Map<String, CompletableFuture<?>> started = new LinkedHashMap<>();
    calls.forEach((name, call) -> started.put(name, app.run(call)));
    return started;
  }

  private static void requireFailed(World world, Map<String, CompletableFuture<?>> calls) {
    world.advance(BOUND);
    assertThat(calls.entrySet())
        .filteredOn(call -> !call.getValue().isCompletedExceptionally())
        .map(Map.Entry::getKey)
        .isEmpty();
  }

  /** The session is lost after, during or before the check. */
  @ParameterizedTest
  @ValueSource(ints = {0, 5, 60})
  void endsEarlierAndLaterWaits(int secondsOfOutage) {
    Simulation.run(
        3,
        world -> {
          App app = new App(world, world.cluster(1), "anna");
          String itemId = app.coordinator.queue("orders", Codec.UTF8).put("first");
          CompletableFuture<Boolean> main = app.run(app.coordinator::awaitClose);
          world.isolate(app.process);
          world.advance(Duration.ofSeconds(secondsOfOutage));
          var patient = start(app, patientCalls(app.coordinator));
          patient.put(
              "coroutine",
              LockAccess.get().withoutThread(app.coordinator.lock("suspending")).enter(LONG, null));
          world.advance(SECOND);
          assertThat(patient).allSatisfy((name, call) -> assertThat(call).as(name).isNotDone());

          app.coordinator.prepareToClose();

          requireFailed(world, patient);
          patient.forEach((name, call) ->
              assertThat(App.failureOf(world, call))
                  .as(name)
                  .isInstanceOf(IllegalStateException.class)
                  .hasMessageContaining("shutting down, and the cluster has not answered"));
          requireFailed(world, start(app, allCalls(app.coordinator, itemId)));
          assertThat(main).isNotDone();
        });
  }

  @Test
  void aWaitOutlastsAShortOutageAndEndsInALongOne() {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          App anna = new App(world, cluster, "anna");
          App bert = new App(world, cluster, "bert");
          CoordinatedQueue<String> queue =
              anna.coordinator.queue("orders", Codec.UTF8, QueueOptions.DEFAULT.withCapacity(1));
          queue.put("first");
          anna.coordinator.prepareToClose();
          CompletableFuture<Boolean> second = anna.run(() -> queue.put("second"));
          CompletableFuture<Boolean> third = anna.run(() -> queue.put("third"));
          world.advance(BOUND);
          world.isolate(anna.process);
          world.advance(SECOND.multipliedBy(2));
          world.heal();
          world.advance(BOUND);

          var taken = world.await(bert.coordinator.queue("orders", Codec.UTF8).async().take());
          world.await(taken.ack());
          world.await(CompletableFuture.anyOf(second, third));
          CompletableFuture<Boolean> last = second.isDone() ? third : second;
          assertThat(last).isNotDone();

          world.isolate(anna.process);
          requireFailed(world, Map.of("put", last));
        });
  }

  @Test
  void noRequestIsSentWithoutAWait() {
    Simulation.run(
        1,
        world -> {
          App app = new App(world, world.cluster(1), "anna");
          app.coordinator.prepareToClose();
          app.coordinator.counter("counter").add(1);
          app.tap.calls.clear();
          world.advance(BOUND);
          assertThat(app.tap.calls).doesNotContain("get");
        });
  }
}
