package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.layout.WaitNote;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** A wait note that outlasts its wait would cost each request for several names its place. */
class WaitNoteFaultSimulationTest {
  private static final String NOTES = "b!about/waits-";
  private static final Duration MOMENT = Duration.ofMillis(500);
  private static final EtcdException UNKNOWN =
      new IndeterminateException(StatusCode.UNAVAILABLE, null, "connection lost");
  private static final EtcdException DENIED =
      new EtcdException(StatusCode.PERMISSION_DENIED, EtcdError.PERMISSION_DENIED, "denied");

  /** The caller holds a, and another thread holds b. So a wait for b sends only its note. */
  private static void holdBoth(Pair pair, Coordinator one) throws Exception {
    CoordinatedHold _ = one.lock("a").acquire(WAIT);
    var _ = onThread(one, () -> one.lock("b").run(hold -> Pair.hang(one)));
    pair.world.advance(SECOND);
  }

  private static void waitInVain(Coordinator one) {
    assertThatThrownBy(() -> one.lock("b").run(SECOND, hold -> {}))
        .isInstanceOf(TimeoutException.class);
  }

  private static void assertNoteHasGone(Pair pair, long revisionBefore) {
    pair.world.advance(SECOND.multipliedBy(5));
    assertThat(pair.keys(NOTES)).isZero();
    assertThat(pair.revision()).isEqualTo(revisionBefore + 2);
  }

  @Test
  void goesAfterAnInterrupt() {
    Pair.run(pair -> {
      holdBoth(pair, pair.anna);
      long revision = pair.revision();
      Environment.of(pair.admin).after(MOMENT, Thread.currentThread()::interrupt);

      assertThatThrownBy(() -> pair.anna.lock("b").run(WAIT, hold -> {}))
          .isInstanceOf(InterruptedException.class);

      assertNoteHasGone(pair, revision);
    });
  }

  @Test
  void goesAfterALostAnswerAndARefusedDeletion() {
    Pair.run(pair -> {
      holdBoth(pair, pair.anna);
      long revision = pair.revision();
      pair.annasTap.loseNextAnswer("commit", UNKNOWN);
      pair.annasTap.failNext("delete", DENIED);

      waitInVain(pair.anna);

      assertNoteHasGone(pair, revision);
    });
  }

  @Test
  void goesIfItsWriteArrivesAfterTheWait() {
    Pair.run(pair -> {
      holdBoth(pair, pair.anna);
      CompletableFuture<Void> arrival = pair.annasTap.delayNext("commit", UNKNOWN);
      waitInVain(pair.anna);
      pair.world.advance(MOMENT);
      long revision = pair.revision();

      arrival.complete(null);

      assertNoteHasGone(pair, revision);
    });
  }

  @Test
  void goesIfTheWaitEndsInAnOutage() {
    Pair.run(pair -> {
      holdBoth(pair, pair.anna);
      long revision = pair.revision();
      Environment.of(pair.admin).after(MOMENT, () -> pair.world.isolate(pair.annasProcess));
      waitInVain(pair.anna);
      pair.world.advance(SECOND);
      assertThat(pair.keys(NOTES)).isOne();

      pair.world.heal();

      assertNoteHasGone(pair, revision);
    });
  }

  @Test
  void goesWhenTheNextProcessResumesTheLock() {
    Pair.run(pair -> {
      Session first = pair.world.await(Session.open(pair.annasTap.client(), WAIT));
      CoordinatedHold _ = pair.bert.lock("a").acquire(WAIT);
      var _ = new MultiLock(first, List.of("a", "b")).acquire();
      pair.world.advance(MOMENT);
      var _ = onThread(pair.bert, () -> pair.bert.locks("b", "c").run(hold -> {}));
      while (pair.keys(NOTES + first.leaseId().hex()) == 0) {
        pair.world.advance(MOMENT);
      }
      pair.annasProcess.kill();

      Session next = pair.world.await(Session.resume(pair.admin, first.leaseId()));
      for (String name : List.of("a", "b")) {
        pair.world.await(new Mutex(next, name).resume()).ifPresent(Hold::release);
      }

      pair.world.advance(SECOND);
      assertThat(pair.keys(NOTES + first.leaseId().hex())).isZero();
      assertThat(pair.keys("a!about/waits-" + first.leaseId().hex())).isZero();
    });
  }

  @Test
  void isNotTriedAgainAfterADenialWithoutSelfDescription() {
    Pair.run(pair -> {
      Coordinator quiet =
          Coordinator.of(
              pair.annasTap.client(), CoordinatorOptions.DEFAULT.withSelfDescription(false));
      holdBoth(pair, quiet);
      pair.annasTap.calls.clear();
      pair.annasTap.failNext("commit", DENIED);

      waitInVain(quiet);
      waitInVain(quiet);

      assertThat(Collections.frequency(pair.annasTap.calls, "commit")).isOne();
    });
  }

  @Test
  void doesNotGrowWithTheHoldsThatAThreadHasHandedOn() {
    Pair.run(pair -> {
      for (int i = 0; i < 2 * MultiLock.NAMES_MAX; i++) {
        CoordinatedHold _ = pair.anna.lock("order/" + i).acquire(WAIT);
      }
      holdBoth(pair, pair.anna);
      var _ = Environment.of(pair.admin).after(MOMENT, () -> pair.world.isolate(pair.annasProcess));

      waitInVain(pair.anna);

      var note = pair.world.await(pair.admin.kv().get(KeyRange.prefix(NOTES))).kvs().get(0);
      assertThat(WaitNote.decode(note.value()).orElseThrow().held()).hasSize(MultiLock.NAMES_MAX);
    });
  }
}
