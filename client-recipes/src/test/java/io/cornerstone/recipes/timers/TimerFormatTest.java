package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.HOURLY;
import static io.cornerstone.recipes.timers.Stage.NOON;
import static io.cornerstone.recipes.timers.Stage.at;
import static io.cornerstone.recipes.timers.Stage.time;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobStatus;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerCounts;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.queue.ItemFailure;
import io.cornerstone.recipes.schedule.Instance;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The keys of each version stay readable, and each kind of schedule can be stored. */
class TimerFormatTest {
  private static Map<String, String> fixture() throws IOException {
    return fixture("timer-keys-v1.txt");
  }

  private static Map<String, String> fixture(String name) throws IOException {
    try (InputStream file = TimerFormatTest.class.getResourceAsStream(name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" \\|", 2))
          .collect(
              Collectors.toMap(cells -> cells[0], cells -> cells[1].strip().replace("\\n", "\n")));
    }
  }

  @Test
  void theKeysOfVersion1AreReadAndRun() {
    Stage.run(stage -> {
      fixture().forEach((key, value) -> stage.world.await(stage.client.kv().put(key, value)));
      assertThat(stage.timers.list("", "", 9))
          .extracting(TimerStatus::key, TimerStatus::schedule)
          .containsExactly(
              tuple("dead", at("11:00")), tuple("order-7", at("13:00")), tuple("tenant/3", HOURLY));
      assertThat(stage.timers.deadLetters("", "", 9).get(0).lastFailure())
          .contains(new ItemFailure("java.io.IOException: a\nb", time("11:00"), "anna", 10));
      stage.timers.replay("dead");
      stage.handle("a");
      stage.jumpTo("12:30");
      stage.jumpTo("13:00");
      assertThat(stage.runs)
          .containsExactlyInAnyOrder(
              "dead x 11:00 #1",
              "tenant/3 report 12:00 #3",
              "order-7 call 13:00 #1",
              "tenant/3 report 13:00 #1");
      assertThat(stage.stored()).hasSize(2);
    });
  }

  @Test
  void clockMarksAndTheNewerSchedulesAreRead() {
    Stage.run(stage -> {
      fixture("schedule-keys-0.5.0.txt")
          .forEach((key, value) -> stage.world.await(stage.client.kv().put(key, value)));
      Coordinator handler = stage.handle("a").coordinator();
      stage.pass(90);
      assertThat(stage.runs).contains("sync x 12:01 #1");
      assertThat(stage.status("contract").schedule())
          .isEqualTo(Schedule.every(Duration.ofDays(30), time("13:00")));
      JobStatus job = handler.job("export").status().orElseThrow();
      assertThat(job.schedule()).isEqualTo(Schedule.onDemand().toString());
      assertThat(job.nextRun()).isEmpty();
    });
  }

  @Test
  void theTimeThatAClockHasTakenBackIsRead() {
    Stage.run(stage -> {
      fixture("timer-keys-0.6.0.txt")
          .forEach((key, value) -> stage.world.await(stage.client.kv().put(key, value)));
      stage.handle("a");
      stage.jumpTo("13:00");
      assertThat(stage.runs).containsExactly("bill x 13:00 #1");
    });
  }

  @Test
  void aClockThatTakesATimeBackWritesIt() {
    Stage.run(stage -> {
      stage.timers.set("bill", HOURLY, "x");
      Instance slow = stage.start("slow").setClock(time("09:30").toString());
      Stage.timersOf(slow).set("bill", HOURLY, "x");
      assertThat(stage.stored())
          .map(kv -> Map.entry(kv.key().utf8(), kv.value().utf8()))
          .containsExactlyInAnyOrderElementsOf(fixture("timer-keys-0.6.0.txt").entrySet());
    });
  }

  @Test
  void aSetWritesVersion1() {
    Stage.run(stage -> {
      stage.timers.set("order-7", at("13:00"), "call");
      Map<String, String> fixture = fixture();
      assertThat(stage.stored())
          .hasSize(2)
          .allSatisfy(kv -> assertThat(fixture).containsEntry(kv.key().utf8(), kv.value().utf8()));
    });
  }

  @Test
  void theKeysOfVersion2AreReadAndStayPaused() {
    Stage.run(stage -> {
      Map<String, String> fixture = fixture("timer-keys-v2.txt");
      fixture.forEach((key, value) -> stage.world.await(stage.client.kv().put(key, value)));
      assertThat(stage.timers.list("", "", 9)).hasSize(2).allMatch(TimerStatus::isPaused);
      assertThat(
              TimerKeys.wakeTime(Bytes.of(fixture.getOrDefault("reminders!timers/key/bill", ""))))
          .contains(NOON);
      stage.handle("a");
      stage.jumpTo("14:30");
      assertThat(stage.runs).containsExactly("bill y 12:00 #1");
      assertThat(stage.timers.counts()).isEqualTo(new TimerCounts(0, 0, 0, 1, 2));

      stage.timers.resume("report");
      stage.pass(3);
      assertThat(stage.runs).containsExactly("bill y 12:00 #1", "report x 13:00 #1");
    });
  }

  @Test
  void onlyAPausedTimerHasVersion2() {
    Stage.run(stage -> {
      stage.timers.set("report", HOURLY, "x");
      List<Bytes> before = stage.stored().stream().map(KeyValue::value).toList();
      stage.timers.pause("report");
      Map<String, String> fixture = fixture("timer-keys-v2.txt");
      assertThat(stage.stored())
          .hasSize(2)
          .allSatisfy(kv -> assertThat(fixture).containsEntry(kv.key().utf8(), kv.value().utf8()));

      stage.timers.resume("report");
      assertThat(stage.stored()).map(KeyValue::value).isEqualTo(before);
    });
  }

  @Test
  void eachFactoryOfAScheduleGivesATextThatCanBeRead() {
    Map<String, Schedule> samples =
        Map.of(
            "at",
            Schedule.at(NOON.plusNanos(1)),
            "every",
            Schedule.every(Duration.ofMillis(90_001)),
            "quartz",
            Schedule.quartz("0 0 6 ? * 2-6 2099", ZoneId.of("Asia/Tokyo")),
            "cron",
            Schedule.cron("0 6 ? * 2-6", ZoneId.of("UTC+05:30")));
    assertThat(Schedule.class.getMethods())
        .filteredOn(method -> Modifier.isStatic(method.getModifiers()))
        .extracting(Method::getName)
        .filteredOn(name -> !name.equals("onDemand")) // Timers refuse it.
        .hasSameElementsAs(samples.keySet());
    for (Schedule sample : samples.values()) {
      Schedule read = ScheduleText.parse(sample.toString());
      assertThat(read).isEqualTo(sample);
      assertThat(read.next(NOON)).isPresent().isEqualTo(sample.next(NOON));
    }
  }

  @Test
  void aPeriodWithAStartKeepsItsText() {
    Schedule schedule = Schedule.every(Duration.ofDays(30), NOON.plusNanos(1));
    assertThat(schedule).hasToString("every PT720H from 2030-01-01T12:00:00.001Z");
    assertThat(ScheduleText.parse(schedule.toString())).isEqualTo(schedule);
    assertThat(ScheduleText.display(schedule.toString())).matches("every 30 d\\w* from 2030.*");
  }
}
