package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobStatus;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.simulation.SimulatedMember;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a run ends, and what follows. */
class JobRunsSimulationTest {
  private static final Duration LONG = Duration.ofHours(1);

  private static Instance startSlow(Stage stage, String name, String time, JobOptions options) {
    Instance instance = stage.start(name, time);
    instance
        .coordinator()
        .schedule(
            JOB,
            NIGHTLY,
            options,
            run -> {
              stage.note(run);
              instance.sleep(LONG);
            });
    return instance;
  }

  @Test
  void aDueTimeRunsOnOneInstance() {
    Stage.run(stage -> {
      for (String name : List.of("a", "b", "c")) {
        stage.start(name, "01 12:00").coordinator().schedule(JOB, NIGHTLY, stage::note);
      }
      stage.jumpTo("02 01:59");
      assertThat(stage.runs).as("a new job has no missed times").isEmpty();

      stage.jumpTo("02 02:00");
      stage.jumpTo("03 02:00");

      assertThat(stage.runs).containsExactly("02 02:00 #1", "03 02:00 #1");
      JobStatus status = stage.job.status().orElseThrow();
      assertThat(status.schedule()).isEqualTo("0 2 * * * (Z)");
      assertThat(status.nextRun()).contains(Instant.parse("2030-01-04T02:00:00Z"));
      assertThat(status.instances()).containsExactly("a", "b", "c");
      assertThat(status.runningOn()).isEmpty();
      assertThat(status.lastSuccess()).contains(stage.job.history().get(0).endedAt());
    });
  }

  @Test
  void aShutdownHandsTheRunToTheLatestInstanceAtOnce() {
    Stage.run(stage -> {
      Instance old = startSlow(stage, "a", "01 12:00", JobOptions.DEFAULT);
      stage.jumpTo("02 02:00");
      for (String name : List.of("b", "c", "d")) {
        stage.start(name, "02 02:00").coordinator().schedule(JOB, NIGHTLY, stage::note);
        stage.pass(1);
      }
      assertThat(stage.job.status().orElseThrow().runningOn()).contains("a");

      stage.terminate(old);
      stage.world.advance(Duration.ofMillis(500));

      assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #2");
      assertThat(stage.history()).containsExactly("02 02:00 CUT_OFF a", "02 02:00 SUCCEEDED d");
      assertThat(stage.job.history().get(1).detail()).startsWith("the instance was shut down");
    });
  }

  @Test
  void aRunThatEndsWithinTheGraceOfAShutdownSucceeds() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      only.coordinator().schedule(JOB, NIGHTLY, run -> only.sleep(Duration.ofSeconds(3)));
      stage.pass(1);
      stage.job.runNow();
      stage.terminate(only);

