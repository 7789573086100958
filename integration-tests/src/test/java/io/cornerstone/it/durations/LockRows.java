package io.cornerstone.it.durations;

import static io.cornerstone.it.durations.Rig.NAME;
import static io.cornerstone.it.durations.Rig.WHILE;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.CoordinatedBarrier;
import io.cornerstone.recipes.CoordinatedDoubleBarrier;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.CohortMutex;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The rows of {@link LargestDurationsIT} for locks, elections and barriers. */
record LockRows(Rows rows) {
  private interface AsyncCall {
    CompletableFuture<String> start(
        Session session, Duration wait, Function<Hold, CompletableFuture<String>> work);
  }

  void add() {
    addWaits();
    addAsyncCalls();
    addLeases();
    addRequests();
    addCoordinator();
    addBarriers();
  }

  private void addWaits() {
    waitsForHolder(
        "Mutex.acquire(Duration)", (session, time) -> new Mutex(session, NAME).acquire(time));
    waitsForHolder(
        "CohortMutex.acquire(Duration)",
        (session, time) -> new CohortMutex(session, NAME, WHILE).acquire(time));
    waitsForHolder(
        "MultiLock.acquire(Duration)",
        (session, time) -> new MultiLock(session, List.of(NAME, "other")).acquire(time));
    waitsForHolder(
        "ReadWriteLock.acquireWrite(Duration)",
        (session, time) -> new ReadWriteLock(session, NAME).acquireWrite(time));
    waitsForHolder(
        "Semaphore.acquire(Duration)",
        (session, time) -> new Semaphore(session, NAME, 1).acquire(time));
    waitsForHolder(
        "Semaphore.tryAcquire(int, Duration)",
        (session, time) ->
            new Semaphore(session, NAME, 2).tryAcquire(2, time).thenApply(Optional::orElseThrow));
    waitsForHolder(
        "Election.campaign(Session, Bytes, Duration)",
        (session, time) ->
            new Election(session.client(), NAME).campaign(session, Bytes.EMPTY, time));
    rows.simulated(
        "ReadWriteLock.acquireRead(Duration)",
        (rig, time) -> {
          Hold writer = rig.await(new ReadWriteLock(rig.newSession(), NAME).acquireWrite());
          rig.assertWaits(
              writer::release,
              () -> rig.await(new ReadWriteLock(rig.newSession(), NAME).acquireRead(time)));
        });
    rows.simulated(
        "CohortMutex(Session, String, Duration)",
        (rig, time) -> {
          CohortMutex cohort = new CohortMutex(rig.newSession(), NAME, time);
          Hold first = rig.await(cohort.acquire());
          var rival = new Mutex(rig.newSession(), NAME).acquire();
          var second = cohort.acquire();
          rig.assertPending(second);
          rig.await(first.release());
          assertThat(rig.await(second).isHeld()).isTrue();
          assertThat(rival).isNotDone();
        });
  }

  private void addAsyncCalls() {
    waitsToCall(
        "Mutex.callAsync(Duration, Function)",
        (session, time, work) -> new Mutex(session, NAME).callAsync(time, work));
    waitsToCall(
        "CohortMutex.callAsync(Duration, Function)",
        (session, time, work) -> new CohortMutex(session, NAME, WHILE).callAsync(time, work));
    waitsToCall(
        "MultiLock.callAsync(Duration, Function)",
        (session, time, work) -> new MultiLock(session, List.of(NAME)).callAsync(time, work));
    waitsToCall(
        "Semaphore.callAsync(Duration, Function)",
        (session, time, work) -> new Semaphore(session, NAME, 1).callAsync(time, work));
    waitsToCall(
        "ReadWriteLock.callWriteAsync(Duration, Function)",
        (session, time, work) -> new ReadWriteLock(session, NAME).callWriteAsync(time, work));
    rows.simulated(
        "ReadWriteLock.callReadAsync(Duration, Function)",
        (rig, time) -> {
          Hold writer = rig.await(new ReadWriteLock(rig.newSession(), NAME).acquireWrite());
          var read =
              new ReadWriteLock(rig.newSession(), NAME)
                  .callReadAsync(time, hold -> rig.client.kv().get("key"));
          rig.assertWaits(writer::release, () -> rig.await(read));
        });
  }

  private void addLeases() {
    rows.refusedInSimulation(
        "Mutex.withMinimumHold(Duration)",
        Rows.TTL_LIMIT,
        (rig, time) -> new Mutex(rig.newSession(), NAME).withMinimumHold(time));
    rows.refusedInSimulation(
        "Mutex.withDelayAfterLoss(Duration)",
        "at most 69444 d",
        (rig, time) -> new Mutex(rig.newSession(), NAME).withDelayAfterLoss(time));
    rows.refusedInSimulation(
        "SessionKeeper.start(Client, Duration)",
        Rows.TTL_LIMIT,
        (rig, time) -> SessionKeeper.start(rig.client, time));
    rows.refused(
        "CoordinatorOptions.withSessionTtl(Duration)",
        Rows.TTL_LIMIT,
        CoordinatorOptions.DEFAULT::withSessionTtl);
    rows.refusedInSimulation(
        "CoordinatorOptions.withStopMargin(Duration)",
        "a session TTL of at least three times as much",
        (rig, time) -> Coordinator.of(rig.client, CoordinatorOptions.DEFAULT.withStopMargin(time)));
  }

