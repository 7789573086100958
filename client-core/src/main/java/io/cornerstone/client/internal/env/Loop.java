package io.cornerstone.client.internal.env;

import java.util.concurrent.Executor;

/** The client loop: runs one task at a time, in order. It owns the state of all streams. */
public interface Loop extends Executor {
  /**
   * Runs a task. Never drops one: after the loop has ended, tasks run on the calling thread, still
   * one at a time.
   */
  @Override
  void execute(Runnable task);

  /**
   * Runs a task without waiting for a long line of other tasks. Such tasks keep their order among
   * each other. The task may be dropped once the loop has ended.
   */
  default void executeUrgently(Runnable task) {
    execute(task);
  }

  /** Runs a task after a delay, unless it is cancelled or the loop ends before. */
  Timer schedule(long delayNanos, Runnable task);

  /**
   * Like {@link #schedule}, but repeats a task that runs out of heap until it succeeds. For an
   * idempotent task that sets its own next timer, which would otherwise never fire again.
   */
  default Timer scheduleRepeatable(long delayNanos, Runnable task) {
    return schedule(delayNanos, task);
  }

  /**
   * Runs the queued tasks and ends the loop. Waits for that for a limited time, except on the loop
   * itself.
   */
  void end();

  /** A scheduled task. */
  @FunctionalInterface
  interface Timer {
    /** A timer that was never set. */
    Timer NONE = () -> {};

    /** Cancels the task. Has no effect if it has started. */
    void cancel();
  }
}
