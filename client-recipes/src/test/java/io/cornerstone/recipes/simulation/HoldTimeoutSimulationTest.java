package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.blockUntil;
import static io.cornerstone.recipes.simulation.Pair.hang;
import static io.cornerstone.recipes.simulation.Pair.isFree;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.lock.internal.AsyncEntry;
import io.cornerstone.recipes.lock.internal.AsyncLock;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** {@link CoordinatedAccess#withHoldTimeout}. */
class HoldTimeoutSimulationTest {
  @Test
  void workThatHangsIsInterruptedAndItsStackIsLogged() {
    Pair.run(pair -> {
      Coordinator anna = pair.anna;
      for (CoordinatedAccess access :
          List.of(
              anna.lock("a"),
              anna.cohortLock("b"),
              anna.locks("c", "d"),
              anna.semaphore("e", 1),
              anna.readWriteLock("f").read())) {
        try (CapturedLog log = new CapturedLog()) {
          assertThatThrownBy(() -> access.withHoldTimeout(SECOND).run(WAIT, hold -> hang(anna)))
              .isInstanceOf(HoldTimeoutException.class)
              .hasMessageEndingWith("has exceeded its hold timeout of 1 s")
              .hasCauseInstanceOf(InterruptedException.class);
          assertThat(Thread.interrupted()).isFalse();
          pair.world.advance(WAIT);
          assertThat(log.lines("WARN")).hasSize(1);
          assertThat(log.lines("Pair.hang")).isNotEmpty();
        }
      }
      assertThat(isFree(pair.bert.locks("a", "b", "c", "d"))).isTrue();
    });
  }

  @Test
  void workThatIgnoresTheInterruptKeepsTheLockAndStillFails() {
    Pair.run(pair -> {
      CompletableFuture<Void> cancelled = new CompletableFuture<>();
      CompletableFuture<Void> answer = new CompletableFuture<>();
      CoordinatedHold.Work<RuntimeException> query =
          hold -> {
            CurrentWork.onStop(() -> cancelled.complete(null));
            blockUntil(pair.anna, answer);
          };
      CompletableFuture<Void> call =
          onThread(pair.anna, () -> pair.anna.lock("a").withHoldTimeout(SECOND).run(WAIT, query));
      try (CapturedLog log = new CapturedLog()) {
        pair.world.advance(WAIT);
        assertThat(log.lines("is stuck")).hasSize(1);
      }
      assertThat(cancelled).isDone();
      assertThat(isFree(pair.bert.lock("a"))).isFalse();

      answer.complete(null);

      assertThatThrownBy(() -> pair.world.await(call))
          .hasCauseInstanceOf(HoldTimeoutException.class);
      assertThat(isFree(pair.bert.lock("a"))).isTrue();
    });
  }

  @Test
  void theWaitDoesNotCountAndNoInterruptFollowsTheEnd() {
    Pair.run(pair -> {
      CoordinatedHold first = pair.bert.lock("a").acquire(WAIT);
      Environment.of(pair.admin).after(SECOND.multipliedBy(5), first::release);

      CoordinatedAccess lock = pair.anna.lock("a").withHoldTimeout(SECOND);
      assertThat(lock.<String, RuntimeException>call(WAIT, hold -> "done")).isEqualTo("done");

      sleep(pair.anna, WAIT);
    });
  }

  @Test
  void aTimeoutStopsOnlyItsOwnWorkAndTheWorkInsideIt() {
    Pair.run(pair -> {
      Coordinator anna = pair.anna;
      CoordinatedAccess timed = anna.lock("a").withHoldTimeout(SECOND);
      anna.lock("a")
          .run(
              WAIT,
              outer -> {
                assertThatThrownBy(() -> timed.run(WAIT, inner -> hang(anna)))
                    .isInstanceOf(HoldTimeoutException.class);
                sleep(anna, SECOND);
                outer.write(Op.put("result", "1"));
              });
      assertThatThrownBy(
              () -> timed.run(WAIT, outer -> anna.lock("b").run(WAIT, inner -> hang(anna))))
          .isInstanceOf(HoldTimeoutException.class);
    });
  }

  @Test
  void aFutureIsNotSaidToBeInterruptedAndKeepsTheLock() {
    Pair.run(pair -> {
      AsyncLock access =
          LockAccess.get().withoutThread(pair.anna.lock("a").withHoldTimeout(SECOND));
      AsyncEntry entry = pair.world.await(access.enterAlone(WAIT)).orElseThrow();
      try (CapturedLog log = new CapturedLog()) {
        var _ = entry.begin(() -> {});
        pair.world.advance(WAIT);
        assertThat(log.lines("WARN")).hasSize(2).noneMatch(line -> line.contains("interrupt"));
      }
      assertThat(isFree(pair.bert.lock("a"))).isFalse();
      assertThat(pair.world.await(entry.leave(null)))
          .containsInstanceOf(HoldTimeoutException.class);
    });
  }

  @Test
  void workThatHasReleasedItsLockHasNoTimeout() {
    Pair.run(pair -> {
      CoordinatedHold.Work<RuntimeException> work =
          hold -> {
            hold.close();
            sleep(pair.anna, WAIT);
          };
      assertThat(pair.anna.lock("a").withHoldTimeout(SECOND).runIfFree(work)).isTrue();
    });
  }

  @Test
  void anErrorOfAStopActionIsLoggedAndAnErrorOfTheWorkIsTheCause() {
    Pair.run(pair -> {
      CoordinatedHold.Work<RuntimeException> work =
          hold -> {
            CompletableFuture<Void> cancelled = new CompletableFuture<>();
            CurrentWork.onStop(() -> {
              throw new LinkageError("of the action");
            });
            CurrentWork.onStop(() -> cancelled.complete(null));
            blockUntil(pair.anna, cancelled);
            throw new LinkageError("of the work");
          };
      try (CapturedLog log = new CapturedLog()) {
        assertThatThrownBy(() -> pair.anna.lock("a").withHoldTimeout(SECOND).run(WAIT, work))
            .isInstanceOf(HoldTimeoutException.class)
            .hasRootCauseMessage("of the work");
        assertThat(log.lines("could not be closed")).hasSize(1);
      }
    });
  }

  @Test
  void aLossBeforeTheTimeoutStaysALoss() {
    Pair.run(pair -> {
      CompletableFuture<Void> answer = new CompletableFuture<>();
      Environment.of(pair.admin).after(WAIT, () -> answer.complete(null));
      CoordinatedHold.Work<RuntimeException> work =
          hold -> {
            var _ = pair.admin.kv().delete(hold.key());
            blockUntil(pair.anna, answer);
          };

      assertThatThrownBy(() -> pair.anna.lock("a").withHoldTimeout(SECOND).run(WAIT, work))
          .isInstanceOf(HoldLostException.class);
    });
  }
}
