package io.cornerstone.client.internal.env;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/**
 * The JDK's thread for the delays of {@link CompletableFuture}. It never ends, and keeps the
 * context class loader of the thread that starts it. The libraries use {@link
 * io.cornerstone.internal.environment.TimerThread} instead, but the user can call {@code orTimeout}
 * on their futures. Started by that call, the thread would keep a closed application in memory.
 */
final class DelayThread {
  private static final long WAIT_SECONDS = 2;

  private static volatile boolean isStarted;

  private DelayThread() {}

  /**
   * Lets a fork-join worker start the thread, if it does not run yet. Such a worker has the system
   * class loader, and only the JDK's code is on its stack when it triggers a dependent stage.
   */
  static void start() {
    if (isStarted) {
      return;
    }
    Executor delayed = CompletableFuture.delayedExecutor(0, TimeUnit.SECONDS, Runnable::run);
    CompletableFuture<Thread> trigger = new CompletableFuture<>();
    var _ = trigger.thenRunAsync(() -> {}, delayed);
    ForkJoinPool pool = new ForkJoinPool(1);
    var _ = trigger.completeAsync(Thread::currentThread, pool);
    pool.shutdown();
    try {
      // Waiting for the future instead could run the dependent stage on this thread.
      if (pool.awaitTermination(WAIT_SECONDS, TimeUnit.SECONDS)) {
        isStarted = true;
        TimeUnit.SECONDS.timedJoin(trigger.join(), WAIT_SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
