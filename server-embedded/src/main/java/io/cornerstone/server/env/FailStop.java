package io.cornerstone.server.env;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Stops a member at its first failure, such as a failed sync, damaged data or a violated invariant.
 * Its loops run no task afterwards. Any thread.
 */
public final class FailStop {
  private final AtomicBoolean failed = new AtomicBoolean();
  private final Runnable refuseAll;
  private final Consumer<Throwable> onFailure;

  /**
   * @param onFailure called once, with the first failure, on the thread that failed
   */
  public FailStop(Consumer<Throwable> onFailure) {
    this(() -> {}, onFailure);
  }

  /**
   * @param refuseAll runs first, so that callers get their answers before the owner acts
   */
  public FailStop(Runnable refuseAll, Consumer<Throwable> onFailure) {
    this.refuseAll = refuseAll;
    this.onFailure = onFailure;
  }

  /** Stops the member. Only the first call has an effect. */
  public void fail(Throwable cause) {
    if (failed.compareAndSet(false, true)) {
      try {
        refuseAll.run();
      } finally {
        onFailure.accept(cause); // Also without free heap.
      }
    }
  }

  public boolean hasFailed() {
    return failed.get();
  }

  /** Runs a task unless the member has failed. An exception of the task stops the member. */
  public void run(Runnable task) {
    if (hasFailed()) {
      return;
    }
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  /** The same executor with each task run by {@link #run}. */
  public SerialExecutor guard(SerialExecutor executor) {
    return new SerialExecutor() {
      @Override
      public void execute(Runnable task) {
        executor.execute(() -> run(task));
      }

      @Override
      public boolean tryRun(Runnable task, BooleanSupplier goesOn) {
        return executor.tryRun(() -> run(task), goesOn);
      }

      @Override
      public Cancellable schedule(Duration delay, Runnable task) {
        return executor.schedule(delay, () -> run(task));
      }

      @Override
      public void close() {
        executor.close();
      }

      @Override
      public boolean hasEnded() {
        return executor.hasEnded();
      }
    };
  }
}
