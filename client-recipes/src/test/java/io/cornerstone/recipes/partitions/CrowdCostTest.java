package io.cornerstone.recipes.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.promises.Scene;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What many threads of one instance cost if they all call the same recipe at once. */
class CrowdCostTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final List<Integer> SIZES = List.of(20, 200);

  private enum Kind {
    LOCK(all -> all.lock("a"), all -> all.lock("a")),
    LOCKS(all -> all.locks("a", "b"), all -> all.lock("b")),
    READ(all -> all.readWriteLock("a").read(), all -> all.readWriteLock("a").write()),
    WRITE(all -> all.readWriteLock("a").write(), all -> all.readWriteLock("a").read()),
    PERMIT(all -> all.semaphore("a", 3), all -> all.semaphore("a", 3).taking(3));

    @SuppressWarnings("ImmutableEnumChecker")
    final Function<Coordinator, CoordinatedAccess> wanted;

    @SuppressWarnings("ImmutableEnumChecker")
    final Function<Coordinator, CoordinatedAccess> obstacle;

    Kind(
        Function<Coordinator, CoordinatedAccess> wanted,
        Function<Coordinator, CoordinatedAccess> obstacle) {
      this.wanted = wanted;
      this.obstacle = obstacle;
    }
  }

  private interface Call {
    Object make(Coordinator coordinator, int caller) throws Exception;
  }

  /** The calls of the threads of Anna. The outcome of one is its result or its exception. */
  private record Crowd(Scene scene, long requestsBefore, List<CompletableFuture<Object>> calls) {
    static Crowd start(Scene scene, int size, Call call) {
      App app = scene.anna;
      return new Crowd(
          scene,
          app.requests(),
          IntStream.range(0, size)
              .mapToObj(i -> app.call(() -> call.make(app.coordinator, i)).exceptionally(e -> e))
              .toList());
    }

    List<Object> outcomes() {
      return calls.stream().map(scene.world::await).toList();
    }

    long requests() {
      return scene.anna.requests() - requestsBefore;
    }
  }

  private static void run(Scene.Scenario scenario) {
    Scene.run(scene -> {
      SimulatedEtcd.only(); // The requests are counted.
      scene.pass(2);
      scenario.run(scene);
    });
  }

  @ParameterizedTest
  @EnumSource
  void triesShareARefusal(Kind kind) {
    run(scene -> {
      var _ = kind.obstacle.apply(scene.bert.coordinator).acquire(HOUR);
      for (int size : SIZES) {
        Crowd crowd = Crowd.start(scene, size, (all, i) -> kind.wanted.apply(all).tryAcquire());

        assertThat(crowd.outcomes()).containsOnly(Optional.empty());
        assertThat(crowd.requests()).isBetween(1L, 40L);
      }
    });
  }

  /** If each took the lock in turn, the last ones would exceed the call timeout. */
  @ParameterizedTest
  @EnumSource(names = {"LOCK", "LOCKS", "WRITE"})
  void aTryThatSucceedsRefusesThoseBehindIt(Kind kind) {
    run(scene -> {
      for (int size : SIZES) {
        Crowd crowd =
            Crowd.start(
                scene,
                size,
                (all, i) -> {
                  Optional<CoordinatedHold> hold = kind.wanted.apply(all).tryAcquire();
                  hold.ifPresent(CoordinatedHold::close);
                  return hold.isPresent();
                });

        assertThat(crowd.outcomes()).containsOnly(true, false);
        assertThat(crowd.requests()).isBetween(2L, 20L);
      }
    });
  }

  @Test
  void aTryGetsNoRefusalFromBeforeItsCall() {
    run(scene -> {
      CoordinatedHold held = scene.bert.coordinator.lock("a").acquire(HOUR);
      CompletableFuture<Void> refused = new CompletableFuture<>();
      CompletableFuture<Void> answer = scene.anna.tap.holdNextAnswer("commit", refused);
      Call attempt = (all, i) -> all.lock("a").tryAcquire().isPresent();
      Crowd early = Crowd.start(scene, 1, attempt);
      scene.world.await(refused);
      held.close();
      Crowd late = Crowd.start(scene, 5, attempt);
      scene.pass(1);

      answer.complete(null);

      assertThat(early.outcomes()).containsExactly(false);
      assertThat(late.outcomes()).containsOnlyOnce(true);
    });
  }

  @Test
  void allTriesOfAFreeReadLockSucceedOverASlowLink() {
    run(scene -> {
      scene.anna.delayRequests(400);

      Crowd readers =
          Crowd.start(
              scene, 200, (all, i) -> all.readWriteLock("r").read().tryAcquire().isPresent());

      assertThat(readers.outcomes()).containsOnly(true);
    });
  }

  @Test
  void triesTimeOutInAnOutage() {
    run(scene -> {
      scene.world.isolate(scene.anna.process);

      Crowd crowd = Crowd.start(scene, 20, (all, i) -> all.lock("a").tryAcquire());
      scene.pass(8);

      assertThat(crowd.calls()).allMatch(CompletableFuture::isDone);
      assertThat(crowd.outcomes()).hasOnlyElementsOfType(TimeoutException.class);
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCK", "LOCKS", "WRITE", "PERMIT"})
  void onlyTheFirstWaitersHaveKeysAndAllGetTheirTurn(Kind kind) {
    run(scene -> {
      CoordinatedHold held = kind.obstacle.apply(scene.bert.coordinator).acquire(HOUR);
      List<Integer> order = new ArrayList<>();
      Crowd crowd =
          Crowd.start(
              scene,
              90,
              (all, i) -> {
                scene.anna.sleep(20L * i);
                try (CoordinatedHold _ = kind.wanted.apply(all).acquire(HOUR)) {
                  return order.add(i);
                }
              });
      scene.pass(3);
      Coordinator bert = scene.bert.coordinator;
      var contenders =
          switch (kind) {
            case LOCK -> bert.lock("a").contenders();
            case LOCKS -> bert.lock("b").contenders();
            case READ, WRITE -> bert.readWriteLock("a").contenders();
            case PERMIT -> bert.semaphore("a", 3).contenders();
          };
      assertThat(contenders).hasSizeBetween(66, 70);

      held.close();

      assertThat(crowd.outcomes()).containsOnly(true);
      if (kind == Kind.LOCK || kind == Kind.WRITE) { // The others are not strictly fair.
        assertThat(order).isSorted();
      }
    });
  }

  @Test
  void waitersThatTimeOutTogetherShareTheReadOfTheHolder() {
    run(scene -> {
      var _ = scene.bert.coordinator.lock("a").acquire(HOUR);
      for (int size : SIZES) {
        Crowd crowd =
            Crowd.start(
                scene, size, (all, i) -> all.lock("a").call(Duration.ofSeconds(2), hold -> i));

        assertThat(crowd.outcomes()).allMatch(e -> e.toString().contains("is held by bert"));
        assertThat(crowd.requests()).isBetween(4L, 30L);
      }
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void callersOfOnceDoNotEachTakeTheLock(int size) {
    run(scene -> {
      Crowd crowd =
          Crowd.start(scene, size, (all, i) -> all.once("o", hold -> scene.anna.sleep(7_000)));

      assertThat(crowd.outcomes()).containsOnly(true, false).containsOnlyOnce(true);
      assertThat(crowd.requests()).isBetween(5L, 60L);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void lookupsShareACopyThatHasAllEarlierWrites(int size) {
    run(scene -> {
      scene.world.await(scene.bert.coordinator.client().kv().put("c", "new"));

      Crowd crowd = Crowd.start(scene, size, (all, i) -> all.config("c", Codec.UTF8, "").get());

      assertThat(crowd.outcomes()).containsOnly("new");
      assertThat(crowd.requests()).isBetween(1L, 40L);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100})
  void writersOfOneKeyDoNotAllStartAgain(int size) {
    run(scene -> {
      CompletableFuture<PartitionHold> owned = new CompletableFuture<>();
      scene.anna.coordinator.partitions(
          "p",
          1,
          (partition, hold) -> {
            owned.complete(hold);
            scene.anna.sleepUntilInterrupted();
          });
      PartitionHold hold = scene.world.await(owned);
      Call checkpoint =
          (all, i) -> {
            hold.saveCheckpoint(Bytes.of("at " + i));
            return true;
          };
      Call counter = (all, i) -> all.counter("n").compareAndSet(0, 0);
      for (Call call : List.of(CrowdCostTest::setTimer, checkpoint, counter)) {
        Crowd crowd = Crowd.start(scene, size, call);

        assertThat(crowd.outcomes()).containsOnly(true);
        assertThat(crowd.requests()).isBetween((long) size, 6L * size);
      }
    });
  }

  private static boolean setTimer(Coordinator all, int caller) throws InterruptedException {
    all.timers("t", Codec.UTF8).set("key", Schedule.every(HOUR), "from " + caller);
    return true;
  }

  @Test
  void writersOfOneTimerFailTogetherInAnOutage() {
    run(scene -> {
      scene.world.isolate(scene.anna.process);

      Crowd crowd = Crowd.start(scene, 50, CrowdCostTest::setTimer);
      scene.pass(25);

      assertThat(crowd.calls()).allMatch(CompletableFuture::isDone);
      assertThat(crowd.outcomes()).hasOnlyElementsOfType(EtcdException.class);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100})
  void lookupsOfOneQueueTakeTogether(int size) {
    run(scene -> {
      for (int i = 0; i < size; i++) {
        scene.bert.coordinator.queue("q", Codec.UTF8).put("item " + i);
      }

      Crowd crowd =
          Crowd.start(scene, size, (all, i) -> all.queue("q", Codec.UTF8).take().payload());

      assertThat(crowd.outcomes()).hasOnlyElementsOfType(String.class).doesNotHaveDuplicates();
      assertThat(crowd.requests()).isBetween(2L, size + 10L);
    });
  }

  @Test
  void closingTheAsynchronousQueueEndsTheTakesOfItsLookupOnly() {
    run(scene -> {
      CoordinatedQueue<String> closed = scene.anna.coordinator.queue("q", Codec.UTF8);
      Call take = (all, i) -> i == 0 ? closed.take() : closed.poll(HOUR);
      Crowd ended = Crowd.start(scene, 2, take);
      scene.pass(1);
      Crowd other = Crowd.start(scene, 1, (all, i) -> all.queue("q", Codec.UTF8).take().payload());
      scene.pass(1);

      closed.async().close();
      scene.pass(1);

      assertThat(ended.calls()).allMatch(CompletableFuture::isDone);
      assertThat(ended.outcomes()).hasOnlyElementsOfType(CancellationException.class);
      assertThat(Crowd.start(scene, 2, take).outcomes())
          .allMatch(e -> e.toString().endsWith("IllegalStateException: the queue is closed"));
      scene.bert.coordinator.queue("q", Codec.UTF8).put("item");
      assertThat(other.outcomes()).containsExactly("item");
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 200})
  void waitersShareTheCheckForAnOutageInAShutdown(int size) {
    run(scene -> {
      var _ = scene.bert.coordinator.lock("a").acquire(HOUR);
      var _ = Crowd.start(scene, size, (all, i) -> all.lock("a").call(HOUR, hold -> i));
      scene.pass(1);
      long before = scene.anna.requests();

      scene.anna.coordinator.prepareToClose();
      scene.pass(3);

      assertThat(scene.anna.requests() - before).isBetween(3L, 15L);
    });
  }
}
