package io.cornerstone.client.internal.callback;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.environment.TimerThread;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Time and randomness for code that has only the callback executor.
 *
 * <p>They are the system's, unless the executor itself can schedule tasks: the callback executor of
 * a simulated client does, on simulated time. {@link Callbacks} does not, even if the executor
 * behind it could.
 */
public final class Delays {
  private Delays() {}

  /** Returns an executor that runs tasks on another one after a delay. */
  public static Executor after(long nanos, Executor executor) {
    if (executor instanceof ScheduledExecutorService timer) {
      return task -> {
        Future<?> unused = timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
      };
    }
    Executor target = Redirect.resolve(executor);
    return task ->
        TimerThread.schedule(
            Duration.ofNanos(nanos), () -> TimerThread.runOutside(() -> target.execute(task)));
  }

  /** Runs a short task of the client after a delay, unless the result is closed before. */
  public static Registration timer(Duration delay, Executor executor, Runnable task) {
    if (executor instanceof ScheduledExecutorService timer) {
      Future<?> scheduled = timer.schedule(task, TimeLimits.nanos(delay), TimeUnit.NANOSECONDS);
      return () -> scheduled.cancel(false);
    }
    return TimerThread.schedule(delay, () -> TimerThread.runOutside(task));
  }

  /** Returns a source of randomness for the length of delays. */
  public static RandomGenerator random(Executor executor) {
    return executor instanceof RandomGenerator own ? own : RandomGenerator.of("SplittableRandom");
  }
}
