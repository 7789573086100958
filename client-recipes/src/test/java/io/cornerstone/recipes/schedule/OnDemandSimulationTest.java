package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.JOB;
import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.recovery.CapturedLog;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A job without due times runs when it is asked to, and is never late. */
class OnDemandSimulationTest {
  private static Instance deploy(Stage stage, String name, String time, Schedule schedule) {
    Instance instance = stage.start(name, time);
    instance.coordinator().schedule(JOB, schedule, stage::note);
    stage.pass(5);
    return instance;
  }

  @Test
  void inAYearItRunsOnlyForARequestWhichCanComeWhileAllAreDown() {
    try (CapturedLog log = new CapturedLog()) {
      Stage.run(stage -> {
        for (int month = 1; month <= 12; month++) {
          Instance instance =
              stage
                  .start("a" + month, "01 12:00")
                  .setClock("2030-%02d-01T12:00:00Z".formatted(month));
          instance.coordinator().schedule(JOB, Schedule.onDemand(), stage::note);
          stage.pass(5);
          stage.job.pause();
          stage.job.resume();
          stage.terminate(instance);
          if (month == 6) {
            stage.job.runNow();
          }
        }

        assertThat(stage.job.history()).singleElement().matches(JobRecord::isManual);
        assertThat(stage.runs).hasSize(1);
        assertThat(stage.job.status().orElseThrow().nextRun()).isEmpty();
      });
      assertThat(log.lines("never due")).isEmpty();
    }
  }

  @Test
  void aScheduleThatNoDateMatchesIsRefusedAndTheOtherInstancesGoOn() {
    Stage.run(stage -> {
      deploy(stage, "old", "01 12:00", NIGHTLY);
      Coordinator next = stage.start("new", "01 12:00").coordinator();
      for (Schedule never :
          List.of(Stage.cron("0 2 31 4 *"), Schedule.quartz("0 0 2 29 2 ? 2031", ZoneOffset.UTC))) {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> next.schedule(JOB, never, stage::note))
            .withMessageContainingAll("is never due", "Schedule.onDemand()");
      }
      next.schedule("past", Schedule.quartz("0 0 2 1 1 ? 2020", ZoneOffset.UTC), stage::note);
      stage.jumpTo("02 02:00");

      assertThat(stage.runs).containsExactly("02 02:00 #1");
    });
  }

  @Test
  void aRequestFromAClockThatIsAheadRunsAtOnce() {
    Stage.run(stage -> {
      deploy(stage, "a", "01 12:00", NIGHTLY);
      stage.start("laptop", "01 12:05").coordinator().job(JOB).runNow();
      stage.pass(5);

      assertThat(stage.runs).containsExactly("01 12:00 #1");
    });
  }

  @Test
  void anOverdueTimeOfItsFormerScheduleDoesNotRun() {
    Stage.run(stage -> {
      stage.terminate(deploy(stage, "a", "01 12:00", NIGHTLY));
      stage.terminate(deploy(stage, "b", "05 12:00", Schedule.onDemand()));
      assertThat(stage.runs).isEmpty();

      deploy(stage, "c", "09 12:00", NIGHTLY);
      stage.jumpTo("10 02:00");
      assertThat(stage.runs).containsExactly("10 02:00 #1");
    });
  }

  @Test
  void theAgeOfItsLastSuccessFiresNoAlert() {
    Stage.run(stage -> {
      Set<Duration> ages = new HashSet<>();
      var _ =
          deploy(stage, "a", "01 12:00", Schedule.onDemand())
              .coordinator()
              .client()
              .observe(
                  new RecipeObserver() {
                    @Override
                    public void jobMeasured(String job, Duration sinceSuccess) {
                      ages.add(sinceSuccess);
                    }
                  });
      stage.jumpTo("30 12:00");
      stage.pass(10);

      assertThat(ages).containsExactly(Duration.ZERO);
    });
  }

  @Test
  void aTimerCannotHaveIt() {
    Stage.run(stage -> {
      var timers = Coordinator.of(stage.client).timers("reminders", Codec.UTF8);

      assertThatIllegalArgumentException()
          .isThrownBy(() -> timers.set("a", Schedule.onDemand(), ""));
    });
  }
}
