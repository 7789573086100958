package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.HOURLY;
import static io.cornerstone.recipes.timers.Stage.KEYS;
import static io.cornerstone.recipes.timers.Stage.NOON;
import static io.cornerstone.recipes.timers.Stage.at;
import static io.cornerstone.recipes.timers.Stage.cron;
import static io.cornerstone.recipes.timers.Stage.time;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.schedule.Instance;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to a timer sooner or later: wrong clocks, new zone rules, old dead letters. */
class TimerYearsSimulationTest {
  private static final Duration MONTH = Duration.ofDays(30);
  private static final Schedule MINUTELY = cron("* * * * *");

  private final CapturedLog log = new CapturedLog();

  @AfterEach
  void restore() {
    log.close();
  }

  /** Lets an instance run a timer of each minute with a clock that is ahead. */
  private static Instance runAhead(Stage stage, Duration jump) throws InterruptedException {
    Instance wrong = stage.handle("wrong");
    stage.timers.set("sync", MINUTELY, "x");
    stage.pass(5);
    wrong.process().jumpClock(jump);
    stage.pass(30);
    assertThat(stage.status("sync").nextRun().orElseThrow()).isAfter(NOON.plus(jump));
    return wrong;
  }

  private void checkRunsEachMinute(Stage stage) throws InterruptedException {
    stage.pass(30);
    stage.runs.clear();
    stage.pass(180);
    assertThat(stage.runs).as("until %s", JobClock.now(stage.client)).hasSize(3);
    assertThat(log.lines("far ahead")).anyMatch(line -> line.contains("WARN"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT1H", "P30D"})
  void recurringTimersGoOnWhenTheClockIsCorrected(Duration jump) {
    Stage.run(stage -> {
      runAhead(stage, jump).process().jumpClock(jump.negated());
      checkRunsEachMinute(stage);
      assertThat(stage.world.await(stage.client.kv().get(KEYS.clocks())).kvs())
          .anyMatch(mark -> mark.value().utf8().contains("time=2030-01-01T12:0"))
          .hasSize(2);
    });
  }

  @Test
  void anInstanceThatNeverSawTheJumpTakesTheTimersBack() {
    Stage.run(stage -> {
      runAhead(stage, MONTH).process().kill();
      Instant start = NOON.plus(MONTH.multipliedBy(3));
      stage.timers.set("contract", Schedule.every(Duration.ofMinutes(1), start), "x");
      stage.timers.set("reminder", Schedule.at(start), "x");
      stage.handle("right");
      checkRunsEachMinute(stage);
      assertThat(stage.status("contract").nextRun()).contains(start);
      assertThat(stage.status("reminder").nextRun()).contains(start);
    });
  }

  /** No run of such an instance is late by its own clock. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aClockThatIsAheadFromTheStartStopsNoTimer(boolean isCorrected) {
    Stage.run(stage -> {
      Instance wrong = stage.handle("wrong");
      wrong.process().jumpClock(Duration.ofHours(1));
      Stage.timersOf(wrong).set("sync", MINUTELY, "x");
      stage.pass(70); // The clocks drift, so the check must not end near a full minute.
      if (isCorrected) {
        wrong.process().jumpClock(Duration.ofHours(-1));
      } else {
        wrong.process().kill();
        stage.handle("right");
      }
      checkRunsEachMinute(stage);
    });
  }

  @Test
  void aTimerThatRunsOnceLeavesNoMark() {
    Stage.run(stage -> {
      stage.timers.set("order", at("09:00"), "x");
      stage.handle("a");
      assertThat(stage.runs).hasSize(1);
      assertThat(stage.world.await(stage.client.kv().get(KEYS.clocks())).kvs()).isEmpty();
    });
  }

  @Test
  void twoClocksDoNotUndoEachOther() {
    Stage.run(stage -> {
      runAhead(stage, MONTH);
      stage.handle("right");
      checkRunsEachMinute(stage);
    });
  }

  /** Between two of the other instances, the slow ones are alone. */
  @ParameterizedTest
  @CsvSource({"0 13 1 * *, 1", "0 * * * *, 1", "0 * * * *, 3"})
  void aSlowClockRepeatsNoTimeWhenOthersStop(String expression, int slowInstances) {
    Stage.run(stage -> {
      Instance right = stage.handle("right");
      stage.timers.set("bill", cron(expression), "x");
      stage.jumpTo("13:00");
      stage.jumpTo("13:05");
      stage.timers.set("newcomer", cron(expression), "x");
      Instant next = stage.status("bill").nextRun().orElseThrow();
      for (int i = 0; i < slowInstances; i++) {
        stage.handle("slow-" + i).process().jumpClock(Duration.ofHours(-2));
      }
      for (int i = 0; i < 4; i++) {
        stage.world.await(right.terminate());
        stage.pass(15);
        right = stage.handle("right-" + i);
        stage.pass(15);
      }
      assertThat(stage.runs).containsExactly("bill x 13:00 #1");
      stage.jumpTo(next);
      assertThat(stage.runs).hasSize(3);
    });
  }

  @Test
  void aSlowClockThatSetsATimerAgainRepeatsNoTime() {
    Stage.run(stage -> {
      stage.handle("right");
      stage.timers.set("bill", HOURLY, "x");
      Instance slow = stage.start("slow");
      slow.process().jumpClock(Duration.ofHours(-5));
      Stage.timersOf(slow).set("bill", HOURLY, "x");
      stage.pass(5);
      assertThat(stage.runs).isEmpty();
      assertThat(stage.status("bill").nextRun()).contains(time("13:00"));
    });
  }

  @Test
  void aCorrectedClockSkipsNoTimeWhenItReachesItsWrongOne() {
    Stage.run(stage -> {
      stage.handle("a");
      stage.timers.set("bill", HOURLY, "x");
      stage.jumpTo("15:30");
      stage.jumpTo("12:30");
      stage.pass(15);
      stage.runs.clear();
      List.of("13:00", "14:00", "15:00", "16:00").forEach(stage::jumpTo);
      assertThat(stage.runs).hasSize(4).doesNotHaveDuplicates();
    });
  }

  @Test
  void aLateRunIsNotSkippedLongAfterACorrection() {
    Stage.run(stage -> {
      Instance wrong = stage.start("wrong");
      wrong.process().jumpClock(Duration.ofMinutes(150));
      Stage.timersOf(wrong).set("bill", HOURLY, "x");
      stage.timers.set("bill", HOURLY, "x");
      Instance right = stage.handle("right");
      stage.jumpTo("13:00");
      stage.world.await(right.terminate());
      stage.jumpTo("14:20");
      stage.handle("late");
      assertThat(stage.runs).containsExactly("bill x 13:00 #1", "bill x 14:00 #1");
    });
  }

  @Test
  void aBackOffByTheWrongClockEnds() {
    Stage.run(stage -> {
      Instance wrong =
          stage.handle(
              "wrong",
              timer -> {
                throw new IOException("no route");
              });
      stage.timers.set("order", at("12:01"), "x");
      wrong.process().jumpClock(MONTH);
      stage.world.await("a run", () -> !stage.runs.isEmpty());
      stage.world.advance(Duration.ofMillis(200));
      wrong.process().kill();
      assertThat(stage.status("order").lastFailure()).isPresent();
      stage.handle("right");
      stage.pass(90);
      assertThat(stage.timers.get("order")).isEmpty();
    });
  }

  /** A release without marks of clocks, or a wrong clock that only sets timers, leaves this. */
  @ParameterizedTest
  @CsvSource({"Z, PT1H", "Europe/Berlin, P30D"})
  void settingATimerAgainTakesItBack(ZoneId zone, Duration jump) {
    Schedule minutely = Schedule.cron("* * * * *", zone);
    Stage.run(stage -> {
      Instance wrong = stage.start("wrong");
      wrong.process().jumpClock(jump);
      Stage.timersOf(wrong).set("sync", minutely, "x");
      stage.handle("right");
      stage.timers.set("sync", minutely, "x");
      checkRunsEachMinute(stage);
    });
  }

  @Test
  void aMarkOfVersion1IsReadAndAnOutageChangesNoTimer() {
    Stage.run(stage -> {
      stage.timers.set("sync", HOURLY, "x");
      stage.jumpTo("15:30");
      Instance late = stage.handle("late");
      List<KeyValue> marks = stage.world.await(stage.client.kv().get(KEYS.clocks())).kvs();
      assertThat(marks).hasSize(2);
      assertThat(marks.get(0).value().utf8()).matches("version=1\ntime=2030-01-01T15:30:\\S+\n\n");
      stage.world.await(late.terminate());
      stage.handle("next");
      assertThat(stage.status("sync").nextRun()).contains(time("16:00"));
      stage.jumpTo(NOON.plus(Duration.ofDays(2)));
      stage.pass(15);
      assertThat(stage.world.await(stage.client.kv().get(marks.get(0).key())).kvs()).isEmpty();
      assertThat(log.lines("far ahead")).isEmpty();
    });
  }

  @ParameterizedTest
  @CsvSource({"PT10M, PT10M", "PT0S, PT0S", "PT-0.001S, PT-0.001S", "PT-1000H-10M, PT50M"})
  void aPeriodBeginsAtItsStart(Duration start, Duration first) {
    Stage.run(stage -> {
      Schedule schedule = Schedule.every(Duration.ofHours(1), NOON.plus(start));
      stage.timers.set("bill", schedule, "x");
      assertThat(stage.status("bill").nextRun()).contains(NOON.plus(first));
      stage.handle("a");
      stage.jumpTo(NOON.plus(first).plusSeconds(10));
      stage.timers.set("bill", schedule, "x");
      assertThat(stage.runs).hasSize(1);
      assertThat(stage.status("bill").nextRun()).contains(NOON.plus(first).plusSeconds(3_600));
      assertThat(log.lines("WARN")).noneMatch(line -> line.contains("timer"));
    });
  }

  @Test
  void aStartThatMovesWithEachDeploymentIsWarnedOf() {
    Stage.run(stage -> {
      log.clear();
      stage.timers.set("bill", Schedule.every(MONTH, NOON.plus(MONTH)), "x");
      stage.timers.set("bill", Schedule.every(MONTH, time("13:00").plus(MONTH)), "x");
      stage.pass(1);
      assertThat(log.lines("may never run")).hasSize(1);
    });
  }

  /** Reykjavik has UTC, but rules. The stored time is that of an instance with other rules. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 15 1 * *    | 14:00 | 2030-02-01T15:00:00Z
          0 15 1 * *    | 14:30 | 2030-02-01T15:00:00Z
          0 15 1 * *    | 16:00 | 2030-02-01T15:00:00Z
          0 13 2 * *    | 13:00 | 2030-02-02T13:00:00Z
          0 15 * * *    | 16:00 | 2030-01-02T15:00:00Z
          0 15,16 * * * | 14:00 | 2030-01-01T16:00:00Z
          0 15,16 * * * | 15:00 | 2030-01-01T16:00:00Z
          * * * * *     | 14:00 | 2030-01-01T14:01:00Z
          """)
  void aTimeFromOtherRulesOfTheZoneRunsOnce(String expression, String stored, Instant next) {
    Stage.run(stage -> {
      Schedule schedule = Schedule.cron(expression, ZoneId.of("Atlantic/Reykjavik"));
      stage.timers.set("report", at(stored), "x");
      Bytes key = KEYS.state("report");
      String state = stage.world.await(stage.client.kv().get(key)).kvs().get(0).value().utf8();
      stage.world.await(
          stage
              .client
              .kv()
              .put(key, Bytes.of(state.replace(at(stored).toString(), schedule.toString()))));
      stage.timers.set("report", schedule, "x");
      assertThat(stage.status("report").nextRun()).contains(time(stored));
      stage.handle("a");
      stage.jumpTo(stored);
      stage.timers.set("report", schedule, "x");
      assertThat(stage.runs).containsExactly("report x " + stored + " #1");
      assertThat(stage.status("report").nextRun()).contains(next);
    });
  }

  @Test
  void dismissingKeepsLaterTimesAndLaterFailures() {
    Stage.run(stage -> {
      stage.handle(
          "a",
          timer -> {
            throw new PermanentFailureException("no such order");
          });
      stage.timers.set("once", at("13:00"), "x");
      stage.timers.set("hourly", HOURLY, "x");
      stage.jumpTo("13:00");
      stage.jumpTo("14:00");
      assertThat(stage.timers.dismiss("hourly", time("13:00"))).isFalse();
      assertThat(stage.timers.dismiss("hourly", time("14:00"))).isTrue();
      assertThat(stage.timers.dismiss("once", time("13:00"))).isTrue();
      assertThat(stage.timers.dismiss("once", time("13:00"))).isFalse();
      assertThat(stage.timers.deadLetters("", "", 9)).isEmpty();
      assertThat(stage.status("hourly").nextRun()).contains(time("15:00"));
      assertThat(stage.status("hourly").lastFailure()).isEmpty();
      assertThat(stage.stored()).as("the state and the item of one timer").hasSize(2);
    });
  }
}