  private void addRequests() {
    rows.add(
        "ReleaseRequest(String, Duration)",
        time -> assertThat(new ReleaseRequest("", time).grace()).isEqualTo(time));
    rows.simulated(
        "Mutex.requestRelease(String, Duration)",
        (rig, time) -> {
          Hold holder = rig.await(new Mutex(rig.newSession(), NAME).acquire());
          var released = new Mutex(rig.newSession(), NAME).requestRelease("please", time);
          releaseWhenAsked(rig, holder);
          assertThat(rig.await(released)).isTrue();
        });
    rows.simulated(
        "Election.takeOver(Session, Bytes, Duration)",
        (rig, time) -> {
          Election election = new Election(rig.client, NAME);
          Hold leader = rig.await(election.campaign(rig.newSession(), "old"));
          var elected = election.takeOver(rig.newSession(), Bytes.EMPTY, time);
          releaseWhenAsked(rig, leader);
          assertThat(rig.await(elected).isHeld()).isTrue();
        });
  }

  private void addCoordinator() {
    waitsForLock(
        "CoordinatedAccess.acquire(Duration)",
        (rig, time) -> rig.newCoordinator().lock(NAME).acquire(time));
    waitsForLock(
        "CoordinatedAccess.run(Duration, Work)",
        (rig, time) -> rig.newCoordinator().lock(NAME).run(time, hold -> {}));
    waitsForLock(
        "CoordinatedAccess.call(Duration, Computation)",
        (rig, time) -> rig.newCoordinator().lock(NAME).call(time, Hold::key));
    rows.simulated(
        "CoordinatedAccess.withHoldTimeout(Duration)",
        (rig, time) ->
            rig.newCoordinator()
                .lock(NAME)
                .withHoldTimeout(time)
                .run(
                    WHILE,
                    hold -> {
                      rig.work();
                      assertThat(hold.isHeld()).isTrue();
                    }));
    rows.simulated(
        "Coordinator.once(String, Duration, Work)",
        (rig, time) -> {
          AtomicInteger steps = new AtomicInteger();
          rig.inBackground(() ->
              rig.newCoordinator()
                  .once(
                      NAME,
                      time,
                      hold -> {
                        steps.incrementAndGet();
                        rig.work();
                        steps.incrementAndGet();
                      }));
          rig.world.await("the first run", () -> steps.get() == 1);
          assertThat(rig.newCoordinator().once(NAME, time, hold -> {})).isFalse();
          assertThat(steps).hasValue(2);
        });
    rows.simulated(
        "LeaderTask.awaitLeadership(Duration)",
        (rig, time) -> {
          Hold leader = rig.await(new Election(rig.client, NAME).campaign(rig.newSession(), "old"));
          LeaderTask task = rig.newCoordinator().lead(NAME, hold -> rig.work());
          rig.assertWaits(leader::release, () -> task.awaitLeadership(time));
        });
  }

  private void addBarriers() {
    rows.simulated(
        "CoordinatedBarrier.await(Duration)",
        (rig, time) -> {
          CoordinatedBarrier barrier = rig.newCoordinator().barrier(NAME);
          barrier.raise();
          rig.assertWaits(barrier::lower, () -> barrier.await(time));
        });
    rows.simulated(
        "CoordinatedDoubleBarrier.enter(Duration)",
        (rig, time) -> {
          CoordinatedDoubleBarrier own = rig.newCoordinator().doubleBarrier(NAME, 2);
          CoordinatedDoubleBarrier other = rig.newCoordinator().doubleBarrier(NAME, 2);
          rig.assertWaits(() -> other.enter(time), () -> own.enter(time));
        });
    rows.simulated(
        "CoordinatedDoubleBarrier.leave(Duration)",
        (rig, time) -> {
          CoordinatedDoubleBarrier own = rig.newCoordinator().doubleBarrier(NAME, 2);
          CoordinatedDoubleBarrier other = rig.newCoordinator().doubleBarrier(NAME, 2);
          rig.inBackground(() -> other.enter(WHILE));
          own.enter(WHILE);
          rig.assertWaits(() -> other.leave(time), () -> own.leave(time));
        });
    rows.simulated(
        "CoordinatedDoubleBarrier.run(Duration, Work)",
        (rig, time) -> {
          CoordinatedDoubleBarrier own = rig.newCoordinator().doubleBarrier(NAME, 2);
          CoordinatedDoubleBarrier other = rig.newCoordinator().doubleBarrier(NAME, 2);
          rig.assertWaits(() -> other.run(time, rig::work), () -> own.run(time, () -> {}));
        });
  }

  private void waitsForHolder(
      String method, BiFunction<Session, Duration, CompletableFuture<? extends Hold>> acquire) {
    rows.simulated(
        method,
        (rig, time) -> {
          Hold holder = rig.await(acquire.apply(rig.newSession(), time));
          rig.assertWaits(holder::release, () -> rig.await(acquire.apply(rig.newSession(), time)));
        });
  }

  private void waitsToCall(String method, AsyncCall call) {
    rows.simulated(
        method,
        (rig, time) -> {
          CompletableFuture<String> work = new CompletableFuture<>();
          rig.assertPending(call.start(rig.newSession(), time, hold -> work));
          var second =
              call.start(
                  rig.newSession(), time, hold -> CompletableFuture.completedFuture("second"));
          rig.assertWaits(() -> work.complete("first"), () -> rig.await(second));
        });
  }

  private void waitsForLock(String method, Rows.SimulatedRow call) {
    rows.simulated(
        method,
        (rig, time) -> {
          Hold holder = rig.await(new Mutex(rig.newSession(), NAME).acquire());
          rig.assertWaits(holder::release, () -> call.check(rig, time));
        });
  }

  private static void releaseWhenAsked(Rig rig, Hold holder) {
    CompletableFuture<ReleaseRequest> asked = new CompletableFuture<>();
    holder.onReleaseRequested(asked::complete);
    assertThat(rig.await(asked).grace()).isEqualTo(Duration.ofMillis(Long.MAX_VALUE));
    rig.assertPending(holder.lost());
    rig.await(holder.release());
  }
}
