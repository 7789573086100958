package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedBarrier;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.lock.CohortMutex;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** A wait treats a timeout of zero as its shortest timeout, and a limit refuses it. */
class ZeroTimeoutSimulationTest {
  private static final Duration NEGATIVE = Duration.ofNanos(-1);

  private static final List<BiFunction<Session, Duration, CompletableFuture<? extends Hold>>>
      ASYNCHRONOUS =
          List.of(
              (session, time) -> new Mutex(session, "mutex").acquire(time),
              (session, time) -> new CohortMutex(session, "cohort").acquire(time),
              (session, time) -> new MultiLock(session, List.of("one", "two")).acquire(time),
              (session, time) -> new ReadWriteLock(session, "write").acquireWrite(time),
              (session, time) -> new Semaphore(session, "permit", 1).acquire(time),
              (session, time) ->
                  new Election(session.client(), "leader").campaign(session, Bytes.EMPTY, time));

  @Test
  void eachKindOfLockIsAcquiredIfItIsFree() {
    Pair.run(pair -> {
      for (CoordinatedAccess access : Pair.kindsOfLock(pair.anna)) {
        assertThat(access.<Boolean, RuntimeException>call(ZERO, Hold::isHeld)).isTrue();
        access.acquire(ZERO).close();
        assertThatIllegalArgumentException().isThrownBy(() -> access.acquire(NEGATIVE));
      }
    });
  }

  @Test
  void aLockThatIsTakenTimesOutAndNamesItsHolder() {
    Pair.run(pair -> {
      try (CoordinatedHold _ = pair.bert.lock("a").acquire(WAIT)) {
        assertThatThrownBy(() -> pair.anna.lock("a").run(ZERO, hold -> {}))
            .isInstanceOf(TimeoutException.class)
            .hasMessageContainingAll("within 0 s", "bert");
      }
      pair.anna.lock("a").run(WAIT, hold -> {});
    });
  }

  @Test
  void anAsynchronousWaitMakesOneAttempt() {
    Pair.run(pair -> {
      Session anna = pair.anna.sessions().current().orElseThrow();
      Session bert = pair.bert.sessions().current().orElseThrow();
      for (var acquire : ASYNCHRONOUS) {
        assertThat(pair.world.await(acquire.apply(anna, ZERO)).isHeld()).isTrue();
        assertThatThrownBy(() -> pair.world.await(acquire.apply(bert, ZERO)))
            .hasCauseInstanceOf(TimeoutException.class);
        assertThatIllegalArgumentException().isThrownBy(() -> acquire.apply(bert, NEGATIVE));
      }
    });
  }

  @Test
  void aBarrierIsReadOnce() {
    Pair.run(pair -> {
      CoordinatedBarrier barrier = pair.anna.barrier("gate");
      barrier.await(ZERO);
      barrier.raise();
      assertThatThrownBy(() -> barrier.await(ZERO)).isInstanceOf(TimeoutException.class);
    });
  }

  @Test
  void aDoubleBarrierAdmitsItsLastMember() {
    Pair.run(pair -> {
      pair.anna.doubleBarrier("alone", 1).run(ZERO, () -> {});
      assertThatThrownBy(() -> pair.anna.doubleBarrier("two", 2).enter(ZERO))
          .isInstanceOf(TimeoutException.class);
    });
  }

  @Test
  void workRunsOnce() {
    Pair.run(pair -> {
      assertThat(pair.anna.once("x", ZERO, hold -> Pair.sleep(pair.anna, SECOND))).isTrue();
      assertThat(pair.bert.once("x", ZERO, hold -> {})).isFalse();
    });
  }

  @Test
  void onlyTheLeaderPassesAWaitForLeadership() {
    Pair.run(pair -> {
      LeaderTask anna = pair.anna.lead("a", hold -> Pair.hang(pair.anna));
      anna.awaitLeadership(WAIT);
      LeaderTask bert = pair.bert.lead("a", hold -> Pair.hang(pair.bert));

      anna.awaitLeadership(ZERO);
      assertThatThrownBy(() -> bert.awaitLeadership(ZERO)).isInstanceOf(TimeoutException.class);
    });
  }

  @Test
  void limitsOnWorkAndClosingRefuseIt() {
    Pair.run(pair ->
        assertThatIllegalArgumentException()
            .isThrownBy(() -> pair.anna.lock("a").withHoldTimeout(ZERO)));
    assertThatIllegalArgumentException().isThrownBy(() -> JobOptions.DEFAULT.withTimeout(ZERO));
    assertThatIllegalArgumentException().isThrownBy(() -> QueueOptions.DEFAULT.withTimeout(ZERO));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CoordinatorOptions.DEFAULT.withCloseTimeout(ZERO));
  }
}
