package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.testkit.simulation.RareDelays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a request for several names keeps its place, and when it gives way. */
class NestedWaitsSimulationTest {
  private static final Duration MOMENT = Duration.ofMillis(50);

  /** Far less than a stall, so only a note can end a cycle in this time. */
  private static final Duration PROMPT = Duration.ofMillis(450);

  private static Coordinator instance(Pair pair) throws InterruptedException {
    Coordinator one = Pair.coordinator(pair.cluster.newClient(), "other");
    one.lock("warm").run(hold -> {});
    return one;
  }

  private static void forever(Coordinator one, Pair.Step step) {
    var _ =
        onThread(
            one,
            () -> {
              for (int i = 0; i < 10_000; i++) {
                step.run();
              }
            });
  }

  private static void takeTurns(Coordinator one, String name, Duration time) {
    forever(one, () -> one.lock(name).run(WAIT, hold -> sleep(one, time)));
  }

  private static List<KeyValue> keys(Pair pair, String prefix) {
    return pair.world.await(pair.admin.kv().get(KeyRange.prefix(prefix))).kvs();
  }

  /** The create revision of the newest request for several names in a queue; 0 if there is none. */
  private static long place(Pair pair, String name) {
    return keys(pair, name + "/").stream()
        .filter(ContenderNames::isOneOfSeveral)
        .mapToLong(KeyValue::createRevision)
        .max()
        .orElse(0);
  }

  /** A request that has joined its queues. */
  private record Request(long place, CompletableFuture<Long> token) {
    static Request of(Pair pair, Coordinator one, String... names) {
      long before = pair.revision();
      CompletableFuture<Long> token = new CompletableFuture<>();
      var _ =
          onThread(one, () -> one.locks(names).run(hold -> token.complete(hold.fencingToken())));
      long place = 0;
      while (place <= before) {
        place = NestedWaitsSimulationTest.place(pair, names[0]);
      }
      return new Request(place, token);
    }

    void assertKeepsItsPlace(Pair pair) {
      assertThat(pair.world.await(token)).isEqualTo(place);
    }
  }

  /** Holds one lock, and asks for another inside it when the signal comes. */
  private static CompletableFuture<Void> nest(
      Pair pair, Coordinator one, String outer, String inner, CompletableFuture<?> signal) {
    CompletableFuture<Void> holds = new CompletableFuture<>();
    CompletableFuture<Void> done =
        onThread(
            one,
            () ->
                one.lock(outer)
                    .run(
                        WAIT,
                        hold -> {
                          holds.complete(null);
                          Pair.blockUntil(one, signal);
                          one.lock(inner).run(WAIT, same -> {});
                        }));
    pair.world.await(holds);
    return done;
  }

  private static Duration now(Pair pair) {
    return Duration.ofNanos(Environment.of(pair.admin).nanos());
  }

