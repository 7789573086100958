package io.cornerstone.internal.environment;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A future whose waiting thread runs the tasks that lead to its completion. That saves a switch to
 * the callback executor for each of them.
 *
 * <p>The callback executor runs a task if no thread waits, or if the user has added a stage. The
 * thread that received an answer never does: a stage added at that moment would run there.
 */
public class WaiterFuture<T> extends ParkingFuture<T> {
  private static final Runnable NOTHING = () -> {};

  private volatile Executor fallback;

  /** The first thread that has waited. */
  private volatile @Nullable Waiter waiter;

  /** The last task that the fallback has got. A thread that waits later may run it. */
  private volatile @Nullable Runnable dispatched;

  private volatile int ownStages;

  public WaiterFuture(Executor callbacks) {
    this.fallback = callbacks;
  }

  /**
   * Lets a call of the client complete on another executor, such as the {@link #dispatch} of a
   * future that depends on it. Has no effect on a future that a wrapper has made, or that has a
   * stage already.
   */
  public static <R> CompletableFuture<R> completeOn(Executor executor, CompletableFuture<R> call) {
    if (call instanceof WaiterFuture<R> own && own.getNumberOfDependents() == 0) {
      own.fallback = executor;
    }
    return call;
  }

  /**
   * Declares that the stages so far run no code of the user, so the waiting thread may run them.
   */
  public final void markOwnStages() {
    ownStages = getNumberOfDependents();
  }

  /**
   * Runs a task on the waiting thread, or else on the callback executor. Tasks can overtake each
   * other. A thread that begins to wait may run the last task again, so it must be idempotent.
   */
  public final void dispatch(Runnable task) {
    Waiter waiting = waiter;
    if (waiting == null || hasStageOfUser() || !waiting.next.complete(task)) {
      dispatched = task;
      fallback.execute(task);
    }
  }

  private boolean hasStageOfUser() {
    return getNumberOfDependents() > ownStages + 1; // The waiter has added one.
  }

  @Override
  public final T join() {
    if (isFirstToWait()) {
      Waiter waiting = beginWaiting();
      try {
        do {
          Waiting.join(waiting.next).run();
        } while (waiting.continues());
      } catch (RuntimeException | Error e) {
        waiting.leave();
        throw e;
      }
    }
    return super.join();
  }

  @Override
  public final T get() throws InterruptedException, ExecutionException {
    if (isFirstToWait()) {
      Waiter waiting = beginWaiting();
      try {
        do {
          Waiting.get(waiting.next).run();
        } while (waiting.continues());
      } catch (InterruptedException e) {
        waiting.leave();
        Thread.currentThread().interrupt(); // Thrown again below, unless there is a result.
      } catch (RuntimeException | Error e) {
        waiting.leave();
        throw e;
      }
    }
    return super.get();
  }

  @Override
  public final T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!isFirstToWait()) {
      return super.get(timeout, unit);
    }
    long nanos = Math.max(0, unit.toNanos(timeout));
    long start = System.nanoTime();
    Waiter waiting = beginWaiting();
    try {
      do {
        Waiting.get(waiting.next, nanos - (System.nanoTime() - start), TimeUnit.NANOSECONDS).run();
      } while (waiting.continues());
    } catch (InterruptedException e) {
      waiting.leave();
      Thread.currentThread().interrupt();
      return super.get(); // Throws it again, unless there is a result.
    } catch (TimeoutException e) {
      waiting.leave(); // There may be a result: a slow stage delays the one that wakes this thread.
    } catch (RuntimeException | Error e) {
      waiting.leave();
      throw e;
    }
    return super.get(0, unit);
  }

  /** Two threads may both get true. That is safe: the stage that each adds wakes it in any case. */
  private boolean isFirstToWait() {
    return waiter == null && !isDone();
  }

  private Waiter beginWaiting() {
    if (fallback instanceof SystemEnvironment environment) {
      environment.noteWait();
    }
    Waiter waiting = new Waiter();
    CompletableFuture<Boolean> _ = handle((value, failure) -> waiting.next.complete(NOTHING));
    waiter = waiting;
    Runnable task = dispatched;
    if (task != null && !hasStageOfUser()) {
      waiting.next.complete(task);
    }
    return waiting;
  }

  private final class Waiter {
    /** Passes one task to the thread. Done while the thread runs it, and after its wait. */
    volatile CompletableFuture<Runnable> next = new ParkingFuture<>();

    /** Returns whether the thread waits for another task. */
    boolean continues() {
      if (isDone()) {
        return false;
      }
      next = new ParkingFuture<>();
      if (isDone()) { // The stage may have found the previous one.
        next.complete(NOTHING);
      }
      return true;
    }

    /** Runs a task that has arrived together with a timeout, an interrupt or an error. */
    void leave() {
      next.complete(NOTHING);
      Waiting.join(next).run();
    }
  }
}
