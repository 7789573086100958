package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.schedule.Stage.NIGHTLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.recipes.job.internal.Preferences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests grow with the number of runs. Watchers and threads do not grow with that of jobs. */
class JobCostTest {
  private static final int RUNNING_MAX = CoordinatorOptions.DEFAULT.runningJobsMax();

  private static final class Cost implements ClientObserver {
    /** How late each job that this instance has run was started. */
    final Map<String, Duration> delays = new HashMap<>();

    final Instance instance;
    int writes;
    int reads;
    int watchers;
    int watchersMax;
    int running;
    int runningMax;
    int runs;

    Cost(Instance instance) {
      this.instance = instance;
    }

    LeaseId lease() {
      return instance.coordinator().sessions().current().orElseThrow().leaseId();
    }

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

    void run(String job, JobRun run) throws InterruptedException {
      delays.put(job, Duration.between(run.scheduledAt(), instance.now()));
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
    Stage.run(stage -> {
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
      assertThat(costs.stream().mapToInt(cost -> cost.runs).sum()).isEqualTo(jobs);
      assertThat(costs.stream().mapToInt(cost -> cost.writes).sum()).isLessThan(7 * jobs / 2);
      assertSpread(costs, jobs);
      for (Cost cost : costs) {
        assertThat(cost.reads).isLessThanOrEqualTo(2 * cost.runs); // Holds check their keys.
        assertThat(cost.runningMax).isLessThanOrEqualTo(RUNNING_MAX);
        assertThat(cost.watchersMax).isLessThanOrEqualTo(RUNNING_MAX + 1);
      }
    });
  }

  /**
   * The hash spreads the jobs evenly, and a job moves only if its instance has not started it
   * within a second. The numbers of runs can differ more: the simulation holds some messages up,
   * and the others then take over from the instance that waits for them.
   */
  private static void assertSpread(List<Cost> costs, int jobs) {
    List<LeaseId> leases = costs.stream().map(Cost::lease).toList();
    int[] preferred = new int[costs.size()];
    for (Cost cost : costs) {
      cost.delays.forEach((job, delay) -> {
        int index = Preferences.of(job, leases);
        preferred[index]++;
        if (costs.get(index) != cost) {
          assertThat(delay).as(job).isGreaterThan(Duration.ofMillis(950));
        }
      });
    }
    assertThat(Arrays.stream(preferred)).allMatch(share -> share >= jobs / 5 && share <= jobs / 2);
  }

  private static Cost start(Stage stage, String name, int jobs) {
    Instance instance = stage.start(name, "01 12:00");
    Cost cost = new Cost(instance);
    var _ = instance.coordinator().client().observe(cost);
    for (int i = 0; i < jobs; i++) {
      String job = "tenants/" + i;
      instance.coordinator().schedule(job, NIGHTLY, run -> cost.run(job, run));
    }
    stage.pass(2);
    return cost;
  }

  private static int requests(List<Cost> costs) {
    return costs.stream().mapToInt(cost -> cost.writes + cost.reads).sum();
  }
}
