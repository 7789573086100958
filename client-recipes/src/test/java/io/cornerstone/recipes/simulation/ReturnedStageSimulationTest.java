package io.cornerstone.recipes.simulation;

import static io.cornerstone.recipes.simulation.Pair.SECOND;
import static io.cornerstone.recipes.simulation.Pair.WAIT;
import static io.cornerstone.recipes.simulation.Pair.isFree;
import static io.cornerstone.recipes.simulation.Pair.onThread;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.testkit.simulation.RareDelays;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** {@link CoordinatedAccess#call} with work that returns a {@link CompletionStage}. */
class ReturnedStageSimulationTest {
  /** A call of Anna, whose work has returned a stage that is not complete. */
  private record Call(CompletableFuture<String> stage, CompletableFuture<Void> end, String key) {
    static Call begin(Pair pair, CoordinatedAccess access) {
      return begin(pair, access, new CompletableFuture<>());
    }

    static Call begin(Pair pair, CoordinatedAccess access, CompletableFuture<String> stage) {
      CompletableFuture<CoordinatedHold> begun = new CompletableFuture<>();
      CoordinatedHold.Computation<CompletionStage<String>, RuntimeException> work =
          hold -> {
            begun.complete(hold);
            return stage;
          };
      var end =
          onThread(pair.anna, () -> assertThat((Object) access.call(WAIT, work)).isSameAs(stage));
      return new Call(stage, end, pair.world.await(begun).key().utf8());
    }
  }

  @Test
  void eachKindLastsUntilTheStageCompletes() {
    Pair.run(pair -> {
      for (CoordinatedAccess access : Pair.kindsOfLock(pair.anna)) {
        Call call = Call.begin(pair, access);
        pair.world.advance(WAIT);
        assertThat(call.end).isNotDone();
        assertThat(pair.keys(call.key)).isOne();

        call.stage.complete("done");

        pair.world.await(call.end);
        assertThat(pair.keys(call.key)).isZero();
      }
    });
  }

  /** The contract of {@link CompletionStage} allows this. */
  private static final class Inconvertible extends CompletableFuture<String> {
    @Override
    public CompletableFuture<String> toCompletableFuture() {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void aStageWithoutAFutureIsAwaited() {
    Pair.run(pair -> {
      Call call = Call.begin(pair, pair.anna.lock("a"), new Inconvertible());
      pair.world.advance(WAIT);
      assertThat(isFree(pair.bert.lock("a"))).isFalse();

      call.stage.completeExceptionally(new IOException());

      pair.world.await(call.end);
      assertThat(isFree(pair.bert.lock("a"))).isTrue();
    });
  }

  @Test
  void aLossEndsTheWaitForAStageWithoutAFuture() {
    Pair.run(pair -> {
      Call call = Call.begin(pair, pair.anna.lock("a"), new Inconvertible());

      pair.endSessionOf(pair.anna);

      assertThatThrownBy(() -> pair.world.await(call.end))
          .hasCauseInstanceOf(HoldLostException.class)
          .cause()
          .hasCauseInstanceOf(InterruptedException.class);
    });
  }

  @Test
  void theSimulationAwaitsAStageWithoutAFuture() {
    Pair.run(pair -> {
      Inconvertible stage = new Inconvertible();
      var _ = pair.admin.kv().get("a").thenRun(() -> stage.complete("done"));

      assertThat(pair.world.await(stage)).isEqualTo("done");
    });
  }

  @Test
  void aStageThatFailsIsReturned() {
    Pair.run(pair -> {
      Call call = Call.begin(pair, pair.anna.lock("a"));

      call.stage.completeExceptionally(new IOException());

      pair.world.await(call.end);
      assertThat(isFree(pair.bert.lock("a"))).isTrue();
    });
  }

  @Test
  void aHoldTimeoutFailsTheCallWhenTheStageHasCompleted() {
    Pair.run(pair -> {
      Call call = Call.begin(pair, pair.anna.lock("a").withHoldTimeout(SECOND));
      pair.world.advance(WAIT);
      assertThat(call.stage).isNotDone();
      assertThat(isFree(pair.bert.lock("a"))).isFalse();

      call.stage.complete("late");

      assertThatThrownBy(() -> pair.world.await(call.end))
          .hasCauseInstanceOf(HoldTimeoutException.class);
      assertThat(isFree(pair.bert.lock("a"))).isTrue();
    });
  }

  @Test
  void anInterruptKeepsTheLockAndStaysSet() {
    Pair.run(pair -> {
      CompletableFuture<String> stage = new CompletableFuture<>();
      CoordinatedHold.Computation<CompletionStage<String>, RuntimeException> work =
          hold -> {
            Thread.currentThread().interrupt();
            return stage.minimalCompletionStage();
          };
      var call =
          onThread(
              pair.anna,
              () -> {
                var _ = pair.anna.lock("a").call(WAIT, work);
                assertThat(Thread.interrupted()).isTrue();
              });
      pair.world.advance(WAIT);
      assertThat(isFree(pair.bert.lock("a"))).isFalse();

      stage.complete("done");

      pair.world.await(call);
    });
  }

  @Test
  void anOutageCancelsTheStageBeforeAnotherHolderBegins() {
    Pair.run(pair -> {
      Call call = Call.begin(pair, pair.anna.lock("a"));

      pair.world.isolate(pair.annasProcess);

      pair.bert.lock("a").run(WAIT, hold -> assertThat(call.stage).isCancelled());
      assertThatThrownBy(() -> pair.world.await(call.end))
          .hasCauseInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void aLossAfterAnInterruptCancelsTheStageAtOnce() {
    Pair.run(pair -> {
      RareDelays.switchOff(pair.world);
      CompletableFuture<String> stage = new CompletableFuture<>();
      CompletableFuture<CoordinatedHold> begun = new CompletableFuture<>();
      CoordinatedHold.Computation<CompletionStage<String>, RuntimeException> work =
          hold -> {
            begun.complete(hold);
            Thread.currentThread().interrupt();
            return stage;
          };
      var call =
          onThread(pair.anna, () -> assertThat(pair.anna.lock("a").call(WAIT, work)).isNull());
      CoordinatedHold hold = pair.world.await(begun);
      pair.world.advance(WAIT);

      var _ = pair.admin.kv().delete(hold.key());
      pair.world.await("the loss", () -> !hold.isHeld());
      pair.world.advance(Duration.ofMillis(1));

      assertThat(stage).isCancelled();
      assertThatThrownBy(() -> pair.world.await(call)).hasCauseInstanceOf(HoldLostException.class);
    });
  }

  @Test
  void closingLeavesTheLockToTheStageUntilTheSessionExpires() {
    Pair.run(pair -> {
      Call call = Call.begin(pair, pair.anna.lock("a"));

      pair.anna.close();

      assertThat(isFree(pair.bert.lock("a"))).isFalse();
      assertThatThrownBy(() -> pair.world.await(call.end))
          .hasCauseInstanceOf(HoldLostException.class);
      assertThat(call.stage).isCancelled();
    });
  }
}
