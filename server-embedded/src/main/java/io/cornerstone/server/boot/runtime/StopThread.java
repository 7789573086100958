package io.cornerstone.server.boot.runtime;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stops a server after its first failure. That may be a lack of heap, which the application has
 * caused and survives. So the thread waits from the start, reporting a failure allocates nothing,
 * and the stop is repeated until there is enough heap for it. Thread-safe.
 */
public final class StopThread {
  private final CountDownLatch decided = new CountDownLatch(1);
  private volatile @Nullable Throwable failure;

  /**
   * Occupies a thread until a failure is handled, or until {@link #dismiss}.
   *
   * @param stop must be idempotent
   */
  public void start(Executor thread, Consumer<Throwable> stop) {
    LackOfHeap.prepare();
    final Runnable step = () -> awaitAndStop(stop); // Created while there is heap.
    thread.execute(() -> LackOfHeap.outlast(step));
  }

  private void awaitAndStop(Consumer<Throwable> stop) {
    awaitDecision();
    final Throwable cause = failure;
    if (cause != null) {
      stop.accept(cause);
    }
  }

  private void awaitDecision() {
    while (true) {
      try {
        decided.await();
        return;
      } catch (InterruptedException e) {
        // Like the other threads of a member, this one ignores interrupts.
      }
    }
  }

  public synchronized void failed(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
    decided.countDown();
  }

  @Nullable Throwable failure() {
    return failure;
  }

  public boolean hasFailed() {
    return failure != null;
  }

  /** Frees the thread, since the server ends in another way. */
  public void dismiss() {
    decided.countDown();
  }
}
