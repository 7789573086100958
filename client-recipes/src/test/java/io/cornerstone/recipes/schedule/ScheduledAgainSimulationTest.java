package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.LeaderTask;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

/** A job that is closed and scheduled again while its run outlasts the session. */
class ScheduledAgainSimulationTest {
  /** The leader owns the job, so the outage itself closes it and schedules it again. */
  private static void outlastSession(Stage stage) {
    Instance only = stage.start("a", "01 12:00");
    JobRun.Work query =
        run -> {
          stage.note(run);
          if (run.attempt() == 1) {
            only.sleepUninterruptibly(Duration.ofMinutes(2));
          }
        };
    Deque<CoordinatedJob> jobs = new ArrayDeque<>();
    LeaderTask.Listener owner =
        new LeaderTask.Listener() {
          @Override
          public void onElected(CoordinatedHold hold) {
            jobs.add(only.coordinator().schedule(JOB, NIGHTLY, query));
          }

          @Override
          public void onRevoked(CoordinatedHold hold) {
            jobs.remove().close();
          }
        };
    only.coordinator().lead("owner", owner);
    stage.jumpTo("02 02:00");
    stage.world.cut(only.process(), stage.cluster.members().get(0));
    stage.pass(15);
    stage.world.heal();
    stage.pass(45);
    assertThat(jobs).hasSize(1);
    assertThat(stage.runs).containsExactly("02 02:00 #1");
  }

  @Test
  void itWaitsUntilThatRunHasReturned() {
    Stage.run(stage -> {
      outlastSession(stage);
      stage.pass(70);
      assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #2");
    });
  }

  @Test
  void anOperatorCanGiveThatRunUp() {
    Stage.run(stage -> {
      outlastSession(stage);
      assertThat(stage.job.giveUp()).isTrue();
      stage.pass(10);
      assertThat(stage.runs).containsExactly("02 02:00 #1", "02 02:00 #2");
      stage.pass(60);
    });
  }
}
