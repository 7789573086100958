package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static io.cornerstone.recipes.schedule.Stage.cron;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which times run after an outage, with a new schedule, and with a wrong clock. */
class DueTimesSimulationTest {
  private static Instance start(Stage stage, String name, String time, Schedule schedule) {
    Instance instance = stage.start(name, time);
    instance.coordinator().schedule(JOB, schedule, stage::note);
    stage.pass(1);
    return instance;
  }

  @ParameterizedTest
  @CsvSource({
    "0, 02 MISSED 07 SUCCEEDED",
    "1, 02 MISSED 06 SUCCEEDED 07 SUCCEEDED",
    "3, 02 MISSED 04 SUCCEEDED 05 SUCCEEDED 06 SUCCEEDED 07 SUCCEEDED",
    "5, 02 SUCCEEDED 03 SUCCEEDED 04 SUCCEEDED 05 SUCCEEDED 06 SUCCEEDED 07 SUCCEEDED"
  })
  void theLatestMissedTimesRun(int catchUp, String history) {
    Stage.run(stage -> {
      stage.terminate(start(stage, "a", "01 12:00", NIGHTLY));
      stage
          .start("b", "06 02:01")
          .coordinator()
          .schedule(JOB, NIGHTLY, JobOptions.DEFAULT.withCatchUp(catchUp), stage::note);
      stage.jumpTo("07 02:00");

      assertThat(String.join(" ", stage.history()).replaceAll(" 02:00| b", "")).isEqualTo(history);
      assertThat(stage.job.history())
          .filteredOn(line -> line.attempt() == 0)
          .allMatch(line -> line.detail().endsWith("no instance was up and connected"));
    });
  }

  @ParameterizedTest
  @CsvSource({
    // Old, new, the time of the deployment on the 3rd, and the runs on that day and the next.
    "0 2 * * *, 0 3 * * *, 01:30, 03 03:00 04 03:00",
    "0 2 * * *, 0 3 * * *, 02:30, 03 02:00 04 03:00",
    "0 2 * * *, 0 3 * * *, 15:00, 03 02:00 04 03:00",
    "0 3 * * *, 0 2 * * *, 01:30, 03 02:00 04 02:00",
    "0 3 * * *, 0 2 * * *, 02:30, 03 03:00 04 02:00",
    "0 3 * * *, 0 2 * * *, 15:00, 03 03:00 04 02:00",
    "0 2 * * *, '0 2,3 * * *', 02:30, 03 02:00 03 03:00 04 02:00 04 03:00",
    "0 2 * * *, '0 2,3 * * *', 15:00, 03 02:00 04 02:00 04 03:00",
    "0 2 * * *, 0 0 2 * * ?, 02:30, 03 02:00 04 02:00"
  })
  void aJobThatMovesRunsOnceEachNight(String before, String after, String time, String runs) {
    Stage.run(stage -> {
      start(stage, "old", "02 01:00", cron(before)); // It stays, as next to a canary.
      stage.jumpTo("02 03:00");
      stage.runs.clear();
      for (String day : List.of("03 ", "04 ")) {
        for (String hour : List.of("01:30", "02:00", "02:30", "03:00", "15:00")) {
          stage.jumpTo(day + hour);
          if (day.equals("03 ") && hour.equals(time)) {
            start(stage, "new", day + hour, cron(after));
          }
        }
      }

      assertThat(String.join(" ", stage.runs).replace(" #1", "")).isEqualTo(runs);
    });
  }

  @Test
  void theOldScheduleReturnsWhenTheNewInstancesGo() {
    Stage.run(stage -> {
      start(stage, "old", "01 12:00", NIGHTLY);
      start(stage, "canary", "01 12:00", cron("0 0 1 6 *")).process().kill();
      assertThat(stage.job.status().orElseThrow().schedule()).startsWith("0 0 1 6 *");
      stage.pass(12);
      stage.jumpTo("02 02:00");

      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED old");
    });
  }

