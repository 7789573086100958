package io.cornerstone.recipes.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Waiters whose watcher is new, or is left from an earlier wait, in the simulation. */
@SuppressWarnings("NullAway.Init") // Each run of the simulation sets the fields.
class KeptWatchesTest {
  /** Longer than a few requests, and shorter than the idle time of a watcher. */
  private static final Duration MOMENT = Duration.ofMillis(60);

  private World world;
  private Client client;
  private Client ownClient;
  private TappedClient tapped;
  private Session own;
  private Session other;

  private void simulate(Runnable scenario) {
    Simulation.run(
        2,
        created -> {
          SimulatedEtcd.only(); // The requests are counted.
          world = created;
          SimulatedCluster cluster = world.cluster(1);
          cluster.awaitReady();
          client = cluster.newClient();
          other = world.await(Session.open(client));
          ownClient = cluster.newClient();
          tapped = new TappedClient(ownClient);
          own = world.await(Session.open(tapped.client()));
          scenario.run();
        });
  }

  private Hold heldByOther(String name) {
    return world.await(new Mutex(other, name).acquire());
  }

  private CompletableFuture<Hold> queue(Session session, String name) {
    return queue(new Mutex(session, name)::acquire);
  }

  /** Returns a moment after the cluster has a key of the request for "lock". */
  private CompletableFuture<Hold> queue(Supplier<CompletableFuture<Hold>> request) {
    long before = contenders();
    CompletableFuture<Hold> waiter = request.get();
    poll("the key of the request", () -> contenders() > before);
    world.advance(MOMENT);
    return waiter;
  }

  private long contenders() {
    return world.await(client.kv().get(KeyRange.prefix("lock/"))).count();
  }

  /** Waits for a condition that lets time pass itself, which {@link World#await} forbids. */
  private void poll(String what, BooleanSupplier condition) {
    Duration end = world.elapsed().plusMinutes(1);
    while (!condition.getAsBoolean()) {
      assertThat(world.elapsed()).as("the wait for " + what).isLessThan(end);
      world.advance(Duration.ofMillis(10));
    }
  }

  /** Leaves a watcher of the lock behind. */
  private void waitOnce() {
    Hold first = heldByOther("lock");
    CompletableFuture<Hold> waiter = queue(own, "lock");
    poll("a watcher", () -> watchers() > 0);
    first.release();
    world.await(world.await(waiter).release());
  }

  private int watchers() {
    return world.await(ownClient.diagnose()).watchers().running();
  }

  @Test
  void onlyALongHoldStartsAWatcher() {
    simulate(() -> {
      RareDelays.switchOff(world);
      AtomicInteger started = new AtomicInteger();
      ownClient.observe(
          new ClientObserver() {
            @Override
            public void watcherStarted() {
              started.incrementAndGet();
            }
          });
      Mutex mutex = new Mutex(own, "lock");

      Hold brief = world.await(mutex.acquire());
      world.advance(MOMENT);
      world.await(brief.release());
      world.advance(Duration.ofSeconds(1));
      assertThat(started).hasValue(0);

      world.await(mutex.acquire());
      world.advance(Duration.ofSeconds(1));
      assertThat(started).hasValue(1);
    });
  }

  @Test
  void anIdleWatcherEnds() {
    simulate(() -> {
      RareDelays.switchOff(world);
      waitOnce();
      assertThat(watchers()).isOne();

      world.advance(Duration.ofMillis(300));

      assertThat(watchers()).isZero();
    });
  }

  @Test
  void aWatcherOutlastsItsIdleTimeWhileItIsUsedAgain() {
    simulate(() -> {
      RareDelays.switchOff(world);
      waitOnce();
      Hold holder = heldByOther("lock");
      CompletableFuture<Hold> waiter = queue(own, "lock");
      world.advance(Duration.ofSeconds(1));

      holder.release();

      world.await(world.await(waiter).release());
      world.advance(Duration.ofMillis(300));
      assertThat(watchers()).isZero();
    });
  }

  @Test
  void aProcessThatHasLeftDoesNotFollowTheOthers() {
    simulate(() -> {
      RareDelays.switchOff(world);
      waitOnce();
      long before = world.await(ownClient.diagnose()).watches().received();

      for (int i = 0; i < 30; i++) {
        world.await(heldByOther("lock").release());
      }

      assertThat(world.await(ownClient.diagnose()).watches().received() - before).isLessThan(8);
    });
  }

  @Test
  void manyNamesLeaveFewWatchers() {
    simulate(() -> {
      RareDelays.switchOff(world);
      List<String> names = IntStream.range(0, 100).mapToObj(i -> "lock" + i).toList();
      names.forEach(this::heldByOther);
      var waiters = names.stream().map(name -> new Mutex(own, name).acquire()).toList();
      world.advance(Duration.ofSeconds(1));
      assertThat(watchers()).isEqualTo(100);

      waiters.forEach(waiter -> waiter.cancel(true));

      world.advance(MOMENT);
      assertThat(watchers()).isEqualTo(64);
    });
  }

