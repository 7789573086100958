package io.cornerstone.recipes.internal.work;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.hold.HeldWork;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Work that lasts from one callback of the user to another, and has no thread in between. The
 * second callback runs if the first one has returned, whatever the interceptor does.
 */
public final class CallbackTerm {
  private final Tasks tasks;
  private final Task opening;
  private final Task closing;
  private final Task closingDirectly;
  private final boolean isStrict;
  private final CompletableFuture<Void> mustEnd = new ParkingFuture<>();
  private final CompletableFuture<WorkEnd> ended = new End();
  private final AtomicBoolean isInterrupted = new AtomicBoolean();
  private volatile boolean isOpen; // The second callback is due, and has not begun.

  /**
   * Cancelling this future only asks the term to end. So a release of the hold waits until the
   * second callback has returned.
   */
  private final class End extends ParkingFuture<WorkEnd>
      implements HeldWork.QuickToCancel, HeldWork.OfTasks {
    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      mustEnd.complete(null); // The hold itself interrupts the first callback.
      return false;
    }

    @Override
    public boolean isThreadGone() {
      return hasLostThread();
    }
  }

  private CallbackTerm(Tasks tasks, WorkId id, boolean isStrict) {
    this.tasks = tasks;
    this.opening = tasks.createCallback(id);
    this.closing = tasks.createCallback(id);
    this.closingDirectly = tasks.createLoop(id);
    this.isStrict = isStrict;
  }

  /** Creates a term. Closing interrupts its second callback, as it interrupts other work. */
  public static CallbackTerm of(Tasks tasks, WorkId id) {
    return new CallbackTerm(tasks, id, false);
  }

  /**
   * Creates a term for work that must have stopped before a successor starts. Closing does not
   * interrupt the second callback. The second callback also runs if the first one has thrown.
   */
  public static CallbackTerm strict(Tasks tasks, WorkId id) {
    return new CallbackTerm(tasks, id, true);
  }

  /**
   * Calls {@code onBegin} under the hold. Calls {@code onEnd} after {@link #end}, and before the
   * hold becomes unsafe. The result completes when no further callback will run.
   */
  public CompletableFuture<WorkEnd> start(Hold hold, Task.Code onBegin, Task.Code onEnd) {
    return hold.callAsync(() -> begin(hold, onBegin, onEnd))
        .exceptionally(holdLoss -> ended.getNow(WorkEnd.CutOff.NOT_BEGUN));
  }

  private CompletableFuture<WorkEnd> begin(Hold hold, Task.Code onBegin, Task.Code onEnd) {
    tasks.expect(ended);
    WorkMeter meter = tasks.startMeter(opening.id());
    // A term never ends by itself. If its second callback has returned, it was told to stop.
    var _ =
        ended.thenAccept(
            end -> meter.count(end instanceof WorkEnd.Returned ? WorkEnd.CutOff.STOPPED : end));
    Task.Code open =
        () -> {
          isOpen |= isStrict;
          onBegin.run();
          isOpen = true;
        };
    var _ =
        tasks
            .start(opening, hold, open)
            .thenCompose(first -> close(first, onEnd))
            .thenAccept(ended::complete);
    return ended;
  }

  private CompletableFuture<WorkEnd> close(WorkEnd first, Task.Code onEnd) {
    if (!isOpen) {
      return ParkingFuture.completedFuture(first);
    } else if (first instanceof WorkEnd.Returned) {
      return mustEnd.thenCompose(now -> callOnEnd(onEnd));
    }
    return callOnEnd(onEnd).thenApply(last -> combine(first, last));
  }

  /** If the interceptor fails before it proceeds, the callback runs without it. */
  private CompletableFuture<WorkEnd> callOnEnd(Task.Code onEnd) {
    Task.Code code =
        () -> {
          isOpen = false;
          onEnd.run();
        };
    return tasks
        .startCleanUp(closing, !isStrict, code)
        .thenCompose(intercepted ->
            isOpen
                ? tasks
                    .startCleanUp(closingDirectly, !isStrict, code)
                    .thenApply(direct -> combine(intercepted, direct))
                : ParkingFuture.completedFuture(intercepted));
  }

  /** The first failure counts, since it has often caused the second. */
  private static WorkEnd combine(WorkEnd first, WorkEnd last) {
    if (!(first instanceof WorkEnd.Failed failed)) {
      return last instanceof WorkEnd.Returned ? first : last;
    }
    if (last instanceof WorkEnd.Failed also && !also.failure().equals(failed.failure())) {
      failed.failure().addSuppressed(also.failure());
    }
    return first;
  }

  /** Whether the hold, the closing or {@link #end} has asked this term to end. */
  public boolean isToldToEnd() {
    return mustEnd.isDone() || opening.wasInterrupted();
  }

  /**
   * Interrupts the first callback if it still runs on another thread, and then calls the second.
   */
  public void end() {
    mustEnd.complete(null);
    // The callback is interrupted only once, so that its cleaning up is not broken off.
    if (!opening.isOfCaller() && isInterrupted.compareAndSet(false, true)) {
      opening.stop();
    }
  }

  /** Gives up a callback that has called {@code System.exit}, and returns whether one has. */
  public boolean endIfThreadGone() {
    boolean isGone = hasLostThread();
    if (isGone) {
      ended.complete(WorkEnd.CutOff.STOPPED);
    }
    return isGone;
  }

  private boolean hasLostThread() {
    return opening.isThreadGone() || closing.isThreadGone() || closingDirectly.isThreadGone();
  }
}
