package io.cornerstone.recipes.internal.work;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Stops one piece of work that runs for too long. This is the timeout of jobs, of handlers and of
 * the work under a lock. The work keeps its hold until it ends.
 */
public final class TimeLimit implements Registration {
  private final Environment environment;
  private final Slot timer = new Slot();

  /** The stop runs under this lock, so it either ends before the close or never runs. */
  private final Object lock = new Object();

  private boolean isClosed; // The lock guards it.

  public TimeLimit(Environment environment) {
    this.environment = environment;
  }

  /**
   * Starts to measure.
   *
   * @param stop gets the stack of the work if that has a thread, and stops the work without
   *     blocking
   */
  public void start(Duration limit, Execution run, Consumer<Optional<Throwable>> stop) {
    timer.put(environment.after(limit, () -> expire(run, stop)));
  }

  private void expire(Execution run, Consumer<Optional<Throwable>> stop) {
    // The stack is taken first, because the interrupt makes the thread leave the place.
    Optional<Throwable> stack = run.stack();
    synchronized (lock) {
      if (!isClosed) {
        stop.accept(stack);
      }
    }
  }

  /** Reports that the work has ended. No stop runs after this call has returned. */
  @Override
  public void close() {
    timer.close();
    synchronized (lock) {
      isClosed = true;
    }
  }
}
