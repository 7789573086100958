package io.cornerstone.recipes.schedule;

import static io.cornerstone.recipes.JobRecord.Outcome.CUT_OFF;
import static io.cornerstone.recipes.JobRecord.Outcome.FAILED;
import static io.cornerstone.recipes.JobRecord.Outcome.SUCCEEDED;
import static io.cornerstone.recipes.JobRecord.Outcome.TIMED_OUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.job.internal.JobStore;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.testkit.simulation.SimulatedBackup;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedFault;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Jobs run through deployments, kills, pauses, outages, restores and wrong clocks. */
class JobFaultsSimulationTest {
  private static final int SEEDS = Boolean.getBoolean("cornerstone.long") ? 40 : 1;
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  @Test
  void eachDueTimeIsAccountedFor() {
    Simulation.run(
        SEEDS,
        world -> {
          Fleet fleet = new Fleet(world);
          fleet.suffer(SEEDS == 1 ? 50 : 150);
          fleet.settle().forEach(fleet::checkAll);
        });
  }

  @Test
  void alsoInTheHistoryThatARestoreLeaves() {
    Simulation.run(
        SEEDS,
        world -> {
          Fleet fleet = new Fleet(world);
          fleet.suffer(30);
          fleet.cluster.awaitReady();
          SimulatedBackup backup = fleet.cluster.backup();
          fleet.suffer(30);
          fleet.stopClusterBeyondSessions();
          fleet.cluster.restore(backup);
          fleet.jobs.forEach(Workload::restored);
          fleet.suffer(30);
          fleet.settle().forEach(fleet::checkAll);
        });
  }

  @Test
  void aClockFarInTheFutureStopsNoJob() {
    Simulation.run(
        SEEDS,
        world -> {
          Fleet fleet = new Fleet(world);
          fleet.suffer(20);
          fleet.hasFutureClock = true;
          fleet.start(true).process().jumpClock(Duration.ofDays(4_000));
          world.advance(Duration.ofSeconds(10));
          fleet.suffer(30);
          // Long runs can keep the instance with the wrong clock catching up for a whole minute.
          fleet.jobs.forEach(Workload::endLongRuns);
          fleet.settle();
        });
  }

  @Test
  void aRunThatLosesTheClusterStopsBeforeItIsRepeated() {
    Stage.run(stage -> {
      Instance first = stage.start("a", "01 12:00");
      JobRun.Work work =
          run -> {
            try {
              first.sleep(Duration.ofHours(1));
            } finally {
              stage.runs.add("interrupted");
            }
          };
      first.coordinator().schedule(Stage.JOB, Stage.NIGHTLY, work).runNow();
      stage.pass(1);
      stage.start("b", "01 12:00").coordinator().schedule(Stage.JOB, Stage.NIGHTLY, stage::note);
      stage.world.isolate(first.process());
      stage.pass(13);

      assertThat(stage.runs).containsExactly("interrupted", "01 12:00 #2");
    });
  }

  @Test
  void theLateOutcomeOfAPausedRunLeavesALaterRunAlone() {
    Stage.run(stage -> {
      Instance first = stage.start("a", "01 12:00");
      JobRun.Work work = run -> first.sleep(Duration.ofSeconds(3));
      first.coordinator().schedule(Stage.JOB, Stage.NIGHTLY, work).runNow();
      stage.pass(1);
      first.process().pause(Duration.ofSeconds(30));
      stage.start("b", "01 12:00").coordinator().schedule(Stage.JOB, Stage.NIGHTLY, stage::note);
      stage.pass(25);
      List<String> expected = List.of("01 12:00 CUT_OFF a", "01 12:00 SUCCEEDED b");
      assertThat(stage.history()).isEqualTo(expected);

      stage.pass(30);

      assertThat(stage.history()).isEqualTo(expected);
      assertThat(stage.runs).containsExactly("01 12:00 #2");
    });
  }

  private static final class Fleet {
    final World world;
    final SimulatedCluster cluster;
    final Client operator;
    final List<Workload> jobs;
    final List<Instance> running = new ArrayList<>();
    int count;
    boolean hasFutureClock;

    Fleet(World world) {
      this.world = world;
      this.cluster = world.cluster(3);
      this.operator = cluster.newClient();
      JobOptions retried = JobOptions.DEFAULT.withRetries(2, Duration.ofSeconds(1));
      this.jobs =
          List.of(
              new Workload(world, "plain", 3, JobOptions.DEFAULT),
              new Workload(world, "each", 5, retried.withCatchUp(3).withRepeats(1)),
              new Workload(world, "moving", 6, retried.withTimeout(Duration.ofSeconds(4))),
              new Workload(world, "some", 4, JobOptions.DEFAULT.withCatchUp(0).withRepeats(0)));
    }

