package io.cornerstone.testkit.simulation;

import io.cornerstone.internal.environment.TimeLimits;
import java.time.Duration;

/** A machine of a simulation: a member of a cluster, or a process that uses one. */
public abstract sealed class SimulatedMachine permits SimulatedMember, SimulatedProcess {
  private final String name;

  SimulatedMachine(String name) {
    this.name = name;
  }

  /** Returns the name, which is unique in the simulation. */
  public final String name() {
    return name;
  }

  /** Returns whether the process of this machine runs; also true while it is paused. */
  public abstract boolean isRunning();

  /**
   * Suspends the process for a time, like a long garbage collection. Its connections stay open.
   * Tasks and messages that become due meanwhile are handled afterwards.
   */
  public abstract void pause(Duration duration);

  /** Kills the process. Does nothing if it does not run. */
  public abstract void kill();

  /** Starts a new process after the last one has ended. Does nothing if one runs. */
  public abstract void restart();

  /** Ends a pause early. */
  abstract void resume();

  /** Converts the jump of a wall clock, and refuses one after which the clock could overflow. */
  static long jumpMillis(long wallMillis, Duration difference) {
    final Duration limit =
        Duration.ofMillis(Long.MAX_VALUE - Math.max(0, wallMillis)).minus(World.TIME_MAX);
    return TimeLimits.requireAtMost(difference, limit, "the jump").toMillis();
  }

  @Override
  public final String toString() {
    return name;
  }
}
