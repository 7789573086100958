package io.cornerstone.server.env;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.TimerThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiConsumer;

/**
 * Creates serial executors that each have their own daemon thread while they have work.
 * Thread-safe.
 */
public final class ThreadScheduler implements Scheduler {
  /** Time that {@link #close} waits for the running task of each executor. */
  public static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  /** Time without tasks and timers after which the thread of an executor ends. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);

  private final BiConsumer<String, Throwable> onUncaught;
  private final Object lock = new Object();

  @GuardedBy("lock")
  private final List<ThreadExecutor> executors = new ArrayList<>();

  @GuardedBy("lock")
  private boolean closed;

  /**
   * @param onUncaught receives the executor's name and the exception when a task throws, on the
   *     executor's thread; the executor then continues with its next task. Also called if a thread
   *     fails between tasks and ends, or does not end in time on close.
   */
  public ThreadScheduler(BiConsumer<String, Throwable> onUncaught) {
    this.onUncaught = onUncaught;
  }

  @Override
  public SerialExecutor serial(String name) {
    return serial(name, () -> {});
  }

  @Override
  public SerialExecutor serial(String name, Runnable setUp) {
    synchronized (lock) {
      Invariant.check(!closed, "executor %s wanted from a closed scheduler", name);
      ThreadExecutor executor =
          new ThreadExecutor(
              name, threads(name, setUp), onUncaught, KEEP_ALIVE, CLOSE_TIMEOUT, this::forget);
      executors.add(executor);
      return executor;
    }
  }

  /** The threads inherit nothing from whichever thread submits a task. */
  private static ThreadFactory threads(String name, Runnable setUp) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return loop -> {
      Runnable body =
          () -> {
            setUp.run();
            loop.run();
          };
      Thread thread = new Thread(null, body, name, 0, /* inheritThreadLocals= */ false);
      thread.setDaemon(true);
      thread.setPriority(Thread.NORM_PRIORITY);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }

  private void forget(ThreadExecutor executor) {
    synchronized (lock) {
      executors.remove(executor);
    }
  }

  /** Stops all executors, then waits for their running tasks. Idempotent. */
  @Override
  public void close() {
    List<ThreadExecutor> all;
    synchronized (lock) {
      closed = true;
      all = List.copyOf(executors);
    }
    all.forEach(ThreadExecutor::stop);
    all.forEach(ThreadExecutor::close);
    TimerThread.endIfIdle();
  }
}