  private static void assertEndsPromptly(Pair pair, CompletableFuture<?> cycle, Request request) {
    Duration start = now(pair);
    pair.world.await(cycle);
    assertThat(now(pair).minus(start)).isLessThan(PROMPT);
    pair.world.await(request.token());
    pair.world.advance(SECOND);
    assertThat(keys(pair, "n")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {600, 2_000})
  void keepsItsPlaceAmongLongHoldsThatDoNotNest(int holdMillis) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      for (Coordinator one : List.of(pair.anna, instance(pair), instance(pair))) {
        takeTurns(one, "a", Duration.ofMillis(holdMillis));
        takeTurns(one, "b", MOMENT);
      }
      pair.world.advance(MOMENT);

      for (int i = 0; i < 3; i++) {
        Request.of(pair, pair.bert, "a", "b").assertKeepsItsPlace(pair);
      }
    });
  }

  @Test
  void keepsItsPlaceBehindARequestThatWaitsInAMovingQueue() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      for (Coordinator one : List.of(instance(pair), instance(pair), instance(pair))) {
        takeTurns(one, "c", SECOND.multipliedBy(2));
      }
      pair.world.advance(MOMENT);
      Request first = Request.of(pair, pair.anna, "a", "c");
      Request second = Request.of(pair, pair.bert, "b", "a");
      takeTurns(pair.anna, "b", MOMENT);

      first.assertKeepsItsPlace(pair);
      second.assertKeepsItsPlace(pair);
    });
  }

  @Test
  void keepsItsPlaceBesideNestedLocksThatFormNoCycle() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      for (Coordinator one : List.of(pair.anna, instance(pair), instance(pair))) {
        Pair.Step insideA = () -> one.locks("x", "y").run(WAIT, hold -> sleep(one, PROMPT));
        forever(one, () -> one.lock("a").run(WAIT, hold -> insideA.run()));
        forever(one, insideA);
        Pair.Step takeB = () -> one.lock("b").run(WAIT, hold -> sleep(one, MOMENT));
        forever(one, () -> one.lock("unrelated").run(WAIT, hold -> takeB.run()));
      }
      pair.world.advance(MOMENT);

      for (int i = 0; i < 2; i++) {
        Request.of(pair, pair.bert, "a", "b").assertKeepsItsPlace(pair);
      }
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givesWayToItsHolderAlsoIfThatWaitsBehindASibling(boolean hasSibling) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      CompletableFuture<Void> go = new CompletableFuture<>();
      var nested = nest(pair, pair.anna, "n1", "n2", go);
      Request request = Request.of(pair, pair.bert, "n1", "n2");
      if (hasSibling) {
        var _ = onThread(pair.anna, () -> pair.anna.lock("n2").run(hold -> {}));
        pair.world.advance(MOMENT);
      }

      go.complete(null);

      assertEndsPromptly(pair, nested, request);
    });
  }

  @Test
  void givesWayInACycleThroughAThirdName() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      Coordinator carl = instance(pair);
      CompletableFuture<Void> go = new CompletableFuture<>();
      var nested = nest(pair, pair.anna, "n1", "n2", go);
      var _ = nest(pair, carl, "n2", "n3", go);
      Request request = Request.of(pair, pair.bert, "n1", "n3");

      go.complete(null);

      assertEndsPromptly(pair, nested, request);
    });
  }

  @Test
  void givesWayInACycleThroughASecondRequest() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      Coordinator carl = instance(pair);
      CompletableFuture<Void> go = new CompletableFuture<>();
      var nested = nest(pair, pair.anna, "n1", "n3", go);
      Request first = Request.of(pair, pair.bert, "n1", "n2");
      var _ = Request.of(pair, carl, "n2", "n3");

      go.complete(null);

      assertEndsPromptly(pair, nested, first);
    });
  }

  @Test
  void givesWayToAThreadThatNestsWithAcquire() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      CoordinatedHold outer = pair.anna.lock("n1").acquire(WAIT);
      Request request = Request.of(pair, pair.bert, "n1", "n2");

      pair.anna.lock("n2").acquire(PROMPT).close();
      pair.anna.locks("n2", "n3").run(SECOND, hold -> outer.close());

      pair.world.await(request.token());
    });
  }

  @Test
  void givesWayToAThreadThatNestsViewsOfMutexes() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      Lock outer = pair.anna.lock("n1").async().asLock();
      Lock inner = pair.anna.lock("n2").async().asLock();
      outer.lock();
      Request request = Request.of(pair, pair.bert, "n1", "n2");
      Duration start = now(pair);

      inner.lock();

      assertThat(now(pair).minus(start)).isLessThan(PROMPT);
      inner.unlock();
      outer.unlock();
      pair.world.await(request.token());
    });
  }

  @Test
  void aHoldCountsOnlyForItsOwnThreadAndUntilItIsClosed() {
    Pair.run(pair -> {
      CoordinatedHold earlier = pair.anna.lock("a").acquire(WAIT);
      pair.world.await(onThread(pair.anna, earlier::close));
      List<CoordinatedHold> held = new ArrayList<>();
      pair.world.await(onThread(pair.anna, () -> held.add(pair.anna.lock("a").acquire(WAIT))));
      Request request = Request.of(pair, pair.bert, "a", "b");
      Environment.of(pair.admin).after(SECOND, held.get(0)::release);

      pair.anna.lock("b").run(WAIT, hold -> {});

      request.assertKeepsItsPlace(pair);
    });
  }

  /** A {@link Mutex} writes the same keys as a thread of an earlier release. */
  @Test
  void givesWayToAnUnknownCycleAfterTwoSecondsAndThenDoublesThatTime() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      Hold outer = pair.world.await(pair.anna.lock("a").async().acquire());
      Mutex inner = pair.anna.lock("b").async();
      Request request = Request.of(pair, pair.bert, "a", "b");

      for (int seconds : List.of(2, 4, 8)) {
        Duration start = now(pair);
        Hold hold = pair.world.await(inner.acquire());
        assertThat(now(pair).minus(start))
            .isBetween(SECOND.multipliedBy(seconds), SECOND.multipliedBy(seconds + 1));
        pair.world.await(hold.release());
        pair.world.advance(MOMENT);
      }

      pair.world.await(outer.release());
      pair.world.await(request.token());
    });
  }

  @Test
  void aWaitNoteIsNoContenderAndNoInstanceOfAService() {
    Pair.run(pair -> {
      CoordinatedHold held = pair.bert.lock("api/b").acquire(WAIT);
      var nested = nest(pair, pair.anna, "a", "api/b", CompletableFuture.completedFuture(null));
      pair.world.advance(SECOND);

      assertThat(keys(pair, "api/b!about/waits-")).hasSize(1);
      assertThat(keys(pair, "api/b/")).hasSize(2);
      assertThat(pair.bert.service("api", Codec.UTF8).instances()).isEmpty();
      held.close();
      pair.world.await(nested);
    });
  }
}
