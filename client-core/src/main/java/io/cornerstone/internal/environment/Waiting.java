package io.cornerstone.internal.environment;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The only place where the libraries wait for a future. Results, exceptions and interrupts are
 * those of the future's own methods.
 *
 * <p>In the JDK's {@code join} and {@code get}, a worker of a {@link ForkJoinPool} runs other tasks
 * of its pool. Such a task would share the locks, the transaction and the interrupt of the waiting
 * one. So a worker waits for a latch here. All other threads use the JDK's wait.
 */
public final class Waiting {
  /** A timeout that never ends. */
  static final long FOREVER = Long.MAX_VALUE;

  private Waiting() {}

  /** As {@link CompletableFuture#join}. */
  @CanIgnoreReturnValue
  public static <T extends @Nullable Object> T join(CompletableFuture<T> future) {
    if (needsLatch(future)) {
      parkUninterruptibly(future);
    }
    return future.join();
  }

  /** As {@link Future#get()}. */
  @CanIgnoreReturnValue
  public static <T extends @Nullable Object> T get(Future<T> future)
      throws InterruptedException, ExecutionException {
    if (future instanceof CompletableFuture<T> stage && needsLatch(stage)) {
      park(stage, FOREVER);
    }
    return future.get();
  }

  /** As {@link Future#get(long, TimeUnit)}. */
  @CanIgnoreReturnValue
  public static <T extends @Nullable Object> T get(Future<T> future, long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (future instanceof CompletableFuture<T> stage && needsLatch(stage)) {
      park(stage, unit.toNanos(timeout));
      return future.get(0, unit);
    }
    return future.get(timeout, unit);
  }

  /** Waits until a future has completed in any way, and returns whether it has in time. */
  @CanIgnoreReturnValue
  public static boolean await(Future<?> future, long timeoutNanos) throws InterruptedException {
    try {
      get(future, timeoutNanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | CancellationException e) {
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }

  /** As {@link #await}, but an interrupt does not end the wait; it stays set. */
  @CanIgnoreReturnValue
  public static boolean awaitUninterruptibly(Future<?> future, long timeoutNanos) {
    long start = System.nanoTime();
    boolean isInterrupted = false;
    try {
      while (true) {
        try {
          return await(future, Math.max(0, timeoutNanos) - (System.nanoTime() - start));
        } catch (InterruptedException e) {
          isInterrupted = true;
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** A future of ours parks by itself, and may have tasks of its own call to run first. */
  private static boolean needsLatch(CompletableFuture<?> future) {
    return !(future instanceof ParkingFuture) && wouldRunOtherTasks(future);
  }

  /** Whether the JDK's wait for a future could run other tasks on the calling thread. */
  static boolean wouldRunOtherTasks(CompletableFuture<?> future) {
    return Thread.currentThread() instanceof ForkJoinWorkerThread && !future.isDone();
  }

  static void parkUninterruptibly(CompletableFuture<?> future) {
    boolean isInterrupted = false;
    while (!future.isDone()) {
      try {
        park(future, FOREVER);
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Parks until the future is done or the time has passed. A result wins over an interrupt. */
  static void park(CompletableFuture<?> future, long timeoutNanos) throws InterruptedException {
    if (timeoutNanos <= 0) {
      return;
    }
    Latch latch = new Latch(timeoutNanos);
    CompletableFuture<Boolean> left = new CompletableFuture<>();
    var _ = CompletableFuture.anyOf(left, future).whenComplete((any, e) -> latch.open());
    try {
      blockWithSpareThread(latch);
      if (!latch.hasBlocked) {
        latch.block();
      }

    } finally {
      left.complete(true); // Removes the dependent, so that repeated waits do not pile up.
    }
    if (latch.wasInterrupted) {
      if (!future.isDone()) {
        throw new InterruptedException();
      }
      Thread.currentThread().interrupt();
    }
  }

  /** Returns without a wait if the pool cannot replace the calling worker. */
  private static void blockWithSpareThread(Latch latch) {
    try {
      ForkJoinPool.managedBlock(latch);
    } catch (RejectedExecutionException | OutOfMemoryError refusal) {
      // The pool is at its limit, or could not start a thread.
      warnOfRefusal();
    } catch (InterruptedException e) {
      // The pool is stopping.
    }
  }

  private static void warnOfRefusal() {
    try {
      SpareThreadWarning.SHARED.noteRefusal(System.nanoTime());
    } catch (Throwable noLog) {
      // The heap may be full. The wait must go on.
    }
  }

  /** One wait. It records an interrupt, since a stopping pool throws that exception too. */
  private static final class Latch implements ForkJoinPool.ManagedBlocker {
    private final CountDownLatch done = new CountDownLatch(1);
    private final long timeoutNanos;
    boolean hasBlocked;
    boolean wasInterrupted;

    Latch(long timeoutNanos) {
      this.timeoutNanos = timeoutNanos;
    }

    void open() {
      done.countDown();
    }

    @Override
    public boolean isReleasable() {
      return done.getCount() == 0;
    }

    @Override
    @CanIgnoreReturnValue
    public boolean block() {
      hasBlocked = true;
      try {
        if (timeoutNanos == FOREVER) {
          done.await();
        } else {
          boolean _ = done.await(timeoutNanos, TimeUnit.NANOSECONDS);
        }
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
      return true;
    }
  }
}
