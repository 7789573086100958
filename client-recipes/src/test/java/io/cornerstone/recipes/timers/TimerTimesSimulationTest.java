package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.HOURLY;
import static io.cornerstone.recipes.timers.Stage.KEYS;
import static io.cornerstone.recipes.timers.Stage.NAME;
import static io.cornerstone.recipes.timers.Stage.at;
import static io.cornerstone.recipes.timers.Stage.cron;
import static io.cornerstone.recipes.timers.Stage.time;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.queue.QueueOptions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** When timers run, and what {@code set} does to their times. */
class TimerTimesSimulationTest {
  @Test
  void aTimerRunsOnceAtItsTimeAndLeavesNothing() {
    Stage.run(stage -> {
      stage.timers.set("order-7", at("13:00"), "call");
      stage.timers.set("past", Schedule.at(Instant.parse("1950-01-01T08:00:00Z")), "late");
      stage.handle("a");
      stage.jumpTo("12:59");
      assertThat(stage.runs).containsExactly("past late 08:00 #1");
      stage.pass(60);
      assertThat(stage.runs).containsExactly("past late 08:00 #1", "order-7 call 13:00 #1");
      assertThat(stage.timers.get("order-7")).isEmpty();
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void aTimerThatIsMovedOftenRunsOnce() {
    Stage.run(stage -> {
      stage.handle("a");
      assertThat(stage.timers.cancel("watchdog")).isFalse();
      for (int i = 200; i >= 0; i--) {
        stage.timers.set("watchdog", Schedule.at(time("13:00").plusSeconds(i)), "v" + i);
      }
      stage.timers.set("watchdog", at("13:00"), "last");
      stage.timers.set("other", at("13:00"), "x");
      assertThat(stage.timers.cancel("other")).isTrue();
      assertThat(stage.stored()).hasSize(2);
      stage.jumpTo("14:00");
      assertThat(stage.runs).containsExactly("watchdog last 13:00 #1");
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void anOutageIsCaughtUpWithOneRun() {
    Stage.run(stage -> {
      stage.timers.set("report", cron("*/5 * * * *"), "x");
      stage.jumpTo("20:21");
      stage.handle("a");
      stage.jumpTo("20:25");
      assertThat(stage.runs).containsExactly("report x 12:05 #1", "report x 20:25 #1");
    });
  }

  @Test
  void aTimeThatComesDuringARunIsNotLost() {
    Stage.run(stage -> {
      CompletableFuture<Void> gate = new CompletableFuture<>();
      stage.timers.set("report", HOURLY, "x");
      stage.handle("a", timer -> stage.await(gate));
      stage.jumpTo("13:00");
      stage.jumpTo("15:30");
      gate.complete(null);
      stage.pass(2);
      assertThat(stage.runs).containsExactly("report x 13:00 #1", "report x 14:00 #1");
      assertThat(stage.status("report").nextRun()).contains(time("16:00"));
    });
  }

  @Test
  void anIdenticalSetWritesNothing() {
    Stage.run(stage -> {
      stage.timers.set("report", HOURLY, "x");
      stage.timers.set("once", at("13:00"), "x");
      stage.jumpTo("13:30");
      assertRepeatsChangeNothing(stage);
      stage.handle(
          "a",
          timer -> {
            throw new IOException("in back-off");
          });
      stage.world.await(
          "a back-off", () -> stage.runs.stream().filter(run -> run.endsWith("#2")).count() == 2);
      stage.world.advance(Duration.ofMillis(300));
      assertRepeatsChangeNothing(stage);
    });
  }

  private static void assertRepeatsChangeNothing(Stage stage) throws InterruptedException {
    List<KeyValue> before = stage.stored();
    stage.timers.set("report", HOURLY, "x");
    stage.timers.set("once", at("13:00"), "x");
    assertThat(stage.stored()).hasSize(4).isEqualTo(before);
  }

  @Test
  void anOverdueTimeSurvivesAChangeThatStillHasIt() {
    Stage.run(stage -> {
      for (String key : List.of("payload", "zone", "more", "other")) {
        stage.timers.set(key, HOURLY, "old");
      }
      stage.jumpTo("13:10");
      stage.timers.set("payload", HOURLY, "new");
      stage.timers.set("zone", Schedule.cron("0 * * * *", ZoneId.of("Etc/UTC")), "new");
      stage.timers.set("more", cron("0,30 * * * *"), "new");
      stage.timers.set("other", cron("30 * * * *"), "new");
      stage.handle("a");
      assertThat(stage.runs)
          .containsExactlyInAnyOrder(
              "payload new 13:00 #1", "zone new 13:00 #1", "more new 13:00 #1");
      assertThat(stage.status("more").nextRun()).contains(time("13:30"));
      assertThat(stage.status("other").nextRun()).contains(time("13:30"));
    });
  }

  @Test
  void aChangedScheduleCountsFromTheChange() {
    Stage.run(stage -> {
      stage.handle("a");
      stage.timers.set("daily", cron("0 1 * * *"), "x");
      stage.timers.set("daily", cron("0 2 * * *"), "x");
      assertThat(stage.status("daily").nextRun()).contains(Instant.parse("2030-01-02T02:00:00Z"));
      stage.timers.set("daily", Schedule.cron("0 2 * * *", ZoneId.of("Europe/Berlin")), "x");
      assertThat(stage.status("daily").nextRun()).contains(Instant.parse("2030-01-02T01:00:00Z"));
      stage.timers.set("daily", HOURLY, "x");
      assertThat(stage.status("daily").nextRun()).contains(time("13:00"));
      stage.timers.set("daily", Schedule.quartz("0 0 0 * * ? 2029", ZoneId.of("UTC")), "over");
      stage.pass(2);
      assertThat(stage.runs).isEmpty();
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void aMidnightThatTheClockSkipsIsDueOnce() {
    Stage.run(stage -> {
      stage.handle("a");
      stage.jumpTo(Instant.parse("2030-09-07T12:00:00Z"));
      stage.timers.set("t", Schedule.cron("0 0 * * *", ZoneId.of("America/Santiago")), "x");
      stage.jumpTo(Instant.parse("2030-09-08T04:00:00Z"));
      stage.jumpTo(Instant.parse("2030-09-09T03:00:00Z"));
      assertThat(stage.runs).containsExactly("t x 04:00 #1", "t x 03:00 #1");
    });
  }

  @Test
  void aTimerDoesNotRunEarlyByTheClockOfItsHandler() {
    Stage.run(stage -> {
      for (int i = 0; i < 8; i++) {
        stage.timers.set("t" + i, at("13:00"), "x");
      }
      stage.handle("right");
      stage
          .handle("ahead", timer -> stage.await(new CompletableFuture<>()))
          .setClock("2030-01-01T13:00:00Z");
      stage.pass(5);
      assertThat(stage.runs).as("on the instance that is ahead").hasSize(4);
      stage.jumpTo("13:00");
      assertThat(stage.runs).hasSize(8).allMatch(run -> run.endsWith("13:00 #1"));
    });
  }

  @Test
  void timersAreListedInPagesByKey() {
    Stage.run(stage -> {
      List<String> keys = List.of("a", "b%2f", "b-t1", "b/1", "b/ü\n\n", "c");
      for (String key : keys) {
        stage.timers.set(key, at("13:00"), key);
      }
      stage.world.await(stage.client.kv().put(KEYS.state("b!"), Bytes.of("foreign")));
      assertThat(keysOf(stage.timers.list("", "", 3))).isEqualTo(keys.subList(0, 3));
      assertThat(keysOf(stage.timers.list("", "b-t1", 4))).isEqualTo(keys.subList(3, 6));
      assertThat(keysOf(stage.timers.list("b/", "", 9))).isEqualTo(keys.subList(3, 5));
      assertThat(stage.timers.list("b", "c", 9)).isEmpty();
      stage.handle("a");
      stage.jumpTo("13:00");
      assertThat(stage.runs)
          .containsExactlyInAnyOrderElementsOf(
              keys.stream().map(key -> key + " " + key + " 13:00 #1").toList());
    });
  }

  private static List<String> keysOf(List<TimerStatus<String>> page) {
    return page.stream().map(TimerStatus::key).toList();
  }

  @Test
  void whatIsBeyondTheLimitsIsRefused() {
    Stage.run(stage -> {
      Coordinator coordinator = stage.start("a").coordinator();
      stage.timers.set("k".repeat(256), HOURLY, "p".repeat(16_384));
      Map<String, ThrowingCallable> calls =
          Map.of(
              "from 1 to 256: 257", () -> stage.timers.set("k".repeat(257), HOURLY, ""),
              "from 1 to 256: 0", () -> stage.timers.cancel(""),
              "valid Unicode", () -> stage.timers.set("\ud800", HOURLY, ""),
              "at most 16384 bytes", () -> stage.timers.set("k", HOURLY, "p".repeat(16_385)),
              "from 1 to 100", () -> stage.timers.list("", "", 101),
              "years 0 to 9999", () -> Schedule.at(Instant.MAX),
              "no capacity",
                  () -> coordinator.timers(NAME, Codec.UTF8, QueueOptions.DEFAULT.withCapacity(5)),
              "coordinator.timers", () -> coordinator.schedule("job", at("13:00"), run -> {}));
      calls.forEach((message, call) ->
          assertThatThrownBy(call)
              .isInstanceOf(IllegalArgumentException.class)
              .hasMessageContaining(message));
    });
  }
}