  @Test
  void watchersInUseLeaveRoomForAnIdleOne() {
    simulate(() -> {
      RareDelays.switchOff(world);
      List<String> names = IntStream.range(0, 70).mapToObj(i -> "other" + i).toList();
      names.forEach(this::heldByOther);
      names.forEach(name -> new Mutex(own, name).acquire());
      world.advance(Duration.ofSeconds(1));

      waitOnce();

      assertThat(watchers()).isEqualTo(71);
    });
  }

  /** As after {@code etcdctl put}: the key is no contender any more, and nothing deletes it. */
  @ParameterizedTest
  @CsvSource({"1, 0", "1, 60", "5, 0", "5, 60", "10, 0", "10, 60"})
  void aPredecessorThatLosesItsLeaseBlocksNobody(int predecessors, int afterSeconds) {
    simulate(() -> {
      IntStream.range(0, predecessors).forEach(i -> queue(other, "lock"));
      CompletableFuture<Hold> waiter = queue(own, "lock");
      world.advance(Duration.ofSeconds(afterSeconds));

      detachKeysOf(other);

      world.await(waiter);
    });
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "2, 60", "12, 0", "12, 60"})
  void aPermitThatLosesItsLeaseBlocksNobody(int permits, int afterSeconds) {
    simulate(() -> {
      world.await(new Semaphore(other, "lock", permits).acquire(permits));
      CompletableFuture<Hold> waiter = queue(new Semaphore(own, "lock", permits)::acquire);
      world.advance(Duration.ofSeconds(afterSeconds));

      detachKeysOf(other);

      world.await(waiter);
    });
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1, 10", "2, 0", "2, 10"})
  void aWaiterThatLosesItsLeaseDoesNotHoldBesideTheNext(int permits, int afterSeconds) {
    simulate(() -> {
      Semaphore others = new Semaphore(other, "lock", permits);
      var holds = IntStream.range(0, permits).mapToObj(i -> world.await(others.acquire())).toList();
      CompletableFuture<Hold> detached = queue(new Semaphore(own, "lock", permits)::acquire);
      world.advance(Duration.ofMillis(500));
      detachKeysOf(own);
      CompletableFuture<Hold> next = queue(others::acquire);
      world.advance(Duration.ofMillis(500).plusSeconds(afterSeconds));

      holds.get(0).release();

      world.await(next);
      world.advance(Duration.ofSeconds(1));
      if (afterSeconds > 0 || detached.isCompletedExceptionally()) {
        assertThat(detached).isCompletedExceptionally();
      } else {
        assertThat(world.await(detached).isHeld()).isFalse();
      }
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, MultiLock.NAMES_MAX})
  void aMultiLockWhoseFreeNameLosesItsLeaseDoesNotHoldBesideTheNext(int names) {
    simulate(() -> {
      Hold obstacle = heldByOther("name-1");
      CompletableFuture<Hold> detached = queue(multiLock(names)::acquire);
      world.advance(Duration.ofMillis(500));
      detachKeysOf(own);
      Hold next = heldByOther("lock");

      obstacle.release();

      world.advance(Duration.ofSeconds(1));
      assertThat(detached).isNotDone();
      next.release();
      assertThat(world.await(detached).isHeld()).isTrue();
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, MultiLock.NAMES_MAX})
  void aMultiLockWhoseKeyLosesItsLeaseGuardsNoWrite(int names) {
    simulate(() -> {
      List<Compare> guard = world.await(multiLock(names).acquire()).compares();
      assertThat(world.await(client.txn().when(guard).commit()).succeeded()).isTrue();

      detachKeysOf(own);

      assertThat(world.await(client.txn().when(guard).commit()).succeeded()).isFalse();
    });
  }

  private MultiLock multiLock(int names) {
    Stream<String> others = IntStream.range(1, names).mapToObj(i -> "name-" + i);
    return new MultiLock(own, Stream.concat(others, Stream.of("lock")).toList());
  }

  @Test
  void aLongWaiterReceivesNoDataFromBelowTheName() {
    simulate(() -> {
      RareDelays.switchOff(world);
      heldByOther("lock");
      queue(own, "lock");
      world.advance(Duration.ofSeconds(12)); // Between two requests for progress.
      long before = world.await(ownClient.diagnose()).watches().received();

      world.await(client.txn().then(Op.put("lock/42", "data")).commit());

      world.advance(Duration.ofSeconds(1));
      assertThat(world.await(ownClient.diagnose()).watches().received()).isEqualTo(before);
    });
  }

  private void detachKeysOf(Session session) {
    var keys = world.await(client.kv().get(KeyRange.prefix("lock/" + session.leaseId().hex())));
    var puts = keys.kvs().stream().map(kv -> Op.put(kv.key(), kv.value())).toList();
    world.await(client.txn().then(puts).commit());
  }

  @Test
  void theEarlierDeletionOfTheSameKeyAdmitsNobody() {
    simulate(() -> {
      waitOnce();
      heldByOther("lock");

      CompletableFuture<Hold> waiter = queue(own, "lock");

      world.advance(Duration.ofSeconds(1));
      assertThat(waiter).isNotDone();
    });
  }

  @Test
  void aReleaseThatOvertakesTheAnswerToTheEntryIsRemembered() {
    releaseBeforeTheAnswer(0, 1);
  }

  @Test
  void aReadFindsAReleaseThatIsNoLongerRemembered() {
    releaseBeforeTheAnswer(20, 2);
  }

  private void releaseBeforeTheAnswer(int laterDeletions, int requests) {
    simulate(() -> {
      RareDelays.switchOff(world);
      waitOnce();
      var data = IntStream.range(0, laterDeletions).mapToObj(i -> Op.put("lock/f/" + i, ""));
      Hold holder = heldByOther("lock");
      tapped.calls.clear();
      CompletableFuture<Void> answer = tapped.holdNextAnswer("commit");
      CompletableFuture<Hold> waiter = queue(own, "lock");
      world.await(holder.release());
      world.await(client.txn().then(data.toList()).commit());
      world.await(client.kv().delete(KeyRange.prefix("lock/f/")));
      world.advance(MOMENT);
      assertThat(watchers()).as("the watcher of the first wait").isOne();

      answer.complete(null);

      world.advance(MOMENT); // A long wait would read again anyway.
      assertThat(waiter).isCompleted();
      assertThat(tapped.calls).hasSize(requests);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5, 10})
  void aReleaseBeforeANewWatcherIsFoundByARead(int predecessors) {
    simulate(() -> {
      RareDelays.switchOff(world);
      var older = IntStream.range(0, predecessors).mapToObj(i -> queue(other, "lock")).toList();
      CompletableFuture<Void> answer = tapped.holdNextAnswer("commit");
      CompletableFuture<Hold> waiter = queue(own, "lock");
      older.forEach(next -> world.await(world.await(next).release()));

      answer.complete(null);

      world.advance(Duration.ofMillis(190)); // A postponed read would take longer.
      assertThat(waiter).isCompleted();
    });
  }

  @Test
  void aPostponedReadFindsThatTheWatchedPredecessorHasGivenUp() {
    simulate(() -> {
      RareDelays.switchOff(world);
      var older = IntStream.range(0, 10).mapToObj(i -> queue(other, "lock")).toList();
      CompletableFuture<Void> answer = tapped.holdNextAnswer("commit");
      CompletableFuture<Hold> waiter = queue(own, "lock");
      older.get(8).cancel(true);
      world.advance(MOMENT);
      tapped.calls.clear();
      answer.complete(null);
      world.advance(MOMENT);
      assertThat(tapped.calls).isEmpty();

      Stream.of(0, 1, 2, 3, 4, 5, 6, 7, 9)
          .map(older::get)
          .forEach(next -> world.await(world.await(next).release()));

      world.advance(Duration.ofSeconds(1)); // A long wait would read again anyway.
      assertThat(waiter).isCompleted();
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 12})
  void aPredecessorThatGivesUpAdmitsNobody(int predecessors) {
    simulate(() -> {
      var older = IntStream.range(0, predecessors).mapToObj(i -> queue(other, "lock")).toList();
      CompletableFuture<Hold> waiter = queue(own, "lock");

      older.subList(1, predecessors).forEach(next -> next.cancel(true));

      world.advance(Duration.ofSeconds(1));
      assertThat(waiter).isNotDone();
      world.await(older.get(0)).release();
      world.await(waiter);
    });
  }

  @Test
  void aWaiterWhoseKeyIsDeletedQueuesAgain() {
    simulate(() -> {
      waitOnce();
      Hold holder = heldByOther("lock");
      CompletableFuture<Hold> waiter = queue(own, "lock");
      long deletedAt =
          world
              .await(client.kv().delete(KeyRange.prefix("lock/" + own.leaseId().hex())))
              .revision();

      holder.release();

      assertThat(world.await(waiter).fencingToken()).isGreaterThan(deletedAt);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 8, 9})
  void aWaiterFromFarBackIsNotAdmittedWithADeletedKey(int turnsBefore) {
    simulate(() -> {
      var older = IntStream.range(0, 10).mapToObj(i -> queue(other, "lock")).toList();
      CompletableFuture<Hold> waiter = queue(own, "lock");
      older.subList(0, turnsBefore).forEach(next -> world.await(world.await(next).release()));
      world.advance(Duration.ofSeconds(1));

      KeyRange ownKeys = KeyRange.prefix("lock/" + own.leaseId().hex());
      long deletedAt = world.await(client.kv().delete(ownKeys)).revision();
      older.subList(turnsBefore, 10).forEach(next -> world.await(world.await(next).release()));

      assertThat(world.await(waiter).fencingToken()).isGreaterThan(deletedAt);
    });
  }

  @Test
  void aHoldLearnsOfADeletionBeforeItsWatcherHasStarted() {
    simulate(() -> {
      Hold hold = world.await(new Mutex(own, "lock").acquire());
      world.await(client.kv().delete(hold.key()));

      CompletableFuture<LossCause> lost = hold.lost();

      assertThat(world.await(lost)).isEqualTo(LossCause.KEY_DELETED);
    });
  }
}
