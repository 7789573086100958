package io.cornerstone.recipes.schedule;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.simulation.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The work of one job on all simulated instances. It notes what each run does. */
final class Workload {
  final String name;
  final Duration period;
  final JobOptions options;
  final List<String> faults = new ArrayList<>();

  /** As {@link Ledger#runs}. */
  final List<String> started = new ArrayList<>();

  final List<String> finished = new ArrayList<>();

  private final World world;
  private final List<Running> running = new ArrayList<>();
  private final List<Long> tokens = new ArrayList<>();
  private boolean hasLongRuns = true;

  private static final class Running {
    final Instance instance;
    boolean mayOverlap; // It ignores its interrupt, or was paused beyond its session.

    Running(Instance instance) {
      this.instance = instance;
    }
  }

  Workload(World world, String name, int periodSeconds, JobOptions options) {
    this.world = world;
    this.name = name;
    this.period = Duration.ofSeconds(periodSeconds);
    this.options = options;
  }

  /**
   * @param runsPerPeriod differs between the versions of a deployment
   */
  void schedule(Instance instance, int runsPerPeriod) {
    Schedule schedule = Schedule.every(period.dividedBy(runsPerPeriod));
    instance.coordinator().schedule(name, schedule, options, run -> run(instance, run));
  }

  void pausedBeyondSession(Instance instance) {
    running.stream()
        .filter(run -> run.instance.equals(instance))
        .forEach(run -> run.mayOverlap = true);
  }

  void endLongRuns() {
    hasLongRuns = false;
  }

  /** Tokens start again after a restore. */
  void restored() {
    tokens.clear();
    started.clear();
  }

  private void run(Instance instance, JobRun run) throws Exception {
    String id = run.scheduledAt() + " " + run.attempt() + " " + instance.name();
    world.log("%s starts: %s", name, id);
    if (running.stream()
        .anyMatch(other -> other.instance.process().isRunning() && !other.mayOverlap)) {
      faults.add(name + " overlaps: " + id);
    }
    if (tokens.stream().anyMatch(earlier -> earlier >= run.fencingToken())) {
      faults.add(name + " has a token that has not grown: " + id);
    }
    tokens.add(run.fencingToken());
    started.add(id);
    Running own = new Running(instance);
    running.add(own);
    try {
      work(own, run, id);
    } finally {
      running.remove(own);
    }
  }

  private void work(Running own, JobRun run, String id) throws Exception {
    int dice = world.random().nextInt(hasLongRuns ? 0 : 12, 40);
    if (dice == 0) {
      own.mayOverlap = true;
      own.instance.sleepUninterruptibly(Duration.ofSeconds(world.random().nextInt(20)));
    } else {
      own.instance.sleep(Duration.ofMillis(world.random().nextInt(dice < 12 ? 6_000 : 300)));
    }
    if (dice % 7 == 1) {
      throw new IOException("no bank");
    }
    long revision = run.write(Op.put("progress/" + name, id)).revision();
    if (tokens.stream().anyMatch(later -> later > run.fencingToken() && later < revision)) {
      faults.add(name + " has written after its successor started: " + id);
    }
    finished.add(id);
    if (dice % 2 == 0) {
      run.complete(Op.put("results/" + name + "/" + run.scheduledAt(), id));
      own.instance.sleep(Duration.ofMillis(world.random().nextInt(1_000)));
    }
  }
}
