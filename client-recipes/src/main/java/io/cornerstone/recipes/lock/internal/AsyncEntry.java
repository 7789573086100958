package io.cornerstone.recipes.lock.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.context.Execution.Reason;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Lifecycle;
import io.cornerstone.recipes.internal.hold.HeldWork;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.FairGate;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One piece of work under an {@link AsyncLock}. Its owner calls {@link #begin} at most once, and
 * then {@link #leave} exactly once, when the work has really ended.
 */
public final class AsyncEntry {
  private final AsyncLock access;
  private final @Nullable AsyncEntry outer;
  private final Hold hold;

  /** What the outermost entry of this hold has taken. This entry may ask for a part of it. */
  private final ClusterLock taken;

  /** Gives up what this entry has taken. */
  private final Supplier<CompletableFuture<ReleaseOutcome>> release;

  /** Concurrent parts of the work that enter the lock again exclude each other here. */
  private final FairGate nestedGate = new FairGate(1);

  private final Execution execution;
  private final Slot closing = new Slot();
  private final LockedRun run;

  private volatile boolean hasLeft;
  private volatile CompletableFuture<Void> watched = ParkingFuture.completedFuture(null);

  private final CompletableFuture<Void> unsafe = new ParkingFuture<>();

  private final CompletableFuture<Void> running = new Running();
  private volatile @Nullable Thread borrower; // See lendToThread.

  /** Cancelling it only asks the work to stop, so that the hold waits for the real end. */
  private final class Running extends ParkingFuture<Void> implements HeldWork.SometimesOnThread {
    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      if (!isDone()) {
        execution.stop(Reason.HOLD_LOST);
        unsafe.complete(null);
      }
      return false;
    }

    @Override
    public boolean isOnCallingThread() {
      return Thread.currentThread().equals(borrower);
    }
  }

  private AsyncEntry(
      AsyncLock access,
      @Nullable AsyncEntry outer,
      Hold hold,
      ClusterLock taken,
      Supplier<CompletableFuture<ReleaseOutcome>> release) {
    this.access = access;
    this.outer = outer;
    this.hold = hold;
    this.taken = taken;
    this.release = release;
    this.execution = new Execution(Environment.of(access.context().client()), HeldWork.MARGIN_MAX);
    this.run = new LockedRun(access.context(), access.cluster().title(), access.holdTimeout());
  }

  /** Takes over a hold. Releases it and throws if the coordinator is closing. */
  static AsyncEntry outermost(
      AsyncLock access,
      @Nullable AsyncEntry outer,
      Hold hold,
      Registration claim,
      Registration turn,
      boolean isOfWork) {
    Context context = access.context();
    CompletableFuture<Void> left = new ParkingFuture<>();
    context.work().beginWithoutThread(access.cluster().title(), left);
    Lifecycle.Part part;
    try {
      // The hold of work that still runs is never released: a successor would work beside it.
      part =
          context
              .lifecycle()
              .add(
                  Lifecycle.Phase.RELEASE,
                  () -> left.isDone() ? hold.release() : ParkingFuture.completedFuture(null),
                  isOfWork);
    } catch (IllegalStateException closed) {
      left.complete(null);
      hold.release();
      throw closed;
    }
    Registration record = access.lock().recordAtGate(hold);
    Supplier<CompletableFuture<ReleaseOutcome>> release =
        () -> {
          left.complete(null);
          record.close();
          claim.close();
          return answerOf(
                  context.client(), hold.release().whenComplete((how, failure) -> part.forget()))
              .whenComplete((done, failure) -> turn.close());
        };
    return new AsyncEntry(access, outer, hold, access.cluster(), release);
  }

  /** In an outage the release continues in the background. */
  private static CompletableFuture<ReleaseOutcome> answerOf(
      Client client, CompletableFuture<ReleaseOutcome> release) {
    CompletableFuture<ReleaseOutcome> answered = release.copy();
    if (!answered.isDone()) {
      Timeouts.complete(client, answered, ReleaseOutcome.RELEASED, client.config().callTimeout());
    }
    return answered;
  }

  /** An entry for work that has entered this lock again. */
  AsyncEntry nested(AsyncLock again, @Nullable AsyncEntry innermost, Registration turn) {
    return new AsyncEntry(
        again,
        innermost,
        hold,
        taken,
        () -> {
          turn.close();
          return ParkingFuture.completedFuture(ReleaseOutcome.RELEASED);
        });
  }

  /** The innermost entry of this chain that still holds one of the names of a lock. */
  @Nullable AsyncEntry find(ClusterLock lock) {
    for (AsyncEntry entry = this; entry != null; entry = entry.outer) {
      if (!entry.running.isDone() && lock.overlaps(entry.taken)) {
        return entry;
      }
    }
    return null;
  }

  /** As {@link #find}, for the work that the calling thread runs at the moment. */
  static @Nullable AsyncEntry findHere(ClusterLock lock) {
    AsyncEntry innermost = WorkContext.current().innermost(AsyncEntry.class);
    return innermost == null ? null : innermost.find(lock);
  }

  boolean isShared() {
    return taken.isShared();
  }

  ClusterLock taken() {
    return taken;
  }

  FairGate nestedGate() {
    return nestedGate;
  }

  /**
   * Reports that the work begins, and returns its hold.
   *
   * @param onStop asks the work to end, where a thread would be interrupted; must not block
   * @throws HoldLostException if the work must not begin
   */
  public CoordinatedHold begin(Runnable onStop) {
    execution.whenStopped(onStop);
    watched = hold.callAsync(() -> running);
    if (watched.isDone()) {
      throw new HoldLostException("the hold was not certain before the work began", false);
    }
    run.begin(execution, hold);
    closing.put(
        access.context().lifecycle().onRefusal(true, () -> execution.stop(Reason.CANCELLED)));
    return access.wrap().apply(hold);
  }

  /** Runs an action when the work is stopped because its hold is lost or about to be. */
  public void whenUnsafe(Runnable action) {
    var _ = unsafe.thenRun(action);
  }

  /** The hold itself, which a thread may release while it is lent to it. */
  public Hold hold() {
    return hold;
  }

  /**
   * The context of the calling thread with this work inside it. A thread that enters it sees the
   * execution, and closing admits its calls, until the work has ended.
   */
  public WorkContext context() {
    BooleanSupplier hasEnded = () -> hasLeft;
    return WorkContext.current()
        .with(access.context().work(), hasEnded)
        .with(execution, hasEnded)
        .with(this, hasEnded);
  }

  /**
   * Makes the calling thread the holder, for a part of the work that may block, until it closes the
   * result. Its blocking calls enter the lock again, and a stop interrupts it.
   */
  public Registration lendToThread() {
    Acquisition lent =
        Acquisition.lent(access.context(), access.cluster().title(), hold, execution);
    Registration owner = access.lock().adopt(lent);
    Registration entered = context().enter();
    borrower = Thread.currentThread();
    if (execution.isStopped()) { // The stop may have come before this thread.
      Thread.currentThread().interrupt();
    }
    return () -> {
      borrower = null;

      entered.close();
      owner.close();
      lent.activity().end();
      Thread.interrupted(); // It was meant for the work.
    };
  }

  /**
   * Reports the end of the work, and releases the lock.
   *
   * @param failure what the work has thrown
   * @return what the caller must throw instead of the outcome of the work
   */
  public CompletableFuture<Optional<Throwable>> leave(@Nullable Throwable failure) {
    hasLeft = true;
    closing.close();
    run.close();
    execution.end();
    if (failure == null) {
      running.complete(null);
    } else {
      running.completeExceptionally(failure);
    }
    return watched
        .handle((done, thrown) -> thrown instanceof HoldLostException ? thrown : failure)
        .thenCompose(thrown ->
            release
                .get()
                .handle((outcome, refusal) -> {
                  if (outcome == ReleaseOutcome.ALREADY_LOST) {
                    run.noteLossAtRelease();
                  }
                  return run.objection(thrown).or(() -> ofRelease(refusal, failure));
                }));
  }

  private Optional<Throwable> ofRelease(@Nullable Throwable refusal, @Nullable Throwable ofWork) {
    return refusal == null || ofWork != null || access.context().lifecycle().isClosing()
        ? Optional.empty()
        : Optional.of(Failures.unwrap(refusal));
  }
}
