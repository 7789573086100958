package io.cornerstone.testkit.simulation;

import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs one seed on a thread of its own. The calling thread watches it: code that blocks would wait
 * forever, since only the blocked thread lets time pass.
 */
final class SeedRun {
  private static final long LOOK_MILLIS = 100;

  /** A wait without progress is reported after this number of looks: two seconds. */
  private static final int LOOKS_MAX = 20;

  private static final Set<Thread.State> WAITING =
      EnumSet.of(Thread.State.WAITING, Thread.State.TIMED_WAITING, Thread.State.BLOCKED);

  private final EventLog log;
  private final Simulation.Scenario scenario;
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  private volatile @Nullable World current;

  SeedRun(long seed, Simulation.Scenario scenario) {
    this.log = new EventLog(seed);
    this.scenario = scenario;
  }

  /**
   * Returns when the seed has passed.
   *
   * @throws SimulationFailure if it fails
   */
  void run() {
    final Thread thread = new Thread(this::runScenario, "simulation-" + log.seed());
    thread.setDaemon(true);
    thread.start();
    try {
      awaitEnd(thread);
    } catch (InterruptedException e) {
      thread.interrupt();
      Thread.currentThread().interrupt();
      throw log.failure("interrupted", stackOf(thread));
    }
    final Throwable thrown = failure.get();
    if (thrown instanceof SimulationFailure reported) {
      throw reported;
    } else if (thrown != null) {
      throw log.failure(String.valueOf(thrown.getMessage()), thrown);
    }
  }

  private void runScenario() {
    final World world = new World(log);
    current = world;
    try {
      scenario.run(world);
      world.end();
    } catch (Throwable e) {
      failure.set(world.firstFailure(e));
    }
    world.blocking().end();
  }

  private void awaitEnd(Thread thread) throws InterruptedException {
    long seen = 0;
    int looks = 0;
    for (thread.join(LOOK_MILLIS); thread.isAlive(); thread.join(LOOK_MILLIS)) {
      final long events = log.progress();
      final World world = current;
      final Thread running = world == null ? thread : world.blocking().running();
      final boolean isStuck = events == seen && WAITING.contains(running.getState());
      seen = events;
      looks = isStuck ? looks + 1 : 0;
      if (looks == LOOKS_MAX) {
        final Throwable where = stackOf(running);
        running.interrupt();
        throw log.failure(
            "The code blocks the only thread of the simulation, so time does not pass."
                + " Use world.await(future) in the scenario, and compose futures elsewhere.",
            where);
      }
    }
  }

  private static Throwable stackOf(Thread thread) {
    final Throwable where = new IllegalStateException("the thread of the simulation is here");
    where.setStackTrace(thread.getStackTrace());
    return where;
  }
}
