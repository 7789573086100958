package io.cornerstone.recipes.timers;

import static io.cornerstone.recipes.timers.Stage.HOURLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.TimerCounts;
import io.cornerstone.recipes.queue.PostponeException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A postponed run meets a pause, an additional run and later due times. */
class TimerPostponeSimulationTest {
  private static void postponeFirstRun(Stage stage, int minutes, boolean pausesMeanwhile)
      throws InterruptedException {
    stage.timers.set("k", HOURLY, "p");
    stage.handle(
        "worker",
        timer -> {
          if (stage.runs.size() == 1) {
            if (pausesMeanwhile) {
              stage.timers.pause("k");
            }
            throw new PostponeException(Duration.ofMinutes(minutes));
          }
        });
  }

  @Test
  void aRunThatIsPostponedDuringAPauseWaitsForItsEnd() {
    Stage.run(stage -> {
      postponeFirstRun(stage, 10, true);
      stage.jumpTo("13:00");
      assertThat(stage.timers.counts()).isEqualTo(new TimerCounts(0, 0, 0, 0, 1));
      stage.jumpTo("13:30");
      assertThat(stage.runs).hasSize(1);

      stage.timers.resume("k");
      stage.pass(3);
      assertThat(stage.runs).containsExactly("k p 13:00 #1", "k p 13:00 #1");
    });
  }

  @Test
  void anAdditionalRunKeepsItsDelayThroughPauses() {
    Stage.run(stage -> {
      postponeFirstRun(stage, 10, true);
      stage.timers.runNow("k");
      stage.pass(3);
      stage.timers.resume("k");
      stage.timers.pause("k");
      stage.jumpTo("12:09");
      assertThat(stage.runs).hasSize(1);

      stage.jumpTo("12:11");
      assertThat(stage.runs).containsExactly("k p 12:00 #1", "k p 12:00 #1");
    });
  }

  @Test
  void anAdditionalRunEndsTheDelayOfADueTime() {
    Stage.run(stage -> {
      postponeFirstRun(stage, 30, false);
      stage.jumpTo("13:00");
      stage.jumpTo("13:05");
      stage.timers.runNow("k");
      stage.pass(3);

      assertThat(stage.runs).containsExactly("k p 13:00 #1", "k p 13:05 #1", "k p 13:00 #1");
    });
  }

  @Test
  void aFirstAttemptCoversTheTimesThatPassDuringItsDelay() {
    Stage.run(stage -> {
      postponeFirstRun(stage, 150, false);
      stage.jumpTo("13:00");
      stage.jumpTo("15:20");
      assertThat(stage.runs).hasSize(1);

      stage.jumpTo("15:31");
      stage.jumpTo("16:00");
      assertThat(stage.runs).containsExactly("k p 13:00 #1", "k p 13:00 #1", "k p 16:00 #1");
    });
  }
}
