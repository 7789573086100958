package io.cornerstone.recipes.promises;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.simulation.RareDelays;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JobPromisesTest {
  private static CoordinatedJob runNow(Scene scene, JobOptions options, JobRun.Work work)
      throws InterruptedException {
    CoordinatedJob job = scene.anna.coordinator.schedule("j", Schedule.onDemand(), options, work);
    job.runNow();
    scene.pass(3);
    return job;
  }

  @Test
  void requestsFromInsideARunCauseOneMoreRun() {
    Scene.run(scene -> {
      CoordinatedJob job =
          runNow(
              scene,
              JobOptions.DEFAULT,
              run -> {
                for (int i = 0; i < 3 && scene.events.isEmpty(); i++) {
                  scene.anna.coordinator.job("j").runNow();
                }
                scene.events.add("ran");
              });
      assertThat(job.history())
          .hasSize(2)
          .allMatch(line -> line.outcome() == JobRecord.Outcome.SUCCEEDED);
    });
  }

  @Test
  void aRunCanPauseItsJobAndStillComplete() {
    Scene.run(scene -> {
      scene.anna.coordinator.schedule(
          "j",
          Schedule.every(Duration.ofSeconds(1)),
          run -> {
            scene.anna.coordinator.job("j").pause();
            scene.noteOutcome(run::complete);
          });
      scene.pass(6);
      assertThat(scene.events).containsExactly("returned");
    });
  }

  @Test
  void aRunCanStopItself() {
    Scene.run(scene -> {
      CoordinatedJob job =
          runNow(
              scene,
              JobOptions.DEFAULT.withRetries(3, Duration.ZERO),
              run -> {
                scene.anna.coordinator.job("j").stop();
                scene.anna.sleepUntilInterrupted();
              });
      assertThat(job.history())
          .extracting(JobRecord::outcome)
          .containsExactly(JobRecord.Outcome.CUT_OFF);
      assertThat(job.status().orElseThrow().runningOn()).isEmpty();
    });
  }

  @Test
  void aRefusedCompletionCanBeRepeatedAndAThrowAfterItIsNotRetried() {
    Scene.run(scene -> {
      CoordinatedJob job =
          runNow(
              scene,
              JobOptions.DEFAULT.withRetries(3, Duration.ZERO),
              run -> {
                scene.noteOutcome(() -> run.complete(Op.put("large", Scene.TOO_LARGE)));
                scene.noteOutcome(() -> run.complete(Op.put("small", "")));
                throw new IOException();
              });
      assertThat(scene.events).hasSize(2).containsOnlyOnce("returned").endsWith("returned");
      assertThat(job.history())
          .extracting(JobRecord::outcome)
          .containsExactly(JobRecord.Outcome.SUCCEEDED);
    });
  }

  @Test
  void aCompletionHasRoomFor126OperationsWhenTheHistoryIsFull() {
    Scene.run(scene -> {
      Op[] ops = IntStream.range(0, 126).mapToObj(i -> Op.delete("r" + i)).toArray(Op[]::new);
      scene.anna.coordinator.schedule(
          "j",
          Schedule.every(Duration.ofSeconds(1)),
          run -> scene.noteOutcome(() -> run.complete(ops)));
      scene.pass(25);
      assertThat(scene.events).hasSizeBetween(22, 25).containsOnly("returned");
    });
  }

  @Test
  void theLargestCountsOfRetriesAndRepeatsWork() {
    Scene.run(scene -> {
      JobOptions endless =
          JobOptions.DEFAULT
              .withRetries(Integer.MAX_VALUE, Duration.ZERO)
              .withRepeats(Integer.MAX_VALUE);
      CoordinatedJob job =
          runNow(
              scene,
              endless,
              run -> {
                if (run.attempt() < 3) {
                  throw new IOException();
                }
              });
      assertThat(job.history()).extracting(JobRecord::attempt).containsExactly(3, 2, 1);
    });
  }

  @Test
  void aJobThatIsClosedWhileItCatchesUpLeavesTheRestToOthers() {
    Scene.run(scene -> {
      RareDelays.switchOff(scene.world);
      Schedule schedule = Schedule.every(Duration.ofSeconds(1));
      JobOptions options = JobOptions.DEFAULT.withCatchUp(1_000);
      List<Long> seconds = new ArrayList<>();
      List<CoordinatedJob> job = new ArrayList<>();
      job.add(
          scene.anna.coordinator.schedule(
              "j",
              schedule,
              options,
              run -> {
                seconds.add(run.scheduledAt().getEpochSecond());
                job.get(0).close();
              }));
      job.get(0).pause();
      scene.pass(30);
      job.get(0).resume();
      scene.pass(3);
      assertThat(seconds).hasSize(1);
      scene.bert.coordinator.schedule(
          "j", schedule, options, run -> seconds.add(run.scheduledAt().getEpochSecond()));
      scene.pass(10);
      assertThat(seconds)
          .hasSizeBetween(41, 44)
          .isSorted()
          .doesNotHaveDuplicates()
          .endsWith(seconds.get(0) + seconds.size() - 1);
    });
  }

  @Test
  void aRequestDuringARunThatFailsStartsItsRetryInstead() {
    Scene.run(scene -> {
      CoordinatedJob job =
          runNow(
              scene,
              JobOptions.DEFAULT.withRetries(1, Scene.MINUTE),
              run -> {
                scene.events.add("ran");
                if (scene.events.size() == 1) {
                  scene.anna.coordinator.job("j").runNow();
                  throw new IOException();
                }
              });
      assertThat(job.history()).extracting(JobRecord::attempt).containsExactly(2, 1);
    });
  }
}
