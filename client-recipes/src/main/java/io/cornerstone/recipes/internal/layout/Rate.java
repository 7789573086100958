package io.cornerstone.recipes.internal.layout;

import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.time.Duration;

/**
 * The limit of a rate limiter.
 *
 * @param burst how many permits can be taken at once after an idle time
 */
public record Rate(int permits, Duration period, int burst) {
  /** Keeps all sums of times far from an overflow. */
  private static final Duration SPAN_MAX = Duration.ofDays(366);

  /** Throws {@link IllegalArgumentException} for a limit that cannot be kept. */
  public Rate {
    Arguments.requirePositive(period, "period");
    if (permits < 1 || burst < 1) {
      throw new IllegalArgumentException(
          "permits and burst must be positive: " + permits + ", " + burst);
    }
    if (period.compareTo(SPAN_MAX) > 0
        || period.multipliedBy(burst).dividedBy(permits).compareTo(SPAN_MAX) > 0) {
      throw new IllegalArgumentException(
          "the period, and the time to save up a burst, must be at most 366 days: "
              + Durations.text(period));
    }
  }

  /** The time that one permit costs, rounded up. */
  public long intervalNanos() {
    return Math.ceilDiv(period.toNanos(), permits);
  }

  /** The time that a burst costs. */
  public long burstNanos() {
    return burst * intervalNanos();
  }
}
