package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.google.common.base.Preconditions;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TappedClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** What users and operators do with a job. */
class JobControlSimulationTest {
  @Test
  void aJobCanBeRunRightAfterItWasScheduled() {
    Stage.run(stage -> {
      stage.start("a", "01 12:00").coordinator().schedule(JOB, NIGHTLY, stage::note).runNow();
      stage.jumpTo("02 02:00");

      assertThat(stage.runs).containsExactly("01 12:00 #1", "02 02:00 #1");
      assertThat(stage.job.history()).extracting(JobRecord::isManual).containsExactly(false, true);
    });
  }

  @Test
  void aPauseOutlastsInstancesAndItsTimesCountAsMissed() {
    for (int catchUp : new int[] {0, 1}) {
      Stage.run(stage -> {
        JobOptions options = JobOptions.DEFAULT.withCatchUp(catchUp);
        Instance first = stage.start("a", "01 12:00");
        first.coordinator().schedule(JOB, NIGHTLY, options, stage::note).pause();
        stage.terminate(first);
        CoordinatedJob job =
            stage.start("b", "01 13:00").coordinator().schedule(JOB, NIGHTLY, options, stage::note);
        stage.jumpTo("03 09:00");
        assertThat(job.status().orElseThrow().isPaused()).isTrue();
        job.runNow();
        stage.pass(1);
        assertThat(stage.runs).containsExactly("03 09:00 #1");

        job.resume();
        stage.pass(1);

        assertThat(stage.history())
            .hasSize(2 + catchUp)
            .startsWith("03 09:00 SUCCEEDED b", "02 02:00 MISSED b");
        assertThat(job.history().get(catchUp).detail()).endsWith("the job was paused");
      });
    }
  }

  @Test
  void runNowStartsARetryThatWaits() {
    Stage.run(stage -> {
      stage
          .start("a", "01 12:00")
          .coordinator()
          .schedule(
              JOB,
              NIGHTLY,
              JobOptions.DEFAULT.withRetries(5, Duration.ofHours(1)),
              run -> {
                stage.note(run);
                throw new IOException("no bank");
              });
      stage.jumpTo("02 02:00");
      stage.job.runNow();
      stage.pass(5);

      assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #2");
    });
  }

  @Test
  void theHistoryIsBounded() {
    Stage.run(stage -> {
      stage
          .start("a", "01 12:00")
          .coordinator()
          .schedule(JOB, Schedule.every(Duration.ofMillis(500)), stage::note);
      stage.pass(15);

      List<JobRecord> history = stage.job.history();
      assertThat(history).hasSize(20);
      assertThat(Duration.between(history.get(19).scheduledAt(), history.get(0).scheduledAt()))
          .isEqualTo(Duration.ofMillis(19 * 500));
    });
  }

  @Test
  void aJobThatWasRemovedFromTheCodeCanBeDeleted() {
    Stage.run(stage -> {
      Coordinator coordinator = stage.start("a", "01 12:00").coordinator();
      CoordinatedJob job = coordinator.schedule(JOB, NIGHTLY, stage::note);
      stage.jumpTo("02 02:00");
      job.pause();
      assertThatIllegalStateException().isThrownBy(job::delete).withMessageContaining("close it");

      job.close();
      assertThat(job.status().orElseThrow().instances()).isEmpty();
      job.delete();

      assertThat(stage.world.await(stage.client.kv().get(KeyRange.all())).kvs()).isEmpty();
      assertThat(job.status()).isEmpty();
      assertThatIllegalStateException().isThrownBy(job::runNow).withMessageContaining(JOB);
    });
  }

  @Test
  void aNameIsScheduledOnceInACoordinator() {
    Stage.run(stage -> {
      Coordinator coordinator = stage.start("a", "01 12:00").coordinator();
      CoordinatedJob first = coordinator.schedule(JOB, NIGHTLY, run -> {});
      assertThatIllegalStateException()
          .isThrownBy(() -> coordinator.schedule(JOB, NIGHTLY, run -> {}))
          .withMessageContaining("scheduled twice");
      assertThatIllegalStateException()
          .isThrownBy(() -> coordinator.runEvery(JOB, Duration.ofDays(1), hold -> {}))
          .withMessageContaining("a scheduled job");

      first.close();
      coordinator.schedule(
          JOB,
          NIGHTLY,
          run -> coordinator.lock(JOB).run(Duration.ofSeconds(1), hold -> stage.note(run)));
      first.close();
      stage.jumpTo("02 02:00");

      assertThat(stage.runs).containsExactly("02 02:00 #1");
    });
  }

  @Test
  void aJobCanCloseItself() {
    Stage.run(stage -> {
      AtomicReference<CoordinatedJob> job = new AtomicReference<>(stage.job);
      job.set(
          stage
              .start("a", "01 12:00")
              .coordinator()
              .schedule(JOB, NIGHTLY, run -> job.getAndSet(stage.job).close()));
      stage.jumpTo("02 02:00");
      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED a");
      stage.jumpTo("03 02:00");
      assertThat(stage.history()).hasSize(1);
    });
  }

  @Test
  void keysThatAreDeletedByHandComeBack() {
    Stage.run(stage -> {
      stage.start("a", "01 12:00").coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.jumpTo("02 02:00");
      stage.world.await(stage.client.kv().delete(KeyRange.all()));
      stage.jumpTo("03 02:00");

      assertThat(stage.runs).containsExactly("02 02:00 #1", "03 02:00 #1");
    });
  }

