package io.cornerstone.client.fake;

import java.util.SplittableRandom;

/** Lets the fixed seeds in the tests of all modules follow {@code -Dcornerstone.seed=N}. */
public final class TestSeeds {
  private static final String PROPERTY = "cornerstone.seed";

  private TestSeeds() {}

  /**
   * Returns {@code usual} in a normal build, and if it is the chosen seed itself. Otherwise returns
   * a mix of the two, so that the cases of one test still differ.
   */
  public static long vary(long usual) {
    long chosen = toRepeat(usual);
    return chosen == usual ? usual : new SplittableRandom(chosen * 1_000_003 + usual).nextLong();
  }

  /** Returns the seed that a failure names: choosing it repeats the result of {@link #vary}. */
  public static long toRepeat(long usual) {
    return Long.getLong(PROPERTY, usual);
  }
}
