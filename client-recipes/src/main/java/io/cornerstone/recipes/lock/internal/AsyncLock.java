package io.cornerstone.recipes.lock.internal;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.FairGate;
import io.cornerstone.recipes.lock.internal.thread.BlockingLock;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A {@link CoordinatedAccess} for work that has no thread of its own. The Kotlin module builds its
 * suspending functions on it, and the Spring starter its locks for futures and Monos.
 *
 * <p>Such work waits in the same order as the threads of the process. A lock is reentrant along a
 * chain of {@linkplain AsyncEntry entries}, which the caller carries with the work.
 *
 * @param lock the lock of the threads, which this object keeps reachable
 * @param holdTimeout null if the work may run for any time
 * @param wrap makes the hold that the work gets
 */
public record AsyncLock(
    Context context,
    ClusterLock cluster,
    BlockingLock<Acquisition> lock,
    @Nullable Duration holdTimeout,
    Function<Hold, CoordinatedHold> wrap) {
  /**
   * The context of the calling thread, for work of a coordinator that goes on in other threads.
   * Closing admits the calls of a thread that has entered it.
   */
  public static WorkContext contextOfCaller(SessionKeeper sessions) {
    return WorkContext.current().with(Context.workOf(sessions));
  }

  /**
   * As {@link #enter}, for work that runs beside its caller. It waits for all holders, also for the
   * calling thread, which does not wait for it.
   */
  public CompletableFuture<Optional<AsyncEntry>> enterAlone(Duration timeout) {
    AsyncWait wait = newWait(timeout, null);
    return wait.start(lock.gate(), wait::requestFromCluster);
  }

  private AsyncWait newWait(@Nullable Duration timeout, @Nullable AsyncEntry outer) {
    Deadline deadline =
        timeout == null ? Deadline.ofRequest(context.client()) : context.deadline(timeout);
    context.lifecycle().requireAdmitted();
    context.waits().noteUse();
    return new AsyncWait(this, deadline, timeout == null, outer);
  }

  /**
   * Starts a wait. The result is empty if a try has found the lock taken, and fails with {@link
   * TimeoutException} when the time is over. If cancelling it succeeds, nothing stays behind.
   *
   * @param timeout null for a try
   * @param outer the innermost entry that the work is in, of any lock
   */
  public CompletableFuture<Optional<AsyncEntry>> enter(
      @Nullable Duration timeout, @Nullable AsyncEntry outer) {
    AsyncWait wait = newWait(timeout, outer);
    AsyncEntry held = outer == null ? null : outer.find(cluster);
    if (held == null) {
      if (timeout != null && cluster.isBlockedByCaller(lock)) {
        throw new IllegalStateException(
            "a coroutine would wait forever for %s, which its thread holds through a blocking call; use withLockSuspending for both, or neither%s"
                .formatted(Printable.of(cluster.title()), cluster.whyHeld()));
      }
      return wait.start(lock.gate(), wait::requestFromCluster);
    }
    if (!cluster.isPartOf(held.taken())) {
      throw new IllegalStateException(
          "this coroutine holds some of the %s through another call, and could deadlock; take all names in the outermost call"
              .formatted(Printable.of(cluster.title())));
    }
    if (held.isShared() && !cluster.isShared()) {
      if (timeout == null) {
        return ParkingFuture.completedFuture(Optional.empty());
      }
      throw new IllegalStateException(
          "work that holds the read lock would wait forever for " + Printable.of(cluster.title()));
    }
    Optional<FairGate> gate = held.isShared() ? Optional.empty() : Optional.of(held.nestedGate());
    return wait.start(gate, () -> wait.reenter(held));
  }

  /** The error for a wait that has timed out. Blocks while it reads the holder. */
  public TimeoutException late(@Nullable Duration timeout) throws InterruptedException {
    return cluster.late(
        timeout == null ? context.client().config().callTimeout() : timeout, lock.obstacle());
  }
}
