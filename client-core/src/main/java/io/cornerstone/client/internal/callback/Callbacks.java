package io.cornerstone.client.internal.callback;

import io.cornerstone.internal.environment.SystemEnvironment;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.batch.Wakeups;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The callback executor: the one that the user supplied, or the client's own pool.
 *
 * <p>If the supplied executor rejects a task, the task runs on the client's own pool, so that no
 * call hangs. The pool is created on first use.
 */
public final class Callbacks extends SystemEnvironment {
  private static final Log LOG = Log.of(Callbacks.class);

  private final @Nullable Executor supplied;
  private final Supplier<? extends ExecutorService> pools;
  private final Object lock = new Object();
  private volatile @Nullable ExecutorService own;
  private volatile boolean closed;

  public Callbacks(@Nullable Executor supplied, Supplier<? extends ExecutorService> pools) {
    this.supplied = supplied;
    this.pools = pools;
  }

  @Override
  protected void dispatch(Runnable task) {
    Executor first = supplied;
    if (first == null) {
      executeOwn(task);
      return;
    }
    Wakeups.endBatch(); // The executor may run the task on this thread.
    TimerThread.runOutside(() -> {
      if (!isTakenBy(first, task)) {
        executeOwn(task);
      }
    });
  }

  /** Some executors of containers refuse a task with another exception than the usual one. */
  private static boolean isTakenBy(Executor executor, Runnable task) {
    AtomicBoolean isTaken = new AtomicBoolean();
    try {
      executor.execute(() -> {
        if (!isTaken.getAndSet(true)) {
          task.run();
        }
      });
      return true;
    } catch (Throwable e) {
      if (isTaken.getAndSet(true)) {
        throw e; // The task has begun, and must not run twice.
      }
      LOG.debug("the callback executor rejected a task; running it on the client's own pool", e);
      return false;
    }
  }

  /** The client's own pool, where a task may block. It rejects tasks after {@link #close}. */
  public Executor ownPool() {
    return own();
  }

  /** Shuts down the client's own pool after its queued tasks. */
  public void close() {
    synchronized (lock) {
      closed = true;
      ExecutorService pool = own;
      if (pool != null) {
        pool.shutdown();
      }
    }
  }

  private void executeOwn(Runnable task) {
    try {
      own().execute(task);
    } catch (RejectedExecutionException e) {
      // The pool is closed. Running a late completion on this thread is better than dropping it.
      Wakeups.endBatch();
      TimerThread.runOutside(task);
    }
  }

  private ExecutorService own() {
    ExecutorService pool = own;
    if (pool != null) {
      return pool;
    }
    synchronized (lock) {
      pool = own;
      if (pool == null) {
        pool = pools.get();
        own = pool;
        if (closed) {
          pool.shutdown();
        }
      }
      return pool;
    }
  }
}
