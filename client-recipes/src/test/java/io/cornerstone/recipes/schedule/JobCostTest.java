package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.SimulatedEtcd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests grow with the number of runs. Watchers and threads do not grow with that of jobs. */
class JobCostTest {
  private static final int RUNNING_MAX = CoordinatorOptions.DEFAULT.runningJobsMax();

  private static final class Cost implements ClientObserver {
    int writes;
    int reads;
    int watchers;
    int watchersMax;
    int running;
    int runningMax;
    int runs;

    @Override
    public CallObserver callStarted(String method) {
      if (method.endsWith("Range") && !method.endsWith("DeleteRange")) {
        reads++;
      } else {
        writes++;
      }
      return outcome -> {};
    }

    @Override
    public void watcherStarted() {
      watchersMax = Math.max(watchersMax, ++watchers);
    }

    @Override
    public void watcherEnded(WatchEnd end) {
      watchers--;
    }

    void run(Instance instance) throws InterruptedException {
      runningMax = Math.max(runningMax, ++running);
      instance.sleep(Duration.ofMillis(20));
      running--;
      runs++;
    }
  }

  static List<Integer> numbersOfJobs() {
    return List.of(100, Boolean.getBoolean("cornerstone.long") ? 1_000 : 300);
  }

  @ParameterizedTest
  @MethodSource("numbersOfJobs")
  void jobsThatAreDueTogetherSpreadAndCostAFewRequestsEach(int jobs) {
    Stage.run(
        stage -> {
          SimulatedEtcd.only(); // The requests are counted.
          List<Cost> costs = new ArrayList<>();
          for (String name : List.of("a", "b", "c")) {
            costs.add(start(stage, name, jobs));
          }
          assertThat(requests(costs)).as("to start").isLessThan(jobs + 3 * (jobs / 64 + 6));

          int before = requests(costs);
          stage.pass(30);
          assertThat(requests(costs)).as("while idle").isEqualTo(before);
          assertThat(costs).allSatisfy(cost -> assertThat(cost.watchers).isEqualTo(1));

          stage.jumpTo("02 01:59"); // After a jump, each instance first confirms its session.
          costs.forEach(cost -> cost.writes = cost.reads = 0);
          stage.pass(70);
          System.out.println(
              +jobs
                  + " "
                  + costs.stream().map(c -> c.runs).toList()
                  + costs.stream().mapToInt(cost -> cost.writes).sum());
          assertThat(costs.stream().mapToInt(cost -> cost.runs).sum()).isEqualTo(jobs);
          assertThat(costs.stream().mapToInt(cost -> cost.writes).sum()).isLessThan(7 * jobs / 2);
          // With many jobs an instance is busy for over a second, and the others take from it.
          int shareMin = jobs <= 100 ? jobs / 5 : jobs / 10;
          int shareMax = jobs <= 100 ? jobs / 2 : 2 * jobs / 3;
          for (Cost cost : costs) {
            assertThat(cost.reads).isLessThanOrEqualTo(2 * cost.runs); // Holds check their keys.
            assertThat(cost.runs).isBetween(shareMin, shareMax);
            assertThat(cost.runningMax).isLessThanOrEqualTo(RUNNING_MAX);
            assertThat(cost.watchersMax).isLessThanOrEqualTo(RUNNING_MAX + 1);
          }
        });
  }

  private static Cost start(Stage stage, String name, int jobs) {
    Cost cost = new Cost();
    Instance instance = stage.start(name, "01 12:00");
    var unused = instance.coordinator().client().observe(cost);
    for (int i = 0; i < jobs; i++) {
      instance.coordinator().schedule("tenants/" + i, NIGHTLY, run -> cost.run(instance));
    }
    stage.pass(2);
    return cost;
  }

  private static int requests(List<Cost> costs) {
    return costs.stream().mapToInt(cost -> cost.writes + cost.reads).sum();
  }
}
