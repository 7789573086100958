package io.cornerstone.testkit.simulation;

import java.time.Duration;

/**
 * One simulated sync in a hundred, and one message in two hundred, takes hundreds of milliseconds.
 * A test of an exact count or time switches these delays off. A test of safety keeps them.
 */
public final class RareDelays {
  private static final Duration LONGEST = Duration.ofMillis(500);

  private RareDelays() {}

  /** Prevents further rare delays, and lets time pass until those in progress have ended. */
  public static void switchOff(World world) {
    world.events().endRareDelays();
    world.advance(LONGEST);
  }
}
