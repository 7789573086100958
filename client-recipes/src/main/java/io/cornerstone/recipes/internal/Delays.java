package io.cornerstone.recipes.internal;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delays and clocks of the recipes. They follow the system's time, unless the callback executor
 * itself can schedule tasks and is a clock, as that of a simulated client on simulated time.
 */
public final class Delays {
  private Delays() {}

  /** Whether this is the executor of a simulated client. */
  public static boolean isSimulated(Executor callbacks) {
    return callbacks instanceof InstantSource && callbacks instanceof ScheduledExecutorService;
  }

  /** Returns the wall clock. */
  public static InstantSource clock(Executor callbacks) {
    return callbacks instanceof InstantSource own ? own : InstantSource.system();
  }

  /** Returns monotonic time, whose differences are meaningful. */
  public static long nanos(Executor callbacks) {
    return callbacks instanceof InstantSource own // A simulated clock does not jump.
        ? TimeUnit.MILLISECONDS.toNanos(own.millis())
        : System.nanoTime();
  }

  /** Returns an executor that runs tasks on the callback executor after a delay. */
  public static Executor after(Duration delay, Executor callbacks) {
    long nanos = TimeUnit.NANOSECONDS.convert(delay); // At most 292 years.
    return callbacks instanceof ScheduledExecutorService timer
        ? task -> {
          Future<?> unused = timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
        }
        : CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, callbacks);
  }

  /**
   * Returns a future that completes with true after a delay. Completing it earlier releases the
   * timer. Its dependent stages may run on the thread of the timer, so they must be short.
   */
  public static CompletableFuture<Boolean> timer(Duration delay, Executor callbacks) {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    limit(result, true, delay, callbacks);
    return result;
  }

  /** Completes a future with a value after a delay, unless it completes before. */
  public static <T> void limit(
      CompletableFuture<T> future, @Nullable T value, Duration delay, Executor callbacks) {
    long nanos = TimeUnit.NANOSECONDS.convert(delay);
    if (callbacks instanceof ScheduledExecutorService timer) {
      Future<?> late = timer.schedule(() -> future.complete(value), nanos, TimeUnit.NANOSECONDS);
      var unused = future.whenComplete((result, failure) -> late.cancel(false));
    } else {
      var unused = future.completeOnTimeout(value, nanos, TimeUnit.NANOSECONDS);
    }
  }
}