      assertThat(stage.history()).containsExactly("01 12:00 SUCCEEDED a");
      assertThat(stage.job.status().orElseThrow().instances()).isEmpty();
    });
  }

  @Test
  void aRunThatKillsItsInstanceIsRepeatedABoundedNumberOfTimes() {
    for (int repeats : new int[] {0, 2}) {
      Stage.run(stage -> {
        JobOptions options = JobOptions.DEFAULT.withRepeats(repeats);
        Instance running = startSlow(stage, "i0", "01 12:00", options);
        stage.jumpTo("02 02:00");
        for (int i = 1; i <= 3; i++) {
          running.process().kill();
          running = startSlow(stage, "i" + i, "02 02:01", options);
          stage.pass(13);
        }

        assertThat(stage.runs).hasSize(repeats + 1).endsWith("02 02:00 #" + (repeats + 1));
        assertThat(stage.history()).hasSize(repeats + 1).startsWith("02 02:00 CUT_OFF i0");
        assertThat(stage.job.status().orElseThrow().runningOn()).isEmpty();
        stage.jumpTo("03 02:00");
        assertThat(stage.runs).endsWith("03 02:00 #1");
      });
    }
  }

  @Test
  void aFailureIsRecordedAndRetriedOnlyOnRequest() {
    for (int retries : new int[] {0, 2}) {
      Stage.run(stage -> {
        stage
            .start("a", "01 12:00")
            .coordinator()
            .schedule(
                JOB,
                NIGHTLY,
                JobOptions.DEFAULT.withRetries(retries, Duration.ofMinutes(5)),
                run -> {
                  stage.note(run);
                  throw new IllegalStateException("no bank", new IOException("C:\\new"));
                });
        stage.jumpTo("02 02:00");
        stage.jumpTo("02 02:04");
        assertThat(stage.runs).hasSize(1);
        List.of("02 02:06", "02 02:12", "02 02:30").forEach(stage::jumpTo);

        assertThat(stage.runs).hasSize(retries + 1).endsWith("02 02:00 #" + (retries + 1));
        assertThat(stage.history()).hasSize(retries + 1).containsOnly("02 02:00 FAILED a");
        assertThat(stage.job.history().get(0).detail()).contains("no bank\ncaused by", "C:\\new");
        assertThat(stage.job.status().orElseThrow().lastSuccess()).isEmpty();
      });
    }
  }

  @Test
  void aTimeoutInterruptsTheRun() {
    Stage.run(stage -> {
      JobOptions options =
          JobOptions.DEFAULT.withTimeout(Duration.ofSeconds(1)).withRetries(1, Duration.ZERO);
      startSlow(stage, "a", "01 12:00", options);
      stage.jumpTo("02 02:00");

      assertThat(stage.history()).containsExactly("02 02:00 TIMED_OUT a", "02 02:00 TIMED_OUT a");
      assertThat(stage.job.status().orElseThrow().runningOn()).isEmpty();
    });
  }

  @Test
  void aRunThatIsGivenUpLosesTheJobAndCannotWrite() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      List<Throwable> refusals = new ArrayList<>();
      only.coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              JobOptions.DEFAULT
                  .withTimeout(Duration.ofSeconds(1))
                  .withGiveUpAfter(Duration.ofSeconds(5))
                  .withRetries(1, Duration.ZERO),
              run -> {
                if (run.attempt() == 1) {
                  only.sleepUninterruptibly(Duration.ofSeconds(30));
                  refusals.add(catchThrowable(() -> run.write(Op.put("sum", "stale"))));
                  refusals.add(catchThrowable(() -> run.complete(Op.put("sum", "stale"))));
                }
              });
      stage.jumpTo("02 02:00");
      stage.pass(30);

      assertThat(stage.history()).containsExactly("02 02:00 TIMED_OUT a", "02 02:00 SUCCEEDED a");
      assertThat(refusals).hasSize(2).hasOnlyElementsOfType(HoldLostException.class);
      assertThat(stage.world.await(stage.client.kv().get("sum")).kvs()).isEmpty();
    });
  }

  @Test
  void aCompletedRunIsNotRepeatedAndKeepsTheJobUntilItReturns() {
    Stage.run(stage -> {
      Instance first = stage.start("a", "01 12:00");
      first
          .coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              run -> {
                run.complete(Op.put("sum", "42"));
                assertThatThrownBy(run::complete).isInstanceOf(IllegalStateException.class);
                stage.note(run);
                first.sleep(LONG);
              });
      stage.jumpTo("02 02:00");
      stage.start("b", "02 02:01").coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.job.runNow();
      stage.pass(5);
      assertThat(stage.runs).containsExactly("02 02:00 #1");

      first.process().kill();
      stage.pass(15);

      assertThat(stage.job.history()).extracting(JobRecord::isManual).containsExactly(true, false);
      assertThat(stage.history()).startsWith("02 02:00 SUCCEEDED a");
      assertThat(stage.world.await(stage.client.kv().get("sum")).kvs().get(0).version())
          .isEqualTo(1);
    });
  }

  @Test
  void workThatEndsDuringALongOutageIsRecordedAfterwards() {
    Stage.run(stage -> {
      SimulatedMember member = stage.cluster.members().get(0);
      Instance only = stage.start("a", "01 12:00");
      only.coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              run -> {
                stage.note(run);
                stage.world.cut(only.process(), member);
              });
      stage.jumpTo("02 02:00");
      stage.pass(30);
      stage.world.heal();
      stage.pass(30);

      assertThat(stage.runs).containsExactly("02 02:00 #1");
      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED a");
    });
  }

  @Test
  void aRunThatThrowsDuringAShutdownIsRepeated() {
    for (boolean closesJobOnly : List.of(false, true)) {
      Stage.run(stage -> {
        Instance old = stage.start("a", "01 12:00");
        CoordinatedJob job =
            old.coordinator()
                .schedule(
                    JOB,
                    NIGHTLY,
                    run -> {
                      old.sleep(Duration.ofSeconds(3));
                      throw new IOException("the pool is closed");
                    });
        job.runNow();
        stage.pass(1);
        if (closesJobOnly) {
          job.close();
        }
        stage.terminate(old);
        stage.start("b", "01 12:01").coordinator().schedule(JOB, NIGHTLY, stage::note);
        stage.pass(1);

        assertThat(stage.history()).containsExactly("01 12:00 CUT_OFF a", "01 12:00 SUCCEEDED b");
        assertThat(stage.job.history().get(1).detail()).contains("the pool is closed");
      });
    }
  }

  @Test
  void runsThatHangTakeFewThreadsAndLeaveTheJobToOthers() {
    Stage.run(stage -> {
      Schedule often = Schedule.every(Duration.ofSeconds(2));
      Instance hanging = stage.start("a", "01 12:00");
      hanging
          .coordinator()
          .schedule(
              JOB,
              often,
              JobOptions.DEFAULT
                  .withTimeout(Duration.ofSeconds(1))
                  .withGiveUpAfter(Duration.ofSeconds(5)),
              run -> {
                stage.note(run);
                hanging.sleepUninterruptibly(LONG);
              });
      stage.pass(40);
      assertThat(stage.runs).hasSize(2);

      stage.start("b", "01 12:01").coordinator().schedule(JOB, often, run -> {});
      stage.pass(3);
      assertThat(stage.history()).endsWith("01 12:01 SUCCEEDED b");
    });
  }

  @Test
  void theWorkCannotReleaseItsHold() {
    Stage.run(stage -> {
      stage
          .start("a", "01 12:00")
          .coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              run -> {
                run.hold().close();
                run.hold().release();
                run.write(Op.put("sum", "42"));
              });
      stage.jumpTo("02 02:00");

      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED a");
    });
  }

  @Test
  void closingAJobInterruptsItsRun() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00");
      CoordinatedJob job = only.coordinator().schedule(JOB, NIGHTLY, run -> only.sleep(LONG));
      job.runNow();
      stage.pass(1);
      job.close();

      assertThat(stage.history()).containsExactly("01 12:00 CUT_OFF a");
    });
  }
}
