package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static io.cornerstone.recipes.simulation.Pair.sleep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.internal.layout.WaitNote;
import io.cornerstone.testkit.simulation.RareDelays;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Which holds from {@code acquire} the wait notes of a thread name. */
class HandedOverHoldsSimulationTest {
  private static final Duration SHORT_WAIT = Duration.ofMillis(400);
  private static final Duration LONG_WAIT = SECOND;

  /** A rare delay would turn a short wait into a long one. */
  private static void run(Pair.Script script) {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      script.run(pair);
    });
  }

  private static CoordinatedHold acquire(Pair pair, String name) throws Exception {
    return pair.anna.lock(name).acquire(WAIT);
  }

  private static void handOver(Pair pair, CoordinatedHold hold) throws Exception {
    pair.world.await(closeLater(pair, hold, Duration.ZERO));
  }

  private static CompletableFuture<Void> closeLater(
      Pair pair, CoordinatedHold hold, Duration work) {
    return onThread(
        pair.anna,
        () -> {
          sleep(pair.anna, work);
          hold.close();
        });
  }

  private static void nest(Pair pair) throws Exception {
    CoordinatedHold outer = acquire(pair, "outer");
    acquire(pair, "inner").close();
    outer.close();
  }

  private static List<List<String>> notesOfAWait(Pair pair) throws Exception {
    return notesOfAWait(pair, SHORT_WAIT);
  }

  /** Waits for a busy lock, and returns the names in each note at the end of that wait. */
  private static List<List<String>> notesOfAWait(Pair pair, Duration wait) throws Exception {
    CoordinatedHold busy = pair.bert.lock("busy").acquire(WAIT);
    CompletableFuture<Void> due = new CompletableFuture<>();
    CompletableFuture<GetResult> notes =
        due.thenCompose(now -> pair.admin.kv().get(KeyRange.prefix(WaitNote.prefix("busy"))));
    var _ = notes.thenRun(busy::release);
    Environment.of(pair.admin).after(wait, () -> due.complete(null));
    pair.anna.lock("busy").run(WAIT, hold -> {});
    return notes.join().kvs().stream()
        .map(kv -> WaitNote.decode(kv.value()).orElseThrow().held())
        .toList();
  }

  private static void assertNotesAFurtherHold(Pair pair) throws Exception {
    var _ = acquire(pair, "further");
    assertThat(notesOfAWait(pair)).containsExactly(List.of("further"));
  }

  private static void assertNotesNoFurtherHold(Pair pair) throws Exception {
    var _ = acquire(pair, "further");
    assertThat(notesOfAWait(pair)).isEmpty();
  }

  @Test
  void aThreadThatHasHandedOverNotesOnlyItsOtherKindsOfHolds() {
    run(pair -> {
      handOver(pair, acquire(pair, "a"));

      assertNotesNoFurtherHold(pair);
      pair.anna
          .lock("b")
          .run(WAIT, hold -> assertThat(notesOfAWait(pair)).containsExactly(List.of("b")));
    });
  }

  @Test
  void aHoldThatStaysOpenThroughALongWaitIsNotedAndSoAreLaterOnes() {
    run(pair -> {
      handOver(pair, acquire(pair, "a"));
      CoordinatedHold outer = acquire(pair, "outer");

      assertThat(notesOfAWait(pair, LONG_WAIT)).containsExactly(List.of("outer"));
      handOver(pair, outer);
      assertNotesAFurtherHold(pair);
    });
  }

  @Test
  void aLongWaitIsNoNestingIfItOutlastsTheHoldOrIsForThatLock() {
    run(pair -> {
      handOver(pair, acquire(pair, "a"));
      var worker = closeLater(pair, acquire(pair, "a"), SHORT_WAIT);
      assertThat(notesOfAWait(pair, LONG_WAIT)).isEmpty();
      pair.world.await(worker);
      worker = closeLater(pair, acquire(pair, "a"), LONG_WAIT);
      acquire(pair, "b").close();
      acquire(pair, "a").close();
      pair.world.await(worker);

      assertNotesNoFurtherHold(pair);
    });
  }

  @Test
  void theHabitBelongsToOneThreadAndOutlastsItsSession() {
    run(pair -> {
      handOver(pair, acquire(pair, "a"));
      pair.endSessionOf(pair.anna);
      pair.world.advance(WAIT);

      var _ = acquire(pair, "a");
      assertThat(notesOfAWait(pair)).isEmpty();
      pair.world.await(onThread(pair.anna, () -> assertNotesAFurtherHold(pair)));
    });
  }

  @Test
  void aThreadThatHasNestedGoesOnNotingAfterAHandOver() {
    run(pair -> {
      nest(pair);
      handOver(pair, acquire(pair, "a"));

      assertNotesAFurtherHold(pair);
    });
  }

  @Test
  void aThreadThatHasHandedOverNotesAgainAfterItsFirstNesting() {
    run(pair -> {
      handOver(pair, acquire(pair, "a"));
      nest(pair);

      assertNotesAFurtherHold(pair);
    });
  }

  @Test
  void anOwnReleaseIsNoNestingWithoutARequestForAnotherLock() {
    run(pair -> {
      CoordinatedHold earlier = acquire(pair, "a");
      CoordinatedHold rejected = acquire(pair, "b");
      assertThatThrownBy(() -> pair.anna.lock("b").acquire(SHORT_WAIT))
          .isInstanceOf(TimeoutException.class);
      rejected.close();
      handOver(pair, earlier);

      assertNotesNoFurtherHold(pair);
    });
  }

  @Test
  void onlyTheFirstReleaseOfAHoldCounts() {
    run(pair -> {
      CoordinatedHold hold = acquire(pair, "a");
      acquire(pair, "b").close();
      handOver(pair, hold);
      hold.close();

      assertNotesNoFurtherHold(pair);
    });
  }

  @Test
  void anOwnReleaseALossAndAPermitAreNoHandOver() {
    run(pair -> {
      pair.world.await(acquire(pair, "a").release());
      CoordinatedHold lost = acquire(pair, "a");
      pair.world.await(pair.admin.kv().delete(lost.key()));
      pair.world.await(lost.lost());
      handOver(pair, pair.anna.semaphore("permits", 2).acquire(WAIT));

      assertNotesAFurtherHold(pair);
    });
  }
}
