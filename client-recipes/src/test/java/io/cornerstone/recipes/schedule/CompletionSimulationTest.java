package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.FirstRun.start;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A run can store its result with {@code complete}, but not once it was interrupted. */
class CompletionSimulationTest {
  private static final Duration WAIT = Duration.ofSeconds(5);

  private static CoordinatedAccess hastyLock(Instance instance) {
    return instance.coordinator().lock("ledger").withHoldTimeout(Duration.ofSeconds(2));
  }

  private static FirstRun completesAfterInterrupt(List<Throwable> refusals, Runnable atInterrupt) {
    return (instance, run) -> {
      assertThat(catchThrowable(() -> instance.sleep(Duration.ofMinutes(1)))).isNotNull();
      atInterrupt.run();
      refusals.add(catchThrowable(() -> run.complete(Op.put("total", "partial"))));
    };
  }

  @Test
  void workThatHasTimedOutCannotCompleteWithAPartialResult() {
    Stage.run(
        10,
        stage -> {
          List<Throwable> refusals = new ArrayList<>();
          start(
              stage,
              JobOptions.DEFAULT.withRetries(1, Duration.ZERO).withTimeout(Duration.ofSeconds(2)),
              completesAfterInterrupt(refusals, () -> {}));
          stage.pass(5);

          assertThat(refusals).singleElement().isInstanceOf(HoldLostException.class);
          assertThat(stage.history()).hasSize(2).startsWith("02 02:00 TIMED_OUT a");
        });
  }

  @Test
  void workThatAShutdownHasInterruptedCannotCompleteWithAPartialResult() {
    Stage.run(stage -> {
      List<Throwable> refusals = new ArrayList<>();
      stage.terminate(
          start(stage, JobOptions.DEFAULT, completesAfterInterrupt(refusals, () -> {})));
      stage.pass(5);

      assertThat(refusals).singleElement().isInstanceOf(HoldLostException.class);
      assertThat(stage.history()).containsExactly("02 02:00 CUT_OFF a", "02 02:00 SUCCEEDED b");
    });
  }

  @Test
  void workThatAnOutageHasInterruptedCannotCompleteAlthoughItsSessionSurvives() {
    Stage.run(
        10,
        stage -> {
          List<Throwable> refusals = new ArrayList<>();
          Instance a =
              start(
                  stage, JobOptions.DEFAULT, completesAfterInterrupt(refusals, stage.world::heal));

          stage.world.cut(a.process(), stage.cluster.members().get(0));
          stage.pass(30);

          assertThat(refusals).singleElement().isInstanceOf(HoldLostException.class);
          assertThat(stage.history()).hasSize(2).startsWith("02 02:00 CUT_OFF a");
        });
  }

  @Test
  void workThatTheTimeoutOfAnInnerLockHasInterruptedCannotCompleteUnderThatLock() {
    Stage.run(stage -> {
      List<Throwable> refusals = new ArrayList<>();
      FirstRun work = completesAfterInterrupt(refusals, () -> {});
      start(
          stage,
          JobOptions.DEFAULT,
          (instance, run) -> hastyLock(instance).run(WAIT, hold -> work.run(instance, run)));
      stage.pass(5);

      assertThat(refusals).singleElement().isInstanceOf(HoldLostException.class);
      assertThat(stage.history()).containsExactly("02 02:00 FAILED a");
    });
  }

  @Test
  void workThatHasCaughtTheTimeoutOfAnInnerLockCompletes() {
    Stage.run(stage -> {
      start(
          stage,
          JobOptions.DEFAULT,
          (instance, run) -> {
            try {
              hastyLock(instance).run(WAIT, hold -> instance.sleep(Duration.ofMinutes(1)));
            } catch (HoldTimeoutException e) {
              run.complete(Op.put("total", "estimated"));
              throw e; // Only the completion can have recorded a success.
            }
          });
      stage.pass(5);

      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED a");
    });
  }

  @Test
  void workThatEndsBeforeAShutdownInterruptsItCompletes() {
    Stage.run(stage -> {
      CompletableFuture<Void> isClosing = new CompletableFuture<>();
      Instance a =
          start(
              stage,
              JobOptions.DEFAULT,
              (instance, run) -> {
                Deadline.never(instance.coordinator().client()).await(isClosing);
                run.complete(Op.put("total", "whole"));
              });

      var _ = a.terminate();
      stage.pass(1);
      isClosing.complete(null);
      stage.pass(15);

      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED a");
    });
  }
}
