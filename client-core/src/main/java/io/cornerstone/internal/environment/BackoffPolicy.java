package io.cornerstone.internal.environment;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The pauses between attempts: exponential, bounded, with jitter.
 *
 * <p>The intervals come from resilience4j. The jitter does not, because tests must be able to seed
 * it. The retry decorators of resilience4j are not used: attempts here share one deadline and run
 * on the client loop.
 */
public final class BackoffPolicy {
  private static final double JITTER = 0.2;

  private final IntervalFunction intervals;
  private final RandomGenerator random;

  public BackoffPolicy(Duration first, Duration max, RandomGenerator random) {
    this.intervals = IntervalFunction.ofExponentialBackoff(first, 2.0, max);
    this.random = random;
  }

  /**
   * The pause after a number of consecutive failures, at least one. As thread-safe as the source of
   * randomness.
   */
  public long pauseNanos(int failures) {
    return jittered(steadyPauseNanos(failures));
  }

  /** Adds jitter, so that clients that started together do not act at the same time. */
  public long jittered(long nanos) {
    return (long) (nanos * (1 + JITTER * (2 * random.nextDouble() - 1)));
  }

  /** The pause after a number of consecutive failures, without jitter. Thread-safe. */
  public long steadyPauseNanos(int failures) {
    return TimeUnit.MILLISECONDS.toNanos(intervals.apply(failures));
  }
}
