package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.hang;
import static io.cornerstone.recipes.simulation.Pair.isFree;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.testkit.simulation.RareDelays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link CoordinatedAccess#acquire}. */
class AcquireSimulationTest {
  private enum Kind {
    LOCK(one -> one.lock("a"), one -> one.lock("a")),
    COHORT(one -> one.cohortLock("a"), one -> one.cohortLock("a")),
    SEVERAL(one -> one.locks("a", "b"), one -> one.lock("b")),
    PERMITS(one -> one.semaphore("a", 2).taking(2), one -> one.semaphore("a", 2)),
    READ(one -> one.readWriteLock("a").read(), one -> one.readWriteLock("a").write()),
    WRITE(one -> one.readWriteLock("a").write(), one -> one.readWriteLock("a").read());

    @SuppressWarnings("ImmutableEnumChecker")
    final Function<Coordinator, CoordinatedAccess> own;

    @SuppressWarnings("ImmutableEnumChecker")
    final Function<Coordinator, CoordinatedAccess> rival;

    Kind(
        Function<Coordinator, CoordinatedAccess> own,
        Function<Coordinator, CoordinatedAccess> rival) {
      this.own = own;
      this.rival = rival;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aHoldOutlivesItsThreadAndKeepsEverybodyOut(Kind kind) {
    Pair.run(pair -> {
      CompletableFuture<CoordinatedHold> held = new CompletableFuture<>();
      var _ = onThread(pair.anna, () -> held.complete(kind.own.apply(pair.anna).acquire(WAIT)));
      CoordinatedHold hold = pair.world.await(held);
      pair.world.advance(WAIT);
      assertThat(isFree(kind.rival.apply(pair.bert))).isFalse();
      assertThatThrownBy(() -> kind.rival.apply(pair.anna).acquire(SECOND))
          .isInstanceOf(TimeoutException.class)
          .hasMessageContaining(kind == Kind.SEVERAL ? "held or awaited by" : "held by");
      hold.write(Op.put("result", "1"));

      hold.close();
      hold.close();

      kind.rival.apply(pair.bert).run(SECOND, next -> {});
      Duration start = pair.world.elapsed();
      pair.anna.close();
      assertThat(pair.world.elapsed().minus(start)).isLessThan(SECOND);
    });
  }

  @Test
  void aLossInterruptsOnlyWorkInCallAndALateCloseFreesNoSuccessor() {
    Pair.run(pair -> {
      CoordinatedHold old = pair.anna.lock("a").acquire(WAIT);
      CompletableFuture<Void> work =
          onThread(
              pair.anna,
              () ->
                  old.call(() -> {
                    hang(pair.anna);
                    return true;
                  }));
      pair.world.advance(SECOND);

      pair.endSessionOf(pair.anna);

      assertThatThrownBy(() -> pair.world.await(work)).hasCauseInstanceOf(HoldLostException.class);
      assertThat(Thread.interrupted()).isFalse();
      CoordinatedHold next = pair.anna.lock("a").acquire(WAIT);
      old.close();
      assertThat(next.isHeld()).isTrue();
      assertThat(isFree(pair.bert.lock("a"))).isFalse();
    });
  }

  @ParameterizedTest
  @EnumSource
  void theFirstCloseOfAnUnusedLockReportsItsLoss(Kind kind) {
    Pair.run(pair -> {
      CoordinatedAccess access = kind.own.apply(pair.anna);
      access.acquire(WAIT).close();
      for (boolean isTry : List.of(false, true)) {
        CoordinatedHold hold = isTry ? access.tryAcquire().orElseThrow() : access.acquire(WAIT);
        pair.endSessionOf(pair.anna);
        pair.world.advance(WAIT);

        if (kind != Kind.PERMITS) {
          assertThatThrownBy(hold::close)
              .isInstanceOf(HoldLostException.class)
              .hasMessageContaining("lost before it was released");
        }
        hold.close();
      }
      access.acquire(WAIT).close();
    });
  }

  @Test
  void closeReportsADeletionThatOnlyTheReleaseFinds() {
    Pair.run(pair -> {
      CoordinatedHold hold = pair.anna.lock("a").acquire(WAIT);
      CompletableFuture<Void> gate = pair.annasTap.holdNext("commit");
      var _ = pair.admin.kv().delete(KeyRange.prefix("a/")).thenRun(() -> gate.complete(null));

      assertThatThrownBy(hold::close).isInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void inAnOutageCloseReportsOnlyALockThatWasNoLongerGuaranteed() {
    Pair.run(pair -> {
      CoordinatedHold early = pair.anna.lock("a").acquire(WAIT);
      CoordinatedHold late = pair.anna.lock("b").acquire(WAIT);
      pair.world.isolate(pair.annasProcess);

      early.close();
      pair.bert.lock("b").run(WAIT, next -> {});

      assertThatThrownBy(late::close).isInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void closeIsSilentAfterAnyOtherUseOfTheHold() {
    Pair.run(pair -> {
      List<CoordinatedHold.Computation<Object, Exception>> uses =
          List.of(
              CoordinatedHold::key,
              CoordinatedHold::fencingToken,
              CoordinatedHold::isHeld,
              CoordinatedHold::remaining,
              CoordinatedHold::lost,
              CoordinatedHold::lossDetail,
              hold -> hold.onLost(cause -> {}),
              hold -> hold.onReleaseRequested(request -> {}),
              hold -> hold.call(() -> true),
              hold -> hold.callAsync(() -> CompletableFuture.completedFuture(true)),
              hold -> hold.write(Op.put("result", "1")),
              hold -> pair.anna.client().txn().guardedBy(hold).commit(),
              CoordinatedHold::release);
      List<CoordinatedHold> holds = new ArrayList<>();
      for (var use : uses) {
        holds.add(pair.anna.lock("a" + holds.size()).acquire(WAIT));
        var _ = use.call(holds.getLast());
      }
      pair.endSessionOf(pair.anna);
      pair.world.advance(WAIT);

      holds.forEach(CoordinatedHold::close);
    });
  }

  @Test
  void closingWaitsForTheReleaseButNotForALostHold() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      CoordinatedHold lost = pair.anna.lock("lost").acquire(WAIT);
      pair.world.await(pair.admin.kv().delete(lost.key()));
      pair.world.await(lost.lost());
      CoordinatedHold hold = pair.anna.lock("a").acquire(WAIT);
      CompletableFuture<Void> closed = onThread(pair.anna, pair.anna::close);

      pair.world.advance(Duration.ofMillis(4_300));
      assertThat(closed).isNotDone();
      hold.write(Op.put("result", "1"));
      assertThatThrownBy(() -> pair.anna.lock("b").acquire(WAIT))
          .isInstanceOf(IllegalStateException.class);
      hold.close();

      pair.world.advance(Duration.ofMillis(300));
      assertThat(closed).isCompleted();
      assertThat(pair.world.await(pair.admin.leases().list()).leases()).hasSize(1);
    });
  }

  @Test
  void afterTheCloseTimeoutTheHoldIsLostAndEndsWithTheSession() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      CoordinatedHold hold = pair.anna.lock("a").acquire(WAIT);
      Duration start = pair.world.elapsed();
      try (CapturedLog log = new CapturedLog()) {
        pair.anna.close();
        assertThat(log.lines("lock a from acquire")).hasSize(1);
      }

      // The clock of a process may be 1 % fast.
      assertThat(pair.world.elapsed().minus(start).toMillis()).isBetween(4_950L, 5_100L);
      assertThat(pair.world.await(hold.lost())).isEqualTo(LossCause.SESSION_ENDED);
      hold.close();
      pair.bert.lock("a").run(WAIT, next -> {});
    });
  }

  @Test
  void aReleaseWithoutAnAnswerIsNotReportedAsAMissingUnlock() {
    Pair.run(pair -> {
      CoordinatedHold hold = pair.anna.lock("a").acquire(WAIT);
      pair.world.isolate(pair.annasProcess);
      var _ = hold.release();

      try (CapturedLog log = new CapturedLog()) {
        pair.anna.close();
        assertThat(log.lines("an unlock is missing")).isEmpty();
      }
    });
  }

  @Test
  void anInterruptAtAnyMomentGivesAHoldOrLeavesNothing() {
    Pair.run(pair -> {
      Environment environment = Environment.of(pair.anna.client());
      for (int micros = 0; micros < 20_000; micros += 500) {
        Duration delay = Duration.ofNanos(micros * 1_000L);
        pair.world.await(
            onThread(
                    pair.anna,
                    () -> {
                      Thread own = Thread.currentThread();
                      environment.after(delay, () -> environment.interrupt(own));
                      pair.anna.semaphore("a", 1).acquire(WAIT).close();
                      sleep(pair.anna, SECOND);
                    })
                .exceptionally(interrupt -> null));
        pair.bert.semaphore("a", 1).run(SECOND, hold -> {});
      }
      Duration start = pair.world.elapsed();
      pair.anna.close();
      assertThat(pair.world.elapsed().minus(start)).isLessThan(SECOND);
    });
  }

  @Test
  void whatCouldNeverWorkIsRefusedAtOnce() {
    Pair.run(pair -> {
      CoordinatedLock lock = pair.anna.lock("a");
      assertThatThrownBy(() -> lock.run(WAIT, hold -> lock.acquire(WAIT)))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("not reentrant");
      assertThatThrownBy(() -> lock.withHoldTimeout(SECOND).acquire(WAIT))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("use run or call");
      assertThat(pair.keys("a/")).isZero();
    });
  }

  @ParameterizedTest
  @EnumSource
  void aTimeoutSaysWhichThreadHasForgottenAHold(Kind kind) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      CoordinatedHold forgotten = kind.own.apply(pair.anna).acquire(WAIT);
      pair.world.advance(WAIT);

      // The age is rounded down, and the clock of a process may be 1 % slow.
      assertThatThrownBy(() -> kind.rival.apply(pair.anna).run(SECOND, never -> {}))
          .hasMessageContaining("the thread " + Thread.currentThread().getName())
          .hasMessageFindingMatch("with acquire 3[01] s ago");

      forgotten.close();
      var _ = kind.own.apply(pair.bert).acquire(WAIT);
      assertThatThrownBy(() -> kind.rival.apply(pair.anna).run(SECOND, never -> {}))
          .hasMessageNotContaining("with acquire");
    });
  }

  @Test
  void workUnderAHoldCanTakeLocksWhileClosingWaitsForIt() {
    Pair.run(pair -> {
      CompletableFuture<Void> work =
          onThread(
              pair.anna,
              () -> {
                try (CoordinatedHold hold = pair.anna.lock("a").acquire(WAIT)) {
                  hold.call(() -> {
                    sleep(pair.anna, SECOND.multipliedBy(2));
                    return pair.anna
                        .lock("b")
                        .call(SECOND, inner -> inner.write(Op.put("done", "")));
                  });
                }
              });
      pair.world.advance(SECOND);

      pair.anna.close();

      pair.world.await(work);
      assertThat(pair.keys("done")).isOne();
    });
  }
}
