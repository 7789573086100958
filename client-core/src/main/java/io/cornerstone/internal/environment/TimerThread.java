package io.cornerstone.internal.environment;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one thread for the delays of the libraries, on the system's time. The JDK's thread for delays
 * is no alternative, because any code in the JVM can block it. Thread-safe.
 *
 * <p>The thread runs no code of the user. A task that may reach such code, through a stage or an
 * executor, moves to a relay thread. The threads end when no timer is pending and no client or
 * member is open.
 */
public final class TimerThread {
  private static final Logger LOG = LoggerFactory.getLogger(TimerThread.class);
  private static final long RELAY_IDLE_SECONDS = 1;
  private static final long END_WAIT_MILLIS = 1000;

  private static final Object LOCK = new Object();

  @GuardedBy("LOCK")
  private static @Nullable TimerThread running;

  /** The pending timers and the open clients and members. */
  @GuardedBy("LOCK")
  private int uses;

  private final ScheduledThreadPoolExecutor timers;
  private final ThreadPoolExecutor relays;
  private volatile @Nullable Thread thread;

  /** Marks the thread of the timers. */
  private static final ThreadLocal<@Nullable TimerThread> CURRENT = new ThreadLocal<>();

  private TimerThread() {
    timers = new ScheduledThreadPoolExecutor(1, this::newThread);
    timers.setRemoveOnCancelPolicy(true);
    relays =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            RELAY_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> CleanThreads.createShared("cornerstone-timer-relay", task));
  }

  private Thread newThread(Runnable worker) {
    Thread created =
        CleanThreads.createShared(
            "cornerstone-timer",
            () -> {
              CURRENT.set(this);
              worker.run();
            });
    thread = created;
    return created;
  }

  /**
   * Runs a task on the thread after a delay, unless the result is closed before. The task must be
   * short, and must complete no future that can have a stage of the user.
   */
  @CanIgnoreReturnValue
  public static Registration schedule(Duration delay, Runnable task) {
    Use use = new Use();
    try {
      Future<?> timer =
          use.owner.timers.schedule(
              () -> use.runLast(task), TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
      return () -> {
        if (use.claim()) {
          timer.cancel(false);
          use.owner.release();
        }
      };
    } catch (RuntimeException | Error e) {
      use.owner.release();
      throw e;
    }
  }

  /** As {@link CompletableFuture#orTimeout}. After a timeout, the stages run on a relay thread. */
  @CanIgnoreReturnValue
  public static <T extends @Nullable Object> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, Duration timeout) {
    return limit(future, timeout, () -> future.completeExceptionally(new TimeoutException()));
  }

  /** As {@link CompletableFuture#completeOnTimeout}. The stages then run on a relay thread. */
  @CanIgnoreReturnValue
  public static <T extends @Nullable Object> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, @Nullable T value, Duration timeout) {
    return limit(future, timeout, () -> future.complete(value));
  }

  private static <T extends @Nullable Object> CompletableFuture<T> limit(
      CompletableFuture<T> future, Duration timeout, Runnable whenLate) {
    if (!future.isDone()) {
      Registration timer = schedule(timeout, () -> runOutside(whenLate));
      var unused = future.whenComplete((value, failure) -> timer.close());
    }
    return future;
  }

  /** Whether the caller runs on the thread of the timers. */
  public static boolean isCurrent() {
    return CURRENT.get() != null;
  }

  /**
   * Runs a task that may block or reach code of the user. The thread of the timers passes it to a
   * relay thread, if the process can start one. Any other thread, and so a simulation, runs it at
   * once.
   */
  public static void runOutside(Runnable task) {
    TimerThread current = CURRENT.get();
    if (current == null) {
      task.run();
      return;
    }
    try {
      current.relays.execute(() -> runLogged(task));
    } catch (OutOfMemoryError noThread) {
      runLogged(task); // Otherwise no timeout would fire until the process has a thread again.
    }
  }

  private static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      LOG.error("the task of a timer failed", e);
    }
  }

  /**
   * Keeps the thread alive until the result is closed, so that timers still work when the process
   * has reached its limit of threads. The last close waits for the end of the thread, because a
   * container would report it as leaked.
   */
  public static Registration keepAlive() {
    Use use = new Use();
    return () -> {
      if (use.claim() && use.owner.release()) {
        use.owner.awaitEnd();
      }
    };
  }

  private static TimerThread acquire() {
    synchronized (LOCK) {
      TimerThread timer = running;
      if (timer == null) {
        timer = new TimerThread();
        timer.timers.prestartCoreThread();
        running = timer;
      }
      timer.uses++;
      return timer;
    }
  }

  /** Returns whether that was the last use. */
  @CanIgnoreReturnValue
  private boolean release() {
    synchronized (LOCK) {
      if (--uses > 0) {
        return false;
      }
      running = null;
    }
    timers.shutdown();
    relays.shutdown();
    return true;
  }

  private void awaitEnd() {
    Thread ending = thread;
    try {
      if (ending != null && !isCurrent()) {
        ending.join(END_WAIT_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** One reason for the thread to live. The party that claims it releases it. */
  private static final class Use {
    final TimerThread owner = acquire();
    private final AtomicBoolean isClaimed = new AtomicBoolean();

    boolean claim() {
      return !isClaimed.getAndSet(true);
    }

    void runLast(Runnable task) {
      if (claim()) {
        try {
          runLogged(task);
        } finally {
          owner.release();
        }
      }
    }
  }
}
