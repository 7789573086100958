package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.Schedule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a clock that is far off has written does no lasting harm. */
class WrongClocksSimulationTest {
  private static final String FUTURE = "2040-06-20T12:00:00Z";

  @Test
  void aSlowClockCancelsNoRetry() {
    Stage.run(stage -> {
      Instance right = stage.start("right", "01 12:00");
      Instance slow = stage.start("slow", "01 12:00").setClock("1980-06-20T12:00:00Z");
      for (Instance instance : List.of(right, slow)) {
        instance
            .coordinator()
            .schedule(
                JOB,
                NIGHTLY,
                JobOptions.DEFAULT.withRetries(1, Duration.ofSeconds(1)),
                run -> {
                  stage.note(run);
                  throw new IOException("no bank");
                });
        stage.pass(1);
      }
      right.setClock("2030-01-02T02:00:00Z");
      stage.pass(8);

      assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #2");
    });
  }

  /** A second claim of the slow instance drops the position that its first one has replaced. */
  @Test
  void oneClaimWithASlowClockMakesNoOtherInstanceRunATimeAgain() {
    Stage.run(stage -> {
      Schedule hourly = Stage.cron("@hourly");
      Instance right = stage.start("right", "01 09:59");
      right.coordinator().schedule(JOB, hourly, stage::note);
      stage.jumpTo("01 10:00");
      stage.terminate(right);
      Instance slow = stage.start("slow", "01 08:59");
      slow.coordinator().schedule(JOB, hourly, stage::note);
      stage.pass(65); // A jump would put the session at risk, and the claim might be repeated.
      stage.terminate(slow);
      stage.start("later", "01 10:05").coordinator().schedule(JOB, hourly, stage::note);
      stage.jumpTo("01 11:00");

      assertThat(stage.runs).containsExactly("01 10:00 #1", "01 09:00 #1", "01 11:00 #1");
    });
  }

  @Test
  void aTimeThatIsMissedAfterAFutureClockIsCaughtUp() {
    Stage.run(stage -> {
      Instance wrong = stage.start("wrong", "01 12:00");
      wrong.coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.pass(1);
      wrong.setClock(FUTURE);
      stage.pass(2);
      stage.terminate(wrong);
      stage.start("right", "02 02:01").coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.pass(2);

      assertThat(stage.runs).containsExactly("20 02:00 #1", "02 02:00 #1");
    });
  }

  @Test
  void aJobWithoutCatchUpRunsWhenItsClockIsRightAgain() {
    Stage.run(stage -> {
      stage
          .start("a", "01 12:00")
          .setClock(FUTURE)
          .coordinator()
          .schedule(JOB, NIGHTLY, JobOptions.DEFAULT.withCatchUp(0), run -> {})
          .runNow();
      stage.jumpTo("01 13:00");
      stage.jumpTo("02 02:00");

      assertThat(stage.history()).endsWith("02 02:00 SUCCEEDED a");
    });
  }

  @Test
  void aSuccessInTheFutureDoesNotSilenceTheMetric() {
    Stage.run(stage -> {
      Instance only = stage.start("a", "01 12:00").setClock(FUTURE);
      List<Long> hours = new ArrayList<>();
      var _ =
          only.coordinator()
              .client()
              .observe(
                  new RecipeObserver() {
                    @Override
                    public void jobMeasured(String name, Duration sinceSuccess) {
                      hours.add(sinceSuccess.toHours());
                    }
                  });
      only.coordinator().schedule(JOB, NIGHTLY, run -> {}).runNow();
      stage.jumpTo("01 13:00");
      stage.pass(10);
      stage.jumpTo("01 18:30");
      stage.pass(10);

      assertThat(hours).endsWith(5L);
    });
  }

  @Test
  void aTimeThatRanDaysTooEarlyRunsAgainWhenItComes() {
    Stage.run(stage -> {
      stage.start("a", "01 12:00").coordinator().schedule(JOB, NIGHTLY, stage::note);
      List.of("04 12:00", "01 13:00", "02 02:00", "03 02:00", "04 02:00").forEach(stage::jumpTo);

      assertThat(stage.runs)
          .containsExactly("04 02:00 #1", "02 02:00 #1", "03 02:00 #1", "04 02:00 #1");
    });
  }
}
