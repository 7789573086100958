package io.cornerstone.client.stm;

import io.cornerstone.client.internal.callback.Redirect;
import io.cornerstone.internal.environment.TimeLimits;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/** Delays the next attempt after a conflict. */
@FunctionalInterface
interface ConflictBackoff {
  /** Limits the exponent, so that the bound cannot overflow. */
  int DOUBLINGS_MAX = 30;

  /** Runs a task on an executor after the pause for this number of conflicts, at least one. */
  void after(int conflicts, StmOptions options, Executor executor, Runnable task);

  /**
   * Pauses of random length, from zero to a bound that doubles with each conflict. The jitter
   * covers the whole range, because conflicting clients have just received their answers at the
   * same time and would otherwise collide again.
   */
  static ConflictBackoff random(RandomGenerator random) {
    return (conflicts, options, executor, task) -> {
      long nanos;
      synchronized (random) {
        nanos = random.nextLong(boundNanos(conflicts, options) + 1);
      }
      Redirect.delayed(Duration.ofNanos(nanos), executor).execute(task);
    };
  }

  /** The longest pause after this number of conflicts. */
  static long boundNanos(int conflicts, StmOptions options) {
    double factor = Math.scalb(1.0, Math.min(conflicts - 1, DOUBLINGS_MAX));
    return (long)
        Math.min(
            TimeLimits.nanos(options.backoffFirst()) * factor,
            TimeLimits.nanos(options.backoffMax()));
  }
}
