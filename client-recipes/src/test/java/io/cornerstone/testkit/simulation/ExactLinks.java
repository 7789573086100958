package io.cornerstone.testkit.simulation;

import java.time.Duration;

/** Replaces the random delays between a process and the members, so that time counts trips. */
public final class ExactLinks {
  private ExactLinks() {}

  public static void setRoundTrip(World world, SimulatedProcess process, Duration roundTrip) {
    world.clients().setDelay(process.name(), roundTrip.toNanos() / 2);
  }
}
