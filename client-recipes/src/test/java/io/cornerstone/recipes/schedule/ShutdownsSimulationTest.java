package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an orderly shutdown costs the run that it cuts off. */
class ShutdownsSimulationTest {
  private static final JobOptions ONE_REPEAT = JobOptions.DEFAULT.withRepeats(1);
  private static final Duration LONG = Duration.ofHours(1);

  /** How a long run reacts to the shutdown of its instance. */
  enum Reaction {
    OBEYS_INTERRUPT,
    IGNORES_INTERRUPT,
    THROWS_BEFORE_INTERRUPT
  }

  /** One instance at a time has the job. */
  private static final class Rollout {
    final Stage stage;
    final Schedule schedule;
    final JobOptions options;
    final Reaction reaction;
    Instance instance;
    CoordinatedJob job;
    boolean isFailing;
    int count;

    Rollout(Stage stage, Schedule schedule, JobOptions options, Reaction reaction) {
      this.stage = stage;
      this.schedule = schedule;
      this.options = options;
      this.reaction = reaction;
      this.instance = stage.start("first", "01 12:00");
      this.job = schedule();
      stage.pass(1);
    }

    static Rollout ofNightlyRun(Stage stage, JobOptions options, Reaction reaction) {
      Rollout rollout = new Rollout(stage, NIGHTLY, options, reaction);
      stage.jumpTo("02 02:00");
      return rollout;
    }

    CoordinatedJob schedule() {
      Instance own = instance;
      return own.coordinator().schedule(JOB, schedule, options, run -> work(own, run));
    }

    void work(Instance own, JobRun run) throws Exception {
      stage.note(run);
      if (reaction == Reaction.IGNORES_INTERRUPT) {
        own.sleepUninterruptibly(LONG);
      }
      while (!isFailing) {
        own.sleep(Duration.ofMillis(500));
      }
      throw new IOException("the pool is closed");
    }

    void shutDown(String time) {
      var ended = instance.terminate();
      stage.world.advance(Duration.ofMillis(100));
      isFailing = reaction == Reaction.THROWS_BEFORE_INTERRUPT;
      stage.world.await(ended);
      isFailing = false;
      startNext(time);
    }

    void kill(String time) {
      instance.process().kill();
      startNext(time);
    }

    /** Waits until the session of the previous instance has certainly ended. */
    void startNext(String time) {
      instance = stage.start("next" + count++, time);
      job = schedule();
      stage.pass(20);
    }
  }

  @ParameterizedTest
  @EnumSource
  void shutdownsLeaveTheRepeatsToCrashes(Reaction reaction) {
    Stage.run(stage -> {
      Rollout rollout = Rollout.ofNightlyRun(stage, ONE_REPEAT, reaction);
      for (int i = 0; i < 3; i++) {
        rollout.shutDown("02 02:01");
      }
      rollout.kill("02 02:02");
      rollout.shutDown("02 02:03"); // It needs no repeat, and none is left.
      assertThat(stage.runs).hasSize(6).endsWith("02 02:00 #6");

      rollout.kill("02 02:04");

      assertThat(stage.runs).hasSize(6);
      assertThat(stage.history()).hasSize(6).allMatch(line -> line.contains("CUT_OFF"));
    });
  }

  @Test
  void aRunThatIgnoresTheShutdownKeepsTheJobUntilItsSessionEnds() {
    Stage.run(stage -> {
      Rollout rollout = Rollout.ofNightlyRun(stage, ONE_REPEAT, Reaction.IGNORES_INTERRUPT);
      stage.start("b", "02 02:00").coordinator().schedule(JOB, NIGHTLY, stage::note);

      stage.terminate(rollout.instance);
      stage.pass(2);

      assertThat(stage.job.status().orElseThrow().runningOn()).contains("first");
      assertThat(stage.runs).hasSize(1);
      stage.pass(15);
      assertThat(stage.history()).containsExactly("02 02:00 CUT_OFF first", "02 02:00 SUCCEEDED b");
    });
  }

  @Test
  void closingTheJobUsesNoRepeat() {
    Stage.run(stage -> {
      Rollout rollout = Rollout.ofNightlyRun(stage, ONE_REPEAT, Reaction.OBEYS_INTERRUPT);
      for (int i = 0; i < 3; i++) {
        rollout.job.close();
        rollout.startNext("02 02:01");
      }

      assertThat(stage.runs).hasSize(4).endsWith("02 02:00 #4");
    });
  }

  @Test
  void shutdownsUseNoRetry() {
    Stage.run(stage -> {
      JobOptions options = ONE_REPEAT.withRetries(2, Duration.ZERO);
      Rollout rollout = Rollout.ofNightlyRun(stage, options, Reaction.OBEYS_INTERRUPT);
      for (int i = 0; i < 3; i++) {
        rollout.shutDown("02 02:01");
      }

      rollout.isFailing = true;
      stage.pass(10);

      assertThat(stage.history()).filteredOn(line -> line.contains("FAILED")).hasSize(3);
      assertThat(stage.runs).endsWith("02 02:00 #6");
    });
  }

  @ParameterizedTest
  @EnumSource
  void withoutRepeatsTheWorkNeverStartsTwice(Reaction reaction) {
    Stage.run(stage -> {
      Rollout.ofNightlyRun(stage, JobOptions.DEFAULT.withRepeats(0), reaction).shutDown("02 02:01");

      assertThat(stage.runs).containsExactly("02 02:00 #1");
      assertThat(stage.history()).containsExactly("02 02:00 CUT_OFF first");
    });
  }

  @Test
  void shutdownsCountOnceTheNextTimeIsDue() {
    Stage.run(stage -> {
      Rollout rollout = Rollout.ofNightlyRun(stage, ONE_REPEAT, Reaction.OBEYS_INTERRUPT);
      rollout.shutDown("03 01:58");
      rollout.shutDown("03 01:59");
      rollout.shutDown("03 02:00");
      rollout.shutDown("03 02:01");
      assertThat(stage.runs).endsWith("02 02:00 #5");

      rollout.shutDown("03 02:02");

      assertThat(stage.runs).endsWith("02 02:00 #5", "03 02:00 #1");
    });
  }

  /** The stored next time of a paused job can be long past, and no run waits for it. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutANextTimeShutdownsCountAfterADay(boolean isPaused) {
    Stage.run(stage -> {
      Schedule schedule = isPaused ? NIGHTLY : Schedule.onDemand();
      Rollout rollout = new Rollout(stage, schedule, ONE_REPEAT, Reaction.OBEYS_INTERRUPT);
      if (isPaused) {
        stage.job.pause();
      }
      stage.jumpTo("05 12:00");
      stage.job.runNow();
      stage.pass(5);
      rollout.shutDown("06 11:58");
      rollout.shutDown("06 11:59");
      rollout.shutDown("06 12:01");
      rollout.shutDown("06 12:02");
      assertThat(stage.runs).endsWith("05 12:00 #5");

      rollout.shutDown("06 12:03");

      assertThat(stage.runs).hasSize(5);
    });
  }
}
