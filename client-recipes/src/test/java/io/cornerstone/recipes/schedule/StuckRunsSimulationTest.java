package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.FirstRun.start;
import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobStatus;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.job.internal.JobStore;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs that time out or are stopped, and what an operator can do about them. */
class StuckRunsSimulationTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final JobOptions RETRY = JobOptions.DEFAULT.withRetries(1, Duration.ZERO);
  private static final JobOptions TIMEOUT = RETRY.withTimeout(Duration.ofSeconds(2));

  private static JobStatus status(Stage stage) throws InterruptedException {
    return stage.job.status().orElseThrow();
  }

  @Test
  void aRunThatIgnoresItsTimeoutKeepsTheJobAndItsStackIsLogged() {
    Stage.run(stage -> {
      try (CapturedLog log = new CapturedLog()) {
        start(stage, TIMEOUT, (instance, run) -> instance.sleepUninterruptibly(MINUTE));
        stage.pass(40);
        assertThat(stage.runs).hasSize(1);
        assertThat(status(stage).isStuck()).isTrue();
        assertThat(status(stage).runningOn()).contains("a");

        stage.pass(30);

        assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #2");
        assertThat(status(stage).isStuck()).isFalse();
        JobRecord late = stage.job.history().get(1);
        assertThat(late.outcome()).isEqualTo(JobRecord.Outcome.TIMED_OUT);
        assertThat(Duration.between(late.startedAt(), late.endedAt()))
            .isGreaterThanOrEqualTo(MINUTE);
        assertThat(log.lines("the work of job invoices is stuck")).hasSize(1);
        assertThat(log.lines("Instance.sleepUninterruptibly")).hasSize(1);
      }
    });
  }

  @Test
  void aTimeoutClosesWhatTheWorkHasRegistered() {
    Stage.run(stage -> {
      List<String> closed = new ArrayList<>();
      CompletableFuture<Void> socket = new CompletableFuture<>();
      start(
          stage,
          TIMEOUT,
          (instance, run) -> {
            CurrentWork.onStop(() -> closed.add("forgotten")).close();
            CurrentWork.onStop(() -> instance.sleep(MINUTE));
            CurrentWork.onStop(() -> socket.complete(null));
            Deadline.never(instance.coordinator().client()).awaitUninterruptibly(socket);
            CurrentWork.onStop(() -> closed.add("late"));
          });

      assertThat(stage.history()).hasSize(2).startsWith("02 02:00 TIMED_OUT a");
      assertThat(closed).containsExactly("late");
    });
  }

  @Test
  void aLockThatIsEnteredAgainKeepsWhatTheWorkHasRegistered() {
    Stage.run(stage -> {
      List<String> closed = new ArrayList<>();
      start(
          stage,
          TIMEOUT,
          (instance, run) -> {
            CoordinatedLock lock = instance.coordinator().lock("twice");
            lock.run(outer -> {
              CurrentWork.onStop(() -> closed.add("outer"));
              lock.run(inner -> CurrentWork.onStop(() -> closed.add("inner")));
              instance.sleepUninterruptibly(Duration.ofSeconds(3));
            });
          });
      stage.pass(10);

      assertThat(closed).containsExactly("outer");
    });
  }

  @Test
  void workThatPollsItsHoldEndsAtItsTimeout() {
    Stage.run(stage -> {
      start(
          stage,
          TIMEOUT,
          (instance, run) -> {
            while (run.hold().isHeld()) {
              instance.sleepUninterruptibly(Duration.ofMillis(100));
            }
          });

      assertThat(stage.history()).hasSize(2).startsWith("02 02:00 TIMED_OUT a");
    });
  }

  @Test
  void anOperatorGivesUpOnlyAStuckRun() {
    Stage.run(stage -> {
      List<Throwable> refusals = new ArrayList<>();
      start(
          stage,
          RETRY.withTimeout(Duration.ofSeconds(20)),
          (instance, run) -> {
            instance.sleepUninterruptibly(MINUTE);
            refusals.add(catchThrowable(() -> run.write(Op.put("sum", "stale"))));
          });
      assertThat(stage.job.giveUp()).isFalse();
      stage.pass(20);

      assertThat(stage.job.giveUp()).isTrue();
      stage.pass(4);

      assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #2");
      stage.pass(40);
      assertThat(refusals).singleElement().isInstanceOf(HoldLostException.class);
      assertThat(stage.history()).hasSize(2);
    });
  }

  @Test
  void aStoppedRunIsRecordedOnceAndNotRepeated() {
    List<FirstRun> ways =
        List.of(
            (instance, run) -> instance.sleep(MINUTE),
            (instance, run) -> instance.sleepUninterruptibly(Duration.ofSeconds(10)));
    for (FirstRun way : ways) {
      Stage.run(stage -> {
        start(stage, RETRY, way);

        assertThat(stage.job.stop()).isTrue();
        stage.pass(15);

        assertThat(stage.history()).containsExactly("02 02:00 CUT_OFF a");
        assertThat(stage.job.history().get(0).detail()).isEqualTo("stopped on request");
        assertThat(status(stage).runningOn()).isEmpty();
        assertThat(stage.job.stop()).isFalse();
        stage.jumpTo("03 02:00");
        assertThat(stage.runs).containsExactly("02 02:00 #1", "03 02:00 #1");
      });
    }
  }

  @Test
  void aStopHoldsIfTheInstanceDies() {
    Stage.run(stage -> {
      start(stage, RETRY, (instance, run) -> instance.sleep(MINUTE)).process().kill();

      assertThat(stage.job.stop()).isTrue();
      stage.pass(20);

      assertThat(stage.history()).containsExactly("02 02:00 CUT_OFF a");
      assertThat(stage.runs).hasSize(1);
    });
  }

  @Test
  void anInstanceThatLearnsOfAStopAfterTheRunWasGivenUpRunsTheJobAgain() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      only.coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              run -> {
                stage.note(run);
                only.sleepUninterruptibly(MINUTE);
              });
      stage.jumpTo("02 02:00");

      stage.world.cut(only.process(), stage.cluster.members().get(0));
      stage.world.breakConnections(stage.cluster.members().get(0));
      stage.pass(1);
      assertThat(stage.job.stop()).isTrue();
      assertThat(stage.job.giveUp()).isTrue();
      stage.job.runNow();
      stage.world.heal();
      stage.pass(15);

      assertThat(stage.runs).hasSize(2);
    });
  }

  @Test
  void theTimeInAnInterceptorCountsTowardsTheTimeout() {
    Stage.run(stage -> {
      CoordinatorOptions waitsForAConnection =
          CoordinatorOptions.DEFAULT
              .withInstanceName("a")
              .withInterceptor(work -> {
                Deadline.never(stage.client).await(new CompletableFuture<>());
                work.proceed();
              });
      Instance.start(stage.world, stage.cluster, waitsForAConnection)
          .coordinator()
          .schedule(JOB, NIGHTLY, TIMEOUT, stage::note);
      stage.pass(1);

      stage.job.runNow();
      stage.pass(10);

      assertThat(stage.history()).hasSize(2).allMatch(line -> line.contains("TIMED_OUT"));
    });
  }

  @Test
  void aStopCancelsTheRetryOfAStuckRun() {
    Stage.run(stage -> {
      start(stage, TIMEOUT, (instance, run) -> instance.sleepUninterruptibly(MINUTE));

      assertThat(stage.job.stop()).isTrue();
      stage.pass(70);

      assertThat(stage.history()).containsExactly("02 02:00 TIMED_OUT a");
      assertThat(status(stage).runningOn()).isEmpty();
    });
  }

  @Test
  void aStopInterruptsARunThatIsCompleteAndKeepsItsSuccess() {
    Stage.run(stage -> {
      start(
          stage,
          RETRY,
          (instance, run) -> {
            run.complete();
            instance.sleep(MINUTE);
          });

      assertThat(stage.job.stop()).isTrue();
      stage.pass(1);

      assertThat(status(stage).runningOn()).isEmpty();
      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED a");
    });
  }

  @Test
  void aLateStopSparesTheNextRun() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      only.coordinator().schedule(JOB, NIGHTLY, run -> only.sleep(Duration.ofSeconds(20)));
      JobStore store = new JobStore(stage.client, JobKeys.named(JOB));
      stage.jumpTo("02 02:00");
      long first = stage.world.await(store.view()).orElseThrow().runToken();
      stage.job.runNow();
      stage.pass(20);

      assertThat(stage.world.await(store.stop(first))).isFalse();
      stage.pass(20);

      assertThat(stage.history()).hasSize(2).allMatch(line -> line.contains("SUCCEEDED"));
    });
  }

  @Test
  void aClosingInstanceDoesNotUseUpTheRepeats() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      only.coordinator().service("web", Codec.UTF8).register("a");
      CompletableFuture<Void> poolClosed = new CompletableFuture<>();
      only.coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              run -> {
                Deadline.never(only.coordinator().client()).await(poolClosed);
                throw new IllegalStateException("the pool is closed");
              });
      stage.jumpTo("02 02:00");

      CompletableFuture<Void> ended = only.terminate();
      stage.world.advance(Duration.ofMillis(50));
      poolClosed.complete(null);
      stage.world.await(ended);

      assertThat(stage.history()).containsExactly("02 02:00 CUT_OFF a");
    });
  }

  @Test
  void aRunThatOutlastsItsSessionIsRepeatedOnlyByAnotherInstance() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      only.coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              run -> {
                stage.note(run);
                if (run.attempt() == 1) {
                  only.sleepUninterruptibly(Duration.ofDays(1));
                }
              });
      List<String> cutOff = new ArrayList<>();
      only.coordinator()
          .client()
          .observe(
              new RecipeObserver() {
                @Override
                public void handlerCutOff(String kind, String name, Duration took) {
                  cutOff.add(name);
                }
              });
      stage.jumpTo("02 02:00");

      stage.world.cut(only.process(), stage.cluster.members().get(0));
      stage.pass(15);
      stage.world.heal();
      stage.pass(30);

      assertThat(stage.history()).containsExactly("02 02:00 CUT_OFF a");

      stage.start("b", "02 02:01").coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.pass(10);
      assertThat(stage.history()).containsExactly("02 02:00 CUT_OFF a", "02 02:00 SUCCEEDED b");
      assertThat(cutOff).containsExactly(JOB);
    });
  }

  @ParameterizedTest
  @CsvSource({"PT1H, PT1H, 1", "PT2S, PT1H, 1", "PT1H, PT10S, 2"})
  void anInstanceWaitsForItsOwnRunAfterAnOutage(
      Duration timeout, Duration giveUpAfter, int starts) {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      JobOptions options = RETRY.withTimeout(timeout).withGiveUpAfter(giveUpAfter);
      only.coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              options,
              run -> {
                stage.note(run);
                if (run.attempt() == 1) {
                  only.sleepUninterruptibly(MINUTE);
                }
              });
      stage.jumpTo("02 02:00");
      stage.world.cut(only.process(), stage.cluster.members().get(0));
      stage.pass(15);
      stage.world.heal();
      stage.pass(30);
      assertThat(stage.runs).hasSize(starts);

      stage.pass(30);
      assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #2");
    });
  }

  @Test
  void anOperatorGivesUpARunThatHasOutlastedItsSession() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      only.coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              run -> {
                stage.note(run);
                if (run.attempt() == 1) {
                  only.sleepUninterruptibly(MINUTE.multipliedBy(3));
                }
              });
      stage.jumpTo("02 02:00");
      for (int outage = 0; outage < 2; outage++) {
        stage.world.cut(only.process(), stage.cluster.members().get(0));
        stage.pass(15);
        stage.world.heal();
        stage.pass(30);
      }
      assertThat(stage.runs).hasSize(1);

      assertThat(only.coordinator().job(JOB).giveUp()).isTrue();
      stage.pass(10);
      assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #2");
      assertThat(only.coordinator().job(JOB).giveUp()).isFalse();
      stage.pass(90);
    });
  }

  @Test
  void aRunThatEndsSoonAfterTheLossOfItsHoldIsNotOverlappedByItsOwnInstance() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      CompletableFuture<Bytes> key = new CompletableFuture<>();
      only.coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              run -> {
                stage.note(run);
                if (key.complete(run.hold().key())) {
                  only.sleepUninterruptibly(Duration.ofSeconds(8));
                  stage.runs.add("ended");
                }
              });
      stage.jumpTo("02 02:00");

      stage.world.await(stage.client.kv().delete(key.join()));
      stage.pass(15);

      assertThat(stage.runs).containsExactly("02 02:00 #1", "ended", "02 02:00 #2");
    });
  }

  @Test
  void theScheduleOfAClosingInstanceNoLongerApplies() {
    Stage.run(stage -> {
      stage.start("a", "01 12:00").coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.pass(1);
      Instance latest = stage.start("b", "01 12:00");
      latest.coordinator().schedule(JOB, Stage.cron("0 3 * * *"), stage::note);
      stage.pass(1);

      latest.coordinator().prepareToClose();
      stage.jumpTo("02 02:00");

      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED a");
    });
  }
}
