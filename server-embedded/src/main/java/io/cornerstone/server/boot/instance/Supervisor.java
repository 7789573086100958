package io.cornerstone.server.boot.instance;

import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.server.boot.runtime.LackOfHeap;
import io.cornerstone.server.env.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Starts an instance again after an error, and gives up if the errors do not end. The error may be
 * a lack of heap. So the thread waits from the start, reporting a failure allocates nothing, and a
 * stop is repeated until there is enough heap for it. Thread-safe.
 *
 * <pre>
 * running    → restarting  a failure is reported
 * restarting → running     the parts have stopped and started again
 * running    → dismissed   the owner ends the instance
 * restarting → dismissed   likewise, or it gives up; this thread then ends the instance
 * </pre>
 */
final class Supervisor {
  /** With the pauses between them, this many failures take at least a minute by default. */
  static final int FAILURES_MAX = 30;

  /** The steps, which run on the supervisor's thread. */
  interface Steps {
    /**
     * Stops all that {@link #start} has started, also if that has failed. Must be idempotent.
     *
     * @param failures how many there have been in a row, with this one; 0 if the owner has asked
     *     for the stop
     */
    void stop(Throwable cause, int failures);

    void start() throws Exception;

    /**
     * Ends the instance after a stop. Must be idempotent.
     *
     * @param cause null if the owner has asked for the end
     */
    void end(@Nullable Throwable cause);

    /**
     * Tells the application of the end while a step hangs. Runs on another thread, and must not
     * block.
     */
    void giveUp(Throwable cause);
  }

  private final Steps steps;
  private final Clock clock;
  private final long pause;
  private final Duration restartMax;
  private final Runnable stop = this::stop; // Created while there is heap.
  private final Runnable end = this::end;
  private final Runnable endWatch = this::endWatch;
  private volatile @Nullable Throwable failure;
  private volatile boolean isFinal; // No start can overcome the failure.
  private volatile boolean isDismissed;
  private boolean isRestarting;
  private int failures;
  private @Nullable CompletableFuture<Void> restart; // While one is in progress.

  /**
   * @param pause between two starts, in nanoseconds
   * @param restartMax for one stop and start, which may hang on a disk
   */
  Supervisor(Steps steps, Clock clock, long pause, Duration restartMax) {
    this.restartMax = restartMax;
    this.steps = steps;
    this.clock = clock;
    this.pause = pause;
  }

  /** Occupies a thread until the instance ends. */
  void start(Executor thread) {
    LackOfHeap.prepare();
    thread.execute(this::supervise);
  }

  synchronized void failed(Throwable cause) {
    if (failure == null) {
      failure = cause;
    }
    notifyAll();
  }

  /** Like {@link #failed}, but the instance does not start again. */
  synchronized void failedForGood(Throwable cause) {
    isFinal = true;
    failed(cause);
  }

  boolean hasFailed() {
    return failure != null;
  }

  /** Returns true if the caller must end the instance, and false if this thread does. */
  synchronized boolean dismiss() {
    isDismissed = true;
    isRestarting |= failure != null;
    notifyAll();
    return !isRestarting;
  }

  private void supervise() {
    long startedAt = clock.monotonicNanos();
    while (awaitFailure()) {
      final boolean isInRow = clock.monotonicNanos() - startedAt < FAILURES_MAX * pause;
      failures = isInRow ? failures + 1 : 1;
      isFinal |= failures >= FAILURES_MAX;
      try {
        LackOfHeap.outlast(stop);
      } catch (RuntimeException | Error e) {
        failure = e; // Ports or files may still be in use.
        isFinal = true;
      }
      if (isFinal || !awaitStart(failures == 1 ? 0 : pause)) {
        LackOfHeap.outlast(end);
        LackOfHeap.outlast(endWatch);
        return;
      }
      try {
        steps.start();
      } catch (Exception | Error e) {
        failed(e);
      }
      LackOfHeap.outlast(endWatch);
      startedAt = clock.monotonicNanos();
    }
  }

  /** Returns false if the owner ends the instance. */
  private synchronized boolean awaitFailure() {
    if (isRestarting && isDismissed) {
      return true; // The owner did not wait for the start.
    }
    isRestarting = false;
    while (failure == null && !isDismissed) {
      await(0);
    }
    isRestarting |= !isDismissed;
    return isRestarting;
  }

  /** Returns false if the instance must not start. */
  private synchronized boolean awaitStart(long nanos) {
    final long until = clock.monotonicNanos() + nanos;
    for (long left = nanos; left > 0 && !isDismissed; left = until - clock.monotonicNanos()) {
      await(Math.max(1, left / 1_000_000));
    }
    failure = null;
    return !isDismissed;
  }

  @SuppressWarnings("WaitNotInLoop") // The callers have the loops.
  private void await(long millis) {
    try {
      wait(millis);
    } catch (InterruptedException | OutOfMemoryError e) {
      // Like the other threads of an instance, this one ignores interrupts.
    }
  }

  private void watch() {
    if (restart == null || (restart.isDone() && !isFinal)) { // A timeout may have lacked heap.
      final CompletableFuture<Void> done = new CompletableFuture<>();
      var _ = done.exceptionally(late -> hangs());
      restart = TimerThread.orTimeout(done, restartMax);
    }
  }

  private @Nullable Void hangs() {
    final Throwable cause =
        new IllegalStateException("the instance did not start again within " + restartMax, failure);
    failedForGood(cause);
    steps.giveUp(cause);
    return null;
  }

  private void endWatch() {
    if (restart != null) {
      restart.complete(null);
      restart = null;
    }
  }

  private void stop() {
    watch();
    final Throwable cause = failure;
    if (cause == null) {
      steps.stop(new IllegalStateException("the instance is closed while it starts again"), 0);
    } else {
      steps.stop(cause, failures);
    }
  }

  private void end() {
    steps.end(isFinal ? failure : null);
  }
}
