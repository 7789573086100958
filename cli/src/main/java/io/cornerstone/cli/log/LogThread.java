package io.cornerstone.cli.log;

import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes lines in order on its own thread, so that a slow output does not delay the threads that
 * log. While {@link #WAITING_MAX} lines are queued, further lines are dropped and counted.
 * Thread-safe.
 */
final class LogThread implements Executor {
  static final int WAITING_MAX = 10_000;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final AtomicLong dropped = new AtomicLong();
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(WAITING_MAX),
          LogThread::daemon,
          (line, pool) -> refused(line, pool.isShutdown()));

  private static Thread daemon(Runnable task) {
    final Thread thread = Executors.defaultThreadFactory().newThread(task);
    thread.setName("log");
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public void execute(Runnable line) {
    thread.execute(line);
  }

  private void refused(Runnable line, boolean isClosed) {
    if (isClosed) {
      line.run();
    } else {
      dropped.incrementAndGet();
    }
  }

  /** Returns the number of lines dropped since the last call. */
  long takeDropped() {
    return dropped.get() == 0 ? 0 : dropped.getAndSet(0);
  }

  /**
   * Waits until all lines are written, but at most {@link #CLOSE_TIMEOUT}. Later lines are written
   * by the thread that logs them.
   */
  void close() {
    thread.shutdown();
    try {
      var _ = thread.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
