package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.blockUntil;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.internal.AsyncEntry;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.testkit.simulation.RareDelays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A lock is lost under work that does not return, and other work of that process asks for it. */
class LostLockSimulationTest {
  private enum Kind {
    LOCK,
    WRITE,
    READ,
    SEVERAL,
    COHORT,
    PERMIT;

    CoordinatedAccess of(Coordinator coordinator) {
      return switch (this) {
        case LOCK -> coordinator.lock("a");
        case WRITE -> coordinator.readWriteLock("a").write();
        case READ -> coordinator.readWriteLock("a").read();
        case SEVERAL -> coordinator.locks("a", "b");
        case COHORT -> coordinator.cohortLock("a");
        case PERMIT -> coordinator.semaphore("a", 1);
      };
    }
  }

  /** Work of Anna that ignores interrupts, until its end is completed. */
  private record Stuck(Hold hold, String thread, CompletableFuture<Void> end) {
    static Stuck under(Kind kind, Pair pair) {
      RareDelays.switchOff(pair.world); // A message names the holder only if it is read in time.
      CompletableFuture<Stuck> begun = new CompletableFuture<>();
      var _ =
          onThread(
              pair.anna,
              () ->
                  kind.of(pair.anna)
                      .run(
                          WAIT,
                          hold -> {
                            CompletableFuture<Void> end = new CompletableFuture<>();
                            begun.complete(new Stuck(hold, Thread.currentThread().getName(), end));
                            blockUntil(pair.anna, end);
                          }));
      return pair.world.await(begun);
    }
  }

  private static void expire(Pair pair, Hold hold) {
    CompletableFuture<?> lost = hold.lost();
    pair.endSessionOf(pair.anna);
    pair.world.await(lost);
    pair.world.await("a new session", () -> pair.anna.sessions().current().isPresent());
  }

  @ParameterizedTest
  @CsvSource({"LOCK, true", "LOCK, false", "WRITE, true", "WRITE, false"})
  void theTimeoutNamesTheLossAndTheThread(Kind kind, boolean expires) {
    Pair.run(pair -> {
      Stuck stuck = Stuck.under(kind, pair);
      CoordinatedAccess access = kind.of(pair.anna);
      assertThatThrownBy(() -> access.run(SECOND, hold -> {}))
          .hasMessageEndingWith("it is held by anna, in the thread " + stuck.thread());

      if (expires) {
        expire(pair, stuck.hold());
      } else {
        pair.world.await(pair.admin.kv().delete(stuck.hold().key()));
        pair.world.await(stuck.hold().lost());
      }

      String expected =
          "it is lost, but the thread %s of this process, which held it, has not returned yet"
              .formatted(stuck.thread());
      assertThatThrownBy(() -> access.run(SECOND, hold -> {}))
          .isInstanceOf(TimeoutException.class)
          .hasMessageContaining(expected);
      assertThat(LockAccess.get().withoutThread(access).late(SECOND))
          .hasMessageContaining(expected);
      stuck.end().complete(null);
      access.run(WAIT, hold -> {});
    });
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCK", "WRITE"})
  void theTimeoutNamesTheLossUnderAsynchronousWork(Kind kind) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      CoordinatedAccess access = kind.of(pair.anna);
      AsyncEntry entry =
          pair.world.await(LockAccess.get().withoutThread(access).enter(WAIT, null)).orElseThrow();
      expire(pair, entry.begin(() -> {}));

      assertThatThrownBy(() -> access.run(SECOND, hold -> {}))
          .hasMessageContaining("it is lost, but the asynchronous work of this process");

      pair.world.await(entry.leave(null));
      var _ = kind.of(pair.bert).acquire(WAIT);
      assertThatThrownBy(() -> access.run(SECOND, hold -> {}))
          .hasMessageContaining("it is held by bert");
    });
  }

  @Test
  void workThatHasReleasedItsLockIsNotSaidToHoldOrToHaveLostIt() {
    Pair.run(pair -> {
      Stuck stuck = Stuck.under(Kind.LOCK, pair);
      var _ = stuck.hold().release();

      assertThatThrownBy(() -> pair.anna.lock("a").run(SECOND, hold -> {}))
          .hasMessageContaining("it is released or no longer guaranteed, but the thread");
      stuck.end().complete(null);
    });
  }

  /** These calls do not wait for the stuck thread, so their timeout must not blame it. */
  @ParameterizedTest
  @CsvSource({
    "LOCK, LOCK, true",
    "WRITE, WRITE, true",
    "LOCK, SEVERAL, false",
    "SEVERAL, LOCK, false",
    "WRITE, READ, false",
    "READ, WRITE, false",
    "COHORT, COHORT, false",
    "PERMIT, PERMIT, false"
  })
  void aCallThatWaitsInTheClusterNamesTheHolderThere(Kind lost, Kind wanted, boolean isAcquire) {
    Pair.run(pair -> {
      Stuck stuck = Stuck.under(lost, pair);
      expire(pair, stuck.hold());
      CoordinatedAccess access = wanted.of(pair.anna);
      Pair.Step call =
          isAcquire ? () -> access.acquire(SECOND).close() : () -> access.run(SECOND, h -> {});
      call.run();

      var _ = lost.of(pair.bert).acquire(WAIT);

      assertThatThrownBy(call::run)
          .isInstanceOf(TimeoutException.class)
          .hasMessageContaining(" by bert");
      stuck.end().complete(null);
    });
  }
}
