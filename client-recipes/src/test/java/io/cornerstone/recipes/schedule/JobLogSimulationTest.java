package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The log says why a job did not run. */
class JobLogSimulationTest {
  private final CapturedLog log = new CapturedLog();

  @AfterEach
  void restore() {
    log.close();
  }

  @Test
  void aRunThatOutlastsTheNextTimeIsLogged() {
    Stage.run(stage -> {
      log.clear();
      Instance only = stage.start("a", "01 12:00");
      only.coordinator()
          .schedule(
              JOB, Schedule.every(Duration.ofSeconds(2)), run -> only.sleep(Duration.ofHours(1)));
      stage.pass(9);

      assertThat(log.lines("still runs for")).singleElement().asString().contains("WARN", JOB);
    });
  }

  @Test
  void jobsThatWaitAMinuteForTheLimitAreLoggedOnce() {
    Stage.run(stage -> {
      log.clear();
      CoordinatorOptions one =
          CoordinatorOptions.DEFAULT.withInstanceName("a").withRunningJobsMax(1);
      Instance only = Instance.start(stage.world, stage.cluster, one);
      for (String name : List.of("first", "second")) {
        only.coordinator()
            .schedule(
                name,
                Schedule.every(Duration.ofSeconds(2)),
                run -> only.sleep(Duration.ofHours(1)));
      }
      stage.pass(55);
      assertThat(log.lines("withRunningJobsMax")).isEmpty();
      stage.pass(100);
      assertThat(log.lines("withRunningJobsMax"))
          .singleElement()
          .asString()
          .contains("WARN", "runs 1 jobs");
    });
  }

  @Test
  void aWrongClockAndAnotherScheduleAreLoggedOnce() {
    Stage.run(stage -> {
      log.clear();
      stage.start("wrong", "20 12:00").coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.pass(1);
      stage.start("a", "01 12:00").coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.pass(1);
      assertThat(log.lines("far ahead")).singleElement().asString().contains("WARN", JOB);

      stage.start("b", "01 12:00").coordinator().schedule(JOB, Stage.cron("@hourly"), stage::note);
      stage.pass(5);
      assertThat(log.lines("has the schedule @hourly (UTC) instead of 0 2 * * * (UTC)")).hasSize(2);
    });
  }

  @Test
  void anotherSpellingOfTheScheduleTakesTheJobFromNobody() {
    Stage.run(stage -> {
      log.clear();
      stage.start("a", "01 12:00").coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.pass(1);
      Schedule same = Schedule.cron("0 0 2 ? * MON-SUN", ZoneId.of("Etc/UTC"));
      stage.start("b", "01 12:00").coordinator().schedule(JOB, same, stage::note);
      for (int day = 2; day <= 3; day++) {
        stage.jumpTo("0" + day + " 02:00");
      }

      assertThat(log.lines("instead of")).isEmpty();
      assertThat(stage.runs).containsExactly("02 02:00 #1", "03 02:00 #1");
      assertThat(stage.job.status().orElseThrow().schedule()).isEqualTo("0 2 * * * (Z)");
    });
  }

  @Test
  void aPeriodicRunThatIsCutOffIsLogged() {
    for (int seconds : new int[] {2, 60}) {
      Stage.run(stage -> {
        log.clear();
        Instance only = stage.start("a", "01 12:00");
        only.coordinator()
            .runEvery(JOB, Duration.ofDays(1), hold -> only.sleep(Duration.ofSeconds(seconds)));
        stage.terminate(only);

        assertThat(log.lines("left to the next leader")).hasSize(seconds == 2 ? 0 : 1);
      });
    }
  }

  @Test
  void aPeriodicRunThatLosesItsSessionPointsToSchedule() {
    Stage.run(stage -> {
      log.clear();
      Instance only = stage.start("a", "01 12:00");
      only.coordinator().runEvery(JOB, Duration.ofDays(1), hold -> only.sleep(Duration.ofHours(1)));
      stage.pass(1);
      stage.world.isolate(only.process());
      stage.pass(12);

      assertThat(log.lines("use Coordinator.schedule")).hasSize(1);
    });
  }

  @Test
  void aJobOfTwoApplicationsIsLogged() {
    Stage.run(stage -> {
      log.clear();
      for (String name : List.of("shop", "bank")) {
        CoordinatorOptions options =
            CoordinatorOptions.DEFAULT.withInstanceName(name).withApplicationName(name);
        Instance.start(stage.world, stage.cluster, options)
            .coordinator()
            .schedule(JOB, NIGHTLY, stage::note);
      }
      stage.pass(1);

      assertThat(log.lines("both have the job invoices")).hasSize(2);
    });
  }
}
