package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Jobs with a start, and jobs whose zone has changed its rules. */
class JobYearsSimulationTest {
  private static final Duration DAY = Duration.ofDays(1);

  private static Schedule dailyFrom(String time) {
    return Schedule.every(DAY, Instant.parse("2030-01-" + time + ":00Z"));
  }

  @Test
  void theFirstRunIsAtTheStart() {
    Stage.run(stage -> {
      stage.start("a", "01 12:00").coordinator().schedule(JOB, dailyFrom("03T16:44"), stage::note);
      for (String time : List.of("02 16:44", "03 16:44", "04 16:44")) {
        stage.jumpTo(time);
      }
      assertThat(stage.runs).containsExactly("03 16:44 #1", "04 16:44 #1");
    });
  }

  @Test
  void aStartThatHasJustPassedRunsOnce() {
    Stage.run(stage -> {
      Instance first = stage.start("a", "01 12:00");
      stage.pass(1);
      first.coordinator().schedule(JOB, dailyFrom("01T12:00"), stage::note);
      stage.pass(5);
      stage.terminate(first);
      stage.start("b", "01 12:00").coordinator().schedule(JOB, dailyFrom("01T12:00"), stage::note);
      stage.jumpTo("02 12:00");
      assertThat(stage.runs).containsExactly("01 12:00 #1", "02 12:00 #1");
    });
  }

  @Test
  void aStartThatMovesWithEachDeploymentIsWarnedOf() {
    Stage.run(stage -> {
      try (CapturedLog log = new CapturedLog()) {
        Instance first = stage.start("a", "01 12:00");
        first.coordinator().schedule(JOB, dailyFrom("20T12:00"), stage::note);
        stage.terminate(first);
        stage
            .start("b", "02 12:00")
            .coordinator()
            .schedule(JOB, dailyFrom("21T12:00"), stage::note);
        stage.pass(5);
        assertThat(log.lines("may never run")).hasSize(1);
      }
    });
  }

  @Test
  void aTimeFromOtherRulesOfTheZoneRunsOnce() {
    Stage.run(stage -> {
      Schedule schedule = Schedule.cron("0 6 * * *", ZoneId.of("Atlantic/Reykjavik"));
      stage.start("a", "01 01:00").coordinator().schedule(JOB, schedule, stage::note);
      stage.pass(5);
      String key = "cornerstone/jobs/live/" + JOB + "!state";
      String state = stage.world.await(stage.client.kv().get(key)).kvs().get(0).value().utf8();
      stage.world.await(stage.client.kv().put(key, state.replace("T06:00", "T05:00")));
      for (String time : List.of("01 05:00", "01 06:00", "02 06:00")) {
        stage.jumpTo(time);
      }
      assertThat(stage.runs).containsExactly("01 05:00 #1", "02 06:00 #1");
    });
  }
}
