package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.hang;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.lock.internal.AsyncEntry;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.testkit.simulation.RareDelays;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Work that ends before a watcher reports the deletion of its key. Only the release finds it. */
class LossAtReleaseSimulationTest {
  /** A delayed deletion would give the watcher the time to report it. */
  private static void run(Pair.Script script) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      script.run(pair);
    });
  }

  /** Anna's release is sent when her key is gone. */
  private static void deleteBeforeRelease(Pair pair, Hold hold) {
    CompletableFuture<Void> gate = pair.annasTap.holdNext("commit");
    var _ = pair.admin.kv().delete(hold.key()).thenRun(() -> gate.complete(null));
  }

  @Test
  void eachBlockingCallOfEachKindThrows() {
    run(pair -> {
      CoordinatedHold.Work<RuntimeException> work = hold -> deleteBeforeRelease(pair, hold);
      for (CoordinatedAccess access : Pair.kindsOfLock(pair.anna)) {
        assertThatThrownBy(() -> access.run(WAIT, work))
            .isInstanceOfSatisfying(
                HoldLostException.class, lost -> assertThat(lost.hasWorkBegun()).isTrue())
            .hasMessageContaining("lost before its release");
        assertThatThrownBy(() -> access.run(work)).isInstanceOf(HoldLostException.class);
        assertThatThrownBy(() -> access.runIfFree(work)).isInstanceOf(HoldLostException.class);
      }
    });
  }

  @Test
  void workWithoutAThreadFailsToo() {
    run(pair -> {
      AsyncEntry entry =
          pair.world
              .await(LockAccess.get().withoutThread(pair.anna.lock("a")).enter(WAIT, null))
              .orElseThrow();
      deleteBeforeRelease(pair, entry.begin(() -> {}));

      assertThat(pair.world.await(entry.leave(null))).containsInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void workThatEndsWhileTheCoordinatorClosesFailsToo() {
    run(pair -> {
      CompletableFuture<Void> begun = new CompletableFuture<>();
      CoordinatedHold.Work<RuntimeException> work =
          hold -> {
            begun.complete(null);
            Pair.sleep(pair.anna, SECOND);
            deleteBeforeRelease(pair, hold);
          };
      var call = onThread(pair.anna, () -> pair.anna.lock("a").run(WAIT, work));
      // Closing waits for this hold, so the session outlasts the release.
      CoordinatedHold other = pair.anna.lock("b").acquire(WAIT);
      var _ = call.whenComplete((done, failure) -> other.release());
      pair.world.await(begun);

      pair.anna.close();

      assertThatThrownBy(() -> pair.world.await(call)).hasCauseInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void theLossComesBeforeAHoldTimeout() {
    run(pair -> {
      CoordinatedHold.Work<RuntimeException> work =
          hold -> {
            try {
              hang(pair.anna);
            } finally {
              deleteBeforeRelease(pair, hold);
            }
          };

      assertThatThrownBy(() -> pair.anna.lock("a").withHoldTimeout(SECOND).run(WAIT, work))
          .isInstanceOf(HoldLostException.class)
          .hasCauseInstanceOf(InterruptedException.class);
    });
  }

  @Test
  void workThatFailsKeepsItsException() {
    run(pair -> {
      IOException own = new IOException();
      CoordinatedHold.Work<IOException> work =
          hold -> {
            deleteBeforeRelease(pair, hold);
            throw own;
          };

      assertThatThrownBy(() -> pair.anna.lock("a").run(WAIT, work)).isSameAs(own);
    });
  }

  @Test
  void workThatReleasesTheHoldItselfReturns() {
    run(pair -> {
      for (CoordinatedAccess access : Pair.kindsOfLock(pair.anna)) {
        access.run(WAIT, CoordinatedHold::close);
        access.run(
            WAIT,
            hold -> {
              deleteBeforeRelease(pair, hold);
              hold.close();
            });
      }
      CoordinatedAccess lock = pair.anna.lock("a");
      lock.run(WAIT, outer -> lock.run(WAIT, CoordinatedHold::close));
    });
  }

  @Test
  void aSessionThatEndsDuringTheReleaseDoesNotFailTheWork() {
    run(pair -> {
      var session = pair.anna.sessions().current().orElseThrow();
      CoordinatedHold.Computation<String, RuntimeException> work =
          hold -> {
            CompletableFuture<Void> gate = pair.annasTap.holdNext("commit");
            var _ = session.onEnded(last -> gate.complete(null));
            var _ = pair.admin.leases().revoke(session.leaseId());
            return "done";
          };

      assertThat(pair.anna.lock("a").call(WAIT, work)).isEqualTo("done");
      assertThat(session.isAlive()).isFalse();
    });
  }
}