  @Test
  void anOverdueTimeOfTheOldScheduleStillRuns() {
    Stage.run(stage -> {
      stage.terminate(start(stage, "old", "01 12:00", NIGHTLY));
      start(stage, "new", "02 09:00", cron("0 0 1 6 *"));
      stage.pass(1);

      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED new");
    });
  }

  @Test
  void aSkewedClockMovesAStartAndDoesNotDoubleIt() {
    Stage.run(stage -> {
      Instance fast = start(stage, "fast", "02 01:50", NIGHTLY);
      start(stage, "slow", "02 01:50", NIGHTLY);
      fast.setClock("2030-01-02T02:00:00Z");
      stage.pass(5);
      stage.terminate(fast);
      stage.jumpTo("02 02:00");

      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED fast");
    });
  }

  @ParameterizedTest
  @CsvSource({"2040-06-20T12:00:00Z, 1", "1980-06-20T12:00:00Z, 0"})
  void aClockThatIsWrongByYearsNeitherStopsNorFloodsTheJob(String wrongTime, int wrongRuns) {
    Stage.run(stage -> {
      Instance right = start(stage, "right", "01 12:00", NIGHTLY);
      start(stage, "wrong", "01 12:00", NIGHTLY).setClock(wrongTime);
      stage.pass(5);
      for (String day : List.of("02", "03")) {
        right.setClock("2030-01-" + day + "T02:00:00Z");
        stage.pass(10);
      }

      assertThat(stage.runs).hasSize(wrongRuns + 2).endsWith("02 02:00 #1", "03 02:00 #1");
    });
  }

  @Test
  void aJobGoesOnWhenTheOnlyClockReturnsFromTheFuture() {
    Stage.run(stage -> {
      start(stage, "a", "01 12:00", NIGHTLY).setClock("2040-06-20T12:00:00Z");
      stage.jumpTo("01 13:00");
      stage.jumpTo("02 02:00");

      assertThat(stage.runs).containsExactly("20 02:00 #1", "02 02:00 #1");
    });
  }

  @Test
  void aJobThatAFutureClockHasCreatedRunsOnOtherInstances() {
    Stage.run(stage -> {
      Instance wrong = stage.start("wrong", "01 12:00").setClock("2040-06-20T12:00:00Z");
      wrong.coordinator().schedule(JOB, NIGHTLY, stage::note);
      stage.terminate(wrong);
      start(stage, "right", "01 12:00", NIGHTLY);
      stage.jumpTo("02 02:00");

      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED right");
    });
  }

  @Test
  void aTimeWhoseCompletionARestoreHasLostRunsAgain() {
    Stage.run(stage -> {
      start(stage, "a", "01 12:00", NIGHTLY);
      SimulatedBackup backup = stage.cluster.backup();
      stage.jumpTo("02 02:00");
      stage.cluster.restore(backup);
      stage.world.advance(Duration.ofSeconds(30));

      assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #1");
      assertThat(stage.history()).containsExactly("02 02:00 SUCCEEDED a");
    });
  }

  @Test
  void aJobThatMovesBeforeItsFirstRunKeepsThatNight() {
    Stage.run(stage -> {
      stage.terminate(start(stage, "old", "01 12:00", cron("0 3 * * *")));
      start(stage, "new", "02 02:30", NIGHTLY);
      assertThat(stage.runs).isEmpty();
      stage.jumpTo("02 03:00");

      assertThat(stage.runs).containsExactly("02 03:00 #1");
    });
  }

  @Test
  void anOldInstanceStaysOldWithANewSession() {
    Stage.run(stage -> {
      Instance old = start(stage, "old", "01 12:00", NIGHTLY);
      start(stage, "new", "01 12:00", cron("0 5 * * *"));
      old.process().pause(Duration.ofSeconds(12));
      stage.pass(16);

      assertThat(stage.job.status().orElseThrow().instances()).containsExactly("new", "old");
      assertThat(stage.job.status().orElseThrow().schedule()).startsWith("0 5");
    });
  }
}