  @Test
  void aCallRightAfterTheDeletionOfAllKeysSaysThatTheJobComesBack() {
    Stage.run(stage -> {
      TappedClient tap = new TappedClient(stage.start("a", "01 12:00").coordinator().client());
      CoordinatedJob job = Coordinator.of(tap.client()).schedule(JOB, NIGHTLY, stage::note);
      for (ThrowingCallable call :
          List.<ThrowingCallable>of(job::runNow, job::pause, job::resume)) {
        stage.pass(5);
        tap.calls.clear();
        var registration = tap.holdNext("commit");
        stage.world.await(stage.client.kv().delete(KeyRange.all()));
        stage.world.await("the new registration", () -> tap.calls.contains("commit"));
        assertThatIllegalStateException()
            .isThrownBy(call)
            .withMessageContainingAll(JOB, "this instance is registering the job again");
        registration.complete(null);
      }
      stage.pass(5);
      job.runNow();
      stage.pass(5);
      assertThat(stage.runs).hasSize(1);

      job.close();
      stage.world.await(stage.client.kv().delete(KeyRange.all()));
      assertThatIllegalStateException()
          .isThrownBy(job::runNow)
          .withMessageStartingWith("no instance has scheduled");
    });
  }

  @Test
  void aStateOfALaterVersionIsLeftAlone() {
    Stage.run(stage -> {
      String key = "cornerstone/jobs/live/invoices!state";
      stage.world.await(stage.client.kv().put(key, "version=2\n\n"));
      stage.start("a", "01 12:00").coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.jumpTo("02 02:00");

      assertThat(stage.runs).isEmpty();
      assertThat(stage.job.status().orElseThrow().schedule()).contains("later version");
      assertThat(stage.world.await(stage.client.kv().get(key)).kvs().get(0).version()).isEqualTo(1);
    });
  }

  @Test
  void eachInstanceReportsTheAgeOfTheLastSuccess() {
    Stage.run(stage -> {
      Map<String, Long> hours = new HashMap<>();
      for (String name : List.of("a", "b")) {
        Coordinator coordinator = stage.start(name, "01 12:00").coordinator();
        var _ =
            coordinator
                .client()
                .observe(
                    new RecipeObserver() {
                      @Override
                      public void jobMeasured(String job, Duration sinceSuccess) {
                        hours.put(name + " " + job, sinceSuccess.toHours());
                      }
                    });
        coordinator.schedule(JOB, NIGHTLY, stage::note);
      }
      stage.jumpTo("01 15:30");
      stage.pass(10);
      assertThat(hours).isEqualTo(Map.of("a invoices", 3L, "b invoices", 3L));

      stage.jumpTo("02 02:00");
      stage.jumpTo("02 07:30");
      stage.pass(10);
      assertThat(hours).isEqualTo(Map.of("a invoices", 5L, "b invoices", 5L));
    });
  }

  @Test
  void theFirstRunOfANewScheduleIsOverdueOnlyFromItsOwnTime() {
    Stage.run(stage -> {
      var old = stage.start("a", "01 01:00");
      old.coordinator().schedule(JOB, Stage.cron("0 2 1,15 * *"), stage::note);
      stage.jumpTo("01 02:00");
      stage.terminate(old);
      AtomicLong minutes = new AtomicLong(-1);
      var next = stage.start("b", "09 12:00");
      Coordinator coordinator = next.coordinator();
      RecipeObserver observer =
          new RecipeObserver() {
            @Override
            public void jobDelayMeasured(String job, Duration overdue) {
              minutes.set(overdue.toMinutes());
            }
          };
      var _ = coordinator.client().observe(observer);
      coordinator.schedule(JOB, NIGHTLY, run -> next.sleep(Duration.ofMinutes(2)));
      stage.pass(20);
      assertThat(minutes).hasValue(0);

      stage.jumpTo("10 02:00");
      stage.jumpTo("10 02:10");
      stage.pass(20);

      assertThat(minutes).hasValue(10);
    });
  }

  @Test
  void aJobIsOverdueFromTheFirstDueTimeWithoutASuccess() {
    Stage.run(stage -> {
      AtomicLong hours = new AtomicLong(-1);
      AtomicBoolean fails = new AtomicBoolean();
      Coordinator coordinator = stage.start("a", "01 12:00").coordinator();
      RecipeObserver observer =
          new RecipeObserver() {
            @Override
            public void jobDelayMeasured(String job, Duration overdue) {
              hours.set(overdue.toHours());
            }
          };
      var _ = coordinator.client().observe(observer);
      coordinator.schedule(
          JOB, Stage.cron("0 2 5,12,19,26 * *"), run -> Preconditions.checkState(!fails.get()));
      List<Long> seen = new ArrayList<>();
      for (String day : List.of("04", "05", "11", "12", "19", "26")) {
        fails.set(day.equals("12") || day.equals("19"));
        stage.jumpTo(day + " 02:00");
        stage.jumpTo(day + " 05:30");
        stage.pass(10);
        seen.add(hours.get());
      }

      assertThat(seen).containsExactly(0L, 0L, 0L, 3L, 7 * 24 + 3L, 0L);
    });
  }
}
