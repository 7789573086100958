package io.cornerstone.testkit.cluster;

import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.testkit.seam.RunningTime;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition by polling, on the calling thread. */
public final class Polling {
  private static final Duration PAUSE = Duration.ofMillis(5);

  private Polling() {}

  /**
   * Waits until the condition holds; checks it every 5 ms. Time at a breakpoint does not count.
   *
   * @param what what the condition stands for, for the error message
   * @throws IllegalStateException if the deadline expires or the thread is interrupted
   */
  public static void await(Duration deadline, String what, BooleanSupplier condition) {
    long until = RunningTime.jvmNanos() + TimeLimits.nanos(deadline);
    while (!condition.getAsBoolean()) {
      if (RunningTime.jvmNanos() - until > 0) {
        throw new IllegalStateException(
            "timed out after " + Durations.text(deadline) + " waiting for " + what);
      }
      if (Thread.currentThread().isInterrupted()) {
        throw new IllegalStateException("interrupted while waiting for " + what);
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }
}
