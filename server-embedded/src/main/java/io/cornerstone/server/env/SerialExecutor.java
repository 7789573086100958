package io.cornerstone.server.env;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Runs tasks one at a time, in submission order. State that only its tasks access needs no lock.
 */
public interface SerialExecutor extends Executor, AutoCloseable {
  /** Runs {@code task} once, no earlier than {@code delay} from now. */
  Cancellable schedule(Duration delay, Runnable task);

  /**
   * Runs a task on the calling thread if no other task runs or waits, which saves waking a thread.
   * It is a task like any other: it has the executor's state to itself, and later tasks wait for
   * it. The caller must hold no lock that a task may need.
   *
   * @param goesOn asked before each further task that these tasks submit to this executor: whether
   *     the calling thread runs that one too. It never runs a task of another thread.
   * @return false if the task has not run; an executor may always decline
   */
  default boolean tryRun(Runnable task, BooleanSupplier goesOn) {
    return false;
  }

  /** Like {@link #tryRun(Runnable, BooleanSupplier)}, for this task alone. */
  default boolean tryRun(Runnable task) {
    return tryRun(task, () -> false);
  }

  /**
   * Waits for the running task, discards queued tasks and ignores later ones. Gives up waiting
   * after a timeout; see {@link #hasEnded}.
   */
  @Override
  void close();

  /**
   * Returns whether, after {@link #close}, no task is running, not counting one that is the caller.
   * If false, a task still uses its resources, such as files, and other threads must not touch
   * them. An executor without its own thread always returns true.
   */
  default boolean hasEnded() {
    return true;
  }

  /** A scheduled task. */
  interface Cancellable {
    /** Prevents the task from starting. Does nothing if it already ran. */
    void cancel();
  }
}