    Instance start(boolean hasAllJobs) {
      CoordinatorOptions options =
          CoordinatorOptions.DEFAULT
              .withInstanceName("i" + count++)
              .withSessionTtl(TTL)
              .withRunningJobsMax(3);
      Instance instance = Instance.start(world, cluster, options);
      instance.setClock(now().plusMillis(world.random().nextInt(-4_000, 4_000)).toString());
      for (Workload job : hasAllJobs ? jobs : jobs.subList(0, 3)) {
        job.schedule(instance, job.name.equals("moving") ? world.random().nextInt(1, 4) : 1);
      }
      running.add(instance);
      return instance;
    }

    Instant now() {
      return START.plus(world.elapsed());
    }

    void suffer(int seconds) {
      world.randomFaults(
          SimulatedFault.KILL,
          SimulatedFault.CUT,
          SimulatedFault.ISOLATION,
          SimulatedFault.LOST_CONNECTIONS);
      for (int second = 0; second < seconds; second++) {
        int dice = world.random().nextInt(100);
        if (running.isEmpty() || (dice < 25 && running.size() < 3)) {
          start(world.random().nextBoolean());
        } else if (dice >= 78) {
          disturb(dice, running.get(world.random().nextInt(running.size())));
        }
        world.advance(Duration.ofMillis(world.random().nextInt(2_000)));
      }
      world.heal();
    }

    private void disturb(int dice, Instance instance) {
      if (dice < 86) {
        running.remove(instance);
        var _ = instance.terminate();
      } else if (dice < 90) {
        running.remove(instance);
        instance.process().kill();
      } else if (dice < 93) {
        jobs.forEach(job -> job.pausedBeyondSession(instance));
        instance.process().pause(TTL.plusSeconds(world.random().nextInt(8)));
      } else if (dice < 96) {
        instance.process().jumpClock(Duration.ofMillis(world.random().nextInt(-3_000, 3_000)));
      } else if (dice < 99) {
        var _ = new JobStore(operator, JobKeys.named("plain")).runNow();
      } else {
        stopClusterBeyondSessions();
        cluster.members().forEach(SimulatedMember::restart);
      }
    }

    void stopClusterBeyondSessions() {
      cluster.members().forEach(SimulatedMember::kill);
      world.advance(TTL.multipliedBy(5)); // Pauses and stubborn runs end too.
    }

    /** Ends the trouble, sees that all jobs work, and shuts down. */
    List<Ledger> settle() {
      Instant healed = now().plusSeconds(15);
      start(true);
      world.advance(Duration.ofSeconds(60));
      running.stream().map(Instance::terminate).toList().forEach(world::await);
      List<KeyValue> versions = world.await(Ledger.readAllVersions(operator));
      List<Ledger> ledgers = jobs.stream().map(job -> Ledger.of(job.name, versions)).toList();
      jobs.forEach(job -> assertThat(job.faults).isEmpty());
      for (Ledger ledger : ledgers) {
        // Without catch-up, a right time is missed whenever a run of the wrong clock covers it.
        boolean mayAllBeMissed = hasFutureClock && ledger.job().equals("some");
        assertThat(ledger.lines())
            .as("runs of %s after the faults", ledger.job())
            .filteredOn(line -> (line.attempt() > 0 || mayAllBeMissed) && !line.isManual())
            .extracting(HistoryLine::scheduledAt)
            .anyMatch(time -> time.isAfter(healed) && time.isBefore(now().plusSeconds(60)));
      }
      return ledgers;
    }

    void checkAll(Ledger ledger) {
      Workload job =
          jobs.stream().filter(one -> one.name.equals(ledger.job())).findAny().orElseThrow();
      ledger.checkAttempts(job.options, job.period);
      ledger.checkNoTimeIsLost(job.period);
      List<String> ended =
          job.started.subList(0, job.started.size() - 1); // The last may be stubborn.
      assertThat(ledger.runs(SUCCEEDED, FAILED, TIMED_OUT, CUT_OFF)).containsAll(ended);
      assertThat(job.started).doesNotHaveDuplicates();
      assertThat(job.finished).containsAll(ledger.runs(SUCCEEDED));
      KeyRange results = KeyRange.prefix("results/" + job.name + "/");
      for (KeyValue result : world.await(operator.kv().get(results)).kvs()) {
        assertThat(result.version()).as("the writes of %s", result).isEqualTo(1);
        assertThat(ledger.runs(SUCCEEDED)).contains(result.value().utf8());
      }
    }
  }
}
