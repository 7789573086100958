package io.cornerstone.testkit.simulation.internal.env;

import java.util.List;
import java.util.stream.LongStream;

/** Chooses the seeds of a randomized test from the system properties. */
public final class SimSeeds {
  private SimSeeds() {}

  /**
   * Returns the seed of {@code -Dcornerstone.seed=N}, or else the seeds of {@code
   * -Dcornerstone.seeds=FROM-TO}, or else the seeds from 1 to {@code count}.
   *
   * @throws IllegalArgumentException if that range is empty, since a test would pass without a run
   */
  public static List<Long> chosenOr(int count) {
    final String chosen =
        System.getProperty(
            "cornerstone.seed", System.getProperty("cornerstone.seeds", "1-" + count));
    final int dash = chosen.indexOf('-', 1); // A single seed may be negative.
    final long first = Long.parseLong(dash < 0 ? chosen : chosen.substring(0, dash));
    final long last = dash < 0 ? first : Long.parseLong(chosen.substring(dash + 1));
    if (last < first) {
      throw new IllegalArgumentException(
          "the range of seeds from " + first + " to " + last + " is empty");
    }
    return LongStream.rangeClosed(first, last).boxed().toList();
  }

  /** The same, with {@code many} seeds if {@code -Dcornerstone.long=true} is set. */
  public static List<Long> chosenOr(int few, int many) {
    return chosenOr(Boolean.getBoolean("cornerstone.long") ? many : few);
  }
}
