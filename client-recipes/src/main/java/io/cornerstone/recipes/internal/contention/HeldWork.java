package io.cornerstone.recipes.internal.contention;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.Delays;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.Slot;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs work under a hold, and stops it before the guaranteed time of the hold ends.
 *
 * <p>A watchdog sleeps until the guaranteed lifetime of the hold has shrunk to the safety margin.
 * If the session was renewed meanwhile, it sleeps again.
 */
public final class HeldWork {
  private static final Duration MARGIN_MAX = Duration.ofSeconds(1);
  private static final int MARGIN_SHARE = 4;

  private final Hold hold;
  private final Duration margin;
  private final Runnable stop;
  private final Executor timers;
  private final ReentrantLock lock = new ReentrantLock();
  private final Slot lossListener = new Slot();
  private final Slot timer = new Slot();

  /** Both guarded by the lock. At most one becomes true. */
  private boolean isStopped;

  private boolean isEnded;

  private HeldWork(Hold hold, Runnable stop, Executor timers) {
    this.hold = hold;
    this.margin = marginFor(hold.remaining());
    this.stop = stop;
    this.timers = timers;
  }

  /**
   * The guaranteed time that must remain while work runs: one second, or a quarter of the time that
   * remains at its start if that is less.
   */
  public static Duration marginFor(Duration remaining) {
    Duration share = remaining.dividedBy(MARGIN_SHARE);
    return share.compareTo(MARGIN_MAX) < 0 ? share : MARGIN_MAX;
  }

  /** See {@link Hold#call}. */
  public static <T> T call(Hold hold, Callable<? extends T> work) throws Exception {
    Thread caller = Thread.currentThread();
    HeldWork watchdog = new HeldWork(hold, caller::interrupt, Runnable::run);
    watchdog.start();
    if (watchdog.isStopped()) {
      watchdog.end();
      Thread.interrupted();
      throw watchdog.lost(null);
    }
    T result;
    try {
      result = work.call();
    } catch (Exception | Error e) {
      if (watchdog.end()) {
        throw e;
      }
      Thread.interrupted(); // The watchdog's, which has done its work.
      throw watchdog.lost(e);
    }
    if (watchdog.end()) {
      return result;
    }
    Thread.interrupted();
    throw watchdog.lost(null);
  }

  /** See {@link Hold#callAsync}. */
  public static <T> CompletableFuture<T> callAsync(
      Client client, Hold hold, Supplier<? extends CompletableFuture<T>> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    HeldWork watchdog =
        new HeldWork(
            hold,
            () -> client.callbackExecutor().execute(() -> stopped.complete(null)),
            client.callbackExecutor());
    watchdog.start();
    if (watchdog.isStopped()) {
      watchdog.end();
      return CompletableFuture.failedFuture(watchdog.lost(null));
    }
    CompletableFuture<T> running;
    try {
      running = requireNonNull(work.get(), "the work returned no future");
    } catch (RuntimeException e) {
      watchdog.end();
      return CompletableFuture.failedFuture(e);
    }
    var unusedStop = stopped.thenRun(() -> running.cancel(true));
    var unusedCancel = result.whenComplete((value, failure) -> running.cancel(true));
    var unusedEnd =
        running.whenComplete(
            (value, failure) -> {
              if (!watchdog.end()) {
                result.completeExceptionally(watchdog.lost(failure));
              } else if (failure != null) {
                result.completeExceptionally(Retry.unwrap(failure));
              } else {
                result.complete(value);
              }
            });
    return result;
  }

  private void start() {
    lossListener.put(hold.onLost(cause -> stop()));
    check();
  }

  /**
   * Stops the work if the guaranteed time is below the margin. Otherwise checks again when it could
   * be.
   */
  private void check() {
    Duration left = hold.remaining().minus(margin);
    if (left.isNegative() || left.isZero()) {
      stop();
      return;
    }
    CompletableFuture<Boolean> pause = Delays.timer(left, timers);
    var unused =
        pause.thenAccept(
            isOver -> {
              if (isOver) {
                check();
              }
            });
    timer.put(() -> pause.complete(false));
  }

  private void stop() {
    lock.lock();
    try {
      if (!isStopped && !isEnded) {
        isStopped = true;
        stop.run();
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean isStopped() {
    lock.lock();
    try {
      return isStopped;
    } finally {
      lock.unlock();
    }
  }

  /** Ends the watch over the work. @return whether the hold was certain until now */
  @CanIgnoreReturnValue
  private boolean end() {
    if (!hold.isHeld()) {
      stop();
    }
    lossListener.close();
    timer.close();
    lock.lock();
    try {
      isEnded = !isStopped;
      return isEnded;
    } finally {
      lock.unlock();
    }
  }

  private HoldLostException lost(@Nullable Throwable cause) {
    HoldLostException lost =
        new HoldLostException("the hold was not certain until the end of the work: " + hold.key());
    if (cause != null) {
      lost.initCause(cause);
    }
    return lost;
  }
}
