package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.HOURLY;
import static io.cornerstone.recipes.timers.Stage.KEYS;
import static io.cornerstone.recipes.timers.Stage.at;
import static io.cornerstone.recipes.timers.Stage.cron;
import static io.cornerstone.recipes.timers.Stage.time;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.TimerCounts;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.schedule.Instance;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Pausing, resuming, running at once and counting, in each state of a timer. */
class TimerPauseSimulationTest {
  private static final TimerCounts ONLY_PAUSED = new TimerCounts(0, 0, 0, 0, 1);

  @Test
  void theCallsReturnFalseForAMissingTimerAndStoreNothing() {
    Stage.run(stage -> {
      assertThat(stage.timers.pause("k")).isFalse();
      assertThat(stage.timers.resume("k")).isFalse();
      assertThat(stage.timers.runNow("k")).isFalse();
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void aTimerThatWasCancelledDuringItsRunIsMissing() {
    Stage.run(stage -> {
      CompletableFuture<Void> end = new CompletableFuture<>();
      stage.timers.set("k", at("11:00"), "x");
      stage.handle("a", timer -> stage.await(end));
      stage.timers.cancel("k");
      assertThat(stage.timers.pause("k")).isFalse();
      assertThat(stage.timers.runNow("k")).isFalse();
      end.complete(null);
      stage.pass(3);
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void oneRunCoversTheTimesOfAPause() {
    Stage.run(stage -> {
      stage.handle("a");
      stage.timers.set("k", HOURLY, "x");
      assertThat(stage.timers.resume("k")).isTrue();
      assertThat(stage.timers.pause("k")).isTrue();
      assertThat(stage.timers.pause("k")).isTrue();
      stage.jumpTo("15:30");
      assertThat(stage.runs).isEmpty();
      assertThat(stage.status("k").isPaused()).isTrue();
      assertThat(stage.status("k").nextRun()).contains(time("13:00"));

      assertThat(stage.timers.resume("k")).isTrue();
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k x 13:00 #1");
      assertThat(stage.status("k").isPaused()).isFalse();
      assertThat(stage.status("k").nextRun()).contains(time("16:00"));
    });
  }

  @Test
  void aSetKeepsThePauseAndACancelEndsIt() {
    Stage.run(stage -> {
      stage.handle("a");
      stage.timers.set("k", HOURLY, "x");
      stage.timers.pause("k");
      stage.timers.set("k", HOURLY, "y");
      stage.timers.set("k", cron("30 * * * *"), "y");
      stage.timers.set("k", at("11:00"), "z");
      stage.jumpTo("14:00");
      assertThat(stage.runs).isEmpty();
      assertThat(stage.timers.counts()).isEqualTo(ONLY_PAUSED);

      assertThat(stage.timers.cancel("k")).isTrue();
      assertThat(stage.stored()).isEmpty();
      stage.timers.set("k", at("11:00"), "new");
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k new 11:00 #1");
    });
  }

  @Test
  void aCurrentRunGoesOnAndCounts() {
    Stage.run(stage -> {
      CompletableFuture<Void> end = new CompletableFuture<>();
      stage.timers.set("hourly", HOURLY, "x");
      stage.timers.set("once", at("13:00"), "x");
      stage.handle("a", timer -> stage.await(end));
      stage.jumpTo("13:00");
      stage.timers.pause("hourly");
      stage.timers.pause("once");
      assertThat(stage.timers.counts()).isEqualTo(new TimerCounts(0, 2, 0, 0, 2));

      end.complete(null);
      stage.pass(1);
      stage.jumpTo("14:30");
      assertThat(stage.runs).hasSize(2);
      assertThat(stage.status("hourly").nextRun()).contains(time("14:00"));
      assertThat(stage.timers.get("once")).isEmpty();
      assertThat(stage.timers.counts()).isEqualTo(ONLY_PAUSED);
    });
  }

  @Test
  void theRetryOfARunWaitsForTheEndOfThePause() {
    Stage.run(stage -> {
      CompletableFuture<Void> end = new CompletableFuture<>();
      stage.timers.set("k", at("11:00"), "x");
      stage.handle(
          "a",
          timer -> {
            if (!end.isDone()) {
              stage.await(end);
              throw new IOException("planned");
            }
          });
      stage.timers.pause("k");
      end.complete(null);
      stage.pass(1);
      assertThat(stage.status("k").lastFailure()).isPresent();
      assertThat(stage.timers.counts()).isEqualTo(ONLY_PAUSED);
      stage.pass(60);
      assertThat(stage.runs).hasSize(1);

      stage.timers.resume("k");
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k x 11:00 #1", "k x 11:00 #1");
      assertThat(stage.stored()).isEmpty();
    });
  }

  /** Two delayed items with one id would make each request fail that moves both of them. */
  @Test
  void anItemThatAWorkerHasLeftToOthersGetsNoTwin() {
    Stage.run(stage -> {
      stage.timers.set("k", HOURLY, "x");
      Instance dying = stage.handle("a", timer -> stage.await(new CompletableFuture<>()));
      stage.jumpTo("13:00");
      stage.timers.pause("k");
      dying.process().kill();
      stage.pass(90);
      String id = TimerKeys.itemId("k", time("13:00").toEpochMilli());
      Bytes later = KEYS.queue().later(time("13:05").toEpochMilli(), id);
      Op[] leave = {Op.delete(KEYS.queue().ready(id)), Op.put(later, Bytes.of("0"))};
      stage.world.await(stage.client.txn().then(List.of(leave)).commit());

      stage.timers.set("k", HOURLY, "y");
      stage.timers.resume("k");
      stage.timers.pause("k");
      stage.timers.resume("k");
      assertThat(stage.timers.counts()).isEqualTo(new TimerCounts(0, 0, 1, 0, 0));
      stage.jumpTo("13:05");
      stage.handle("b");
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k x 13:00 #1", "k y 13:00 #1");
    });
  }

  @Test
  void theRunOfADeadInstanceIsRepeatedOnlyAfterThePause() {
    Stage.run(stage -> {
      stage.timers.set("k", at("11:00"), "x");
      Instance dying = stage.handle("a", timer -> stage.await(new CompletableFuture<>()));
      stage.handle("b");
      stage.timers.pause("k");
      dying.process().kill();
      stage.pass(90);
      assertThat(stage.runs).hasSize(1);
      assertThat(stage.timers.counts()).isEqualTo(ONLY_PAUSED);

      stage.timers.resume("k");
      stage.pass(3);
      assertThat(stage.runs).hasSize(2);
    });
  }

  @Test
  void aPauseAndAnAdditionalRunKeepTheDeadLetterAndTheDueTime() {
    Stage.run(stage -> {
      stage.timers.set("k", HOURLY, "x");
      stage.handle(
          "a",
          timer -> {
            if (stage.runs.size() == 1) {
              throw new PermanentFailureException("planned");
            }
          });
      stage.jumpTo("13:00");
      stage.timers.pause("k");
      stage.jumpTo("14:30");
      assertThat(stage.timers.runNow("k")).isTrue();
      stage.pass(3);
      TimerStatus<String> status = stage.status("k");
      assertThat(status.deadLetter()).contains(time("13:00"));
      assertThat(status.lastFailure().orElseThrow().error()).contains("planned");
      assertThat(status.nextRun()).contains(time("14:00"));

      assertThat(stage.timers.replay("k")).isTrue();
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k x 13:00 #1", "k x 14:30 #1", "k x 13:00 #1");
      assertThat(stage.timers.counts()).isEqualTo(ONLY_PAUSED);
    });
  }

  @Test
  void anAdditionalRunIsRetriedDuringAPauseAndCanBecomeTheDeadLetter() {
    Stage.run(stage -> {
      stage.timers.set("k", HOURLY, "x");
      stage.timers.pause("k");
      stage.handle(
          "a",
          timer -> {
            throw new IOException("planned");
          });
      stage.timers.runNow("k");
      stage.pass(60);
      assertThat(stage.runs).containsExactly("k x 12:00 #1", "k x 12:00 #2", "k x 12:00 #3");
      assertThat(stage.timers.counts()).isEqualTo(new TimerCounts(0, 0, 0, 1, 1));
    });
  }

  @Test
  void anAdditionalRunFollowsTheCurrentOneAndRefusesAnother() {
    Stage.run(stage -> {
      CompletableFuture<Void> end = new CompletableFuture<>();
      stage.timers.set("k", at("11:00"), "x");
      stage.handle("a", timer -> stage.await(end));
      assertThat(stage.timers.runNow("k")).isTrue();
      assertThatThrownBy(() -> stage.timers.runNow("k"))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("the timer k of reminders has an additional run");
      stage.pass(3);
      assertThat(stage.runs).hasSize(1);

      end.complete(null);
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k x 11:00 #1", "k x 12:00 #1");
      assertThat(stage.stored()).isEmpty();
    });
  }

  @Test
  void aTimerWithOneTimeStillRunsThenAfterAnAdditionalRun() {
    Stage.run(stage -> {
      stage.handle("a");
      stage.timers.set("k", at("13:00"), "x");
      stage.timers.runNow("k");
      stage.pass(3);
      stage.jumpTo("13:00");
      assertThat(stage.runs).containsExactly("k x 12:00 #1", "k x 13:00 #1");
    });
  }

  @Test
  void aCountShowsEachCallThatHasReturned() {
    Stage.run(stage -> {
      stage.timers.set("later", HOURLY, "x");
      for (int round = 0; round < 3; round++) {
        stage.timers.set("past", at("09:00"), "x");
        assertThat(stage.timers.counts()).isEqualTo(new TimerCounts(1, 0, 1, 0, 0));
        stage.timers.pause("past");
        assertThat(stage.timers.counts()).isEqualTo(new TimerCounts(0, 0, 1, 0, 1));
        stage.timers.resume("past");
        assertThat(stage.timers.counts()).isEqualTo(new TimerCounts(1, 0, 1, 0, 0));
        stage.timers.cancel("past");
      }
    });
  }
}
