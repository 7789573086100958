package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.commit.LockScope;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.work.RunningWork.Activity;
import io.cornerstone.recipes.lock.internal.Acquisition;
import io.cornerstone.recipes.lock.internal.AsyncLock;
import io.cornerstone.recipes.lock.internal.AwaitedStage;
import io.cornerstone.recipes.lock.internal.ClusterLock;
import io.cornerstone.recipes.lock.internal.DetachedHold;
import io.cornerstone.recipes.lock.internal.KeptLocks;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.recipes.lock.internal.LockedRun;
import io.cornerstone.recipes.lock.internal.thread.BlockingLock;
import io.cornerstone.recipes.lock.internal.thread.KeepableLock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs work under a lock, one side of a read-write lock, or permits of a {@link Coordinator}. A
 * wait continues across outages and lost sessions, and leaves nothing behind when it ends.
 *
 * <pre>{@code
 * CoordinatedAccess both = coordinator.locks("accounts/7", "accounts/9");
 * both.run(Duration.ofSeconds(5), hold -> transfer());
 * }</pre>
 *
 * <p>Work runs on the calling thread. It is interrupted before the hold becomes unsafe, and the
 * call then throws {@link HoldLostException}. It also does if the work returns, and the release
 * finds that the hold's key was deleted. If closing interrupts it, the call throws {@link
 * InterruptedException} even if the work returns. The hold is released however the work ends.
 *
 * <p>With the Spring Boot starter, {@code run}, {@code call} and {@code runIfFree} of an exclusive
 * lock keep it until the open database transaction of the calling thread has ended. If the lock is
 * lost before the commit, that transaction is rolled back with {@link HoldLostException}. Permits
 * and read locks are released when the work ends.
 */
public class CoordinatedAccess {
  static {
    LockAccess.register(
        new LockAccess() {
          @Override
          public AsyncLock withoutThread(CoordinatedAccess access) {
            return access.withoutThread();
          }

          @Override
          public CoordinatedAccess ignoringTransactions(CoordinatedAccess access) {
            return new CoordinatedAccess(
                access.context, access.cluster, access.lock, access.holdTimeout, false);
          }

          @Override
          public Registration keep(CoordinatedAccess access) {
            return KeptLocks.of(access.context).keep(access.cluster, (KeepableLock<?>) access.lock);
          }
        });
  }

  private final Context context;
  private final ClusterLock cluster;
  private final BlockingLock<Acquisition> lock;
  private final @Nullable Duration holdTimeout;
  private final boolean joinsTransactions;

  /**
   * @param lock {@code cluster} itself, or a reentrant lock on it
   */
  CoordinatedAccess(Context context, ClusterLock cluster, BlockingLock<Acquisition> lock) {
    this(context, cluster, lock, null, cluster.isExclusive());
  }

  private CoordinatedAccess(
      Context context,
      ClusterLock cluster,
      BlockingLock<Acquisition> lock,
      @Nullable Duration holdTimeout,
      boolean joinsTransactions) {
    this.joinsTransactions = joinsTransactions;
    this.holdTimeout = holdTimeout;
    this.context = context;
    this.cluster = cluster;
    this.lock = lock;
  }

  /**
   * Runs work under the lock or the permits.
   *
   * @param timeout how long to wait for them; zero or more. It does not limit the work; {@link
   *     #withHoldTimeout} does. Even with a very short timeout, the call asks the cluster once, and
   *     waits up to a second for that answer.
   * @throws TimeoutException if they were not acquired; the message names a holder
   */
  public final <E extends Exception> void run(Duration timeout, CoordinatedHold.Work<E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    var _ = call(timeout, returningTrue(work));
  }

  /**
   * Runs work under the lock or the permits, and waits for them without a limit, also through an
   * outage. Prefer a timeout on a thread that serves a request.
   *
   * <p>If a Spring transaction will keep the lock, the wait ends after ten seconds, with the
   * starter's {@code LockTimeoutException}.
   *
   * <p>In Kotlin, {@code lock.run { }} calls this method, and not the scope function of that name.
   */
  public final void run(CoordinatedHold.Work<RuntimeException> work) throws InterruptedException {
    requireNonNull(work, "work");
    LockScope transaction = transaction().orElse(null);
    Acquisition acquisition;
    try {
      acquisition =
          transaction == null
              ? lock.acquire(Deadline.never(context.client()))
              : enter(transaction.waitLimit());
    } catch (TimeoutException e) {
      throw transaction == null
          ? new IllegalStateException("a wait without a limit has timed out", e)
          : transaction.late(e);
    }
    var _ = perform(acquisition, returningTrue(work));
  }

  /**
   * As {@link #run(Duration, CoordinatedHold.Work)}, and returns the result of the work.
   *
   * <p>If that result is a {@link CompletionStage}, the call blocks under the lock until the stage
   * has completed, normally or not, and then returns it. The stage must therefore not wait for this
   * lock. An interrupt or a hold timeout does not end that wait while the hold is safe. If the hold
   * is lost or about to be, the wait ends, and the stage is cancelled if it supports {@code
   * toCompletableFuture}.
   */
  public final <T extends @Nullable Object, E extends Exception> T call(
      Duration timeout, CoordinatedHold.Computation<T, E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    return perform(enter(timeout), work);
  }

  private Acquisition enter(Duration timeout) throws InterruptedException, TimeoutException {
    try {
      return lock.acquire(context.deadline(timeout));
    } catch (TimeoutException e) {
      throw cluster.late(timeout, lock.obstacle());
    }
  }

  /** The transaction of the calling thread, if it keeps this lock. */
  private Optional<LockScope> transaction() {
    return joinsTransactions ? context.transactions().lockScope() : Optional.empty();
  }

  /**
   * Runs work if the lock or the permits are free now, and returns whether it ran.
   *
   * @throws TimeoutException if the cluster does not answer within the client's call timeout
   */
  public final <E extends Exception> boolean runIfFree(CoordinatedHold.Work<E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    Optional<Acquisition> acquisition;
    try {
      acquisition = lock.tryAcquire(Deadline.ofRequest(context.client()));
    } catch (TimeoutException e) {
      throw cluster.late(context.client().config().callTimeout(), Optional.empty());
    }
    return acquisition.isPresent() && perform(acquisition.get(), returningTrue(work));
  }

  /**
   * Takes the lock or the permits, and returns a hold that the caller must close. The hold belongs
   * to no thread, so any thread can close it.
   *
   * <pre>{@code
   * try (CoordinatedHold permit = uploads.acquire(Duration.ofSeconds(5))) {
   *   upload();
   * }
   * }</pre>
   *
   * <p>The hold is not reentrant: until it is closed, all other calls wait, also those of this
   * thread. A loss interrupts only work that runs in {@link Hold#call}. Closing the coordinator
   * waits for the release. After the close timeout the hold is lost, and ends with the session.
   *
   * <p>If a lock was lost, its first {@code close} throws {@link HoldLostException}. It does not if
   * you have called any other method of the hold, since your code then takes care of a loss itself.
   * Permits never report a loss when they are closed.
   *
   * @param timeout how long to wait, as for {@link #run(Duration, CoordinatedHold.Work)}
   * @throws TimeoutException if they were not acquired; the message names a holder
   * @throws IllegalStateException if this thread would wait for a lock that it holds through {@code
   *     run} or {@code asLock} or that its transaction keeps, or if this object has a hold timeout
   */
  public final CoordinatedHold acquire(Duration timeout)
      throws InterruptedException, TimeoutException {
    Deadline deadline = context.deadline(timeout);
    requireNoHoldTimeout("acquire");
    if (cluster.isBlockedByCaller(lock)) {
      throw new IllegalStateException(
          "acquire is not reentrant, and would wait for %s, which this thread holds; use run or call%s"
              .formatted(Printable.of(cluster.title()), cluster.whyHeld()));
    }
    try {
      return handOver(cluster.acquireDetached(deadline));
    } catch (TimeoutException e) {
      throw cluster.late(timeout, lock.obstacleInCluster());
    }
  }

  /**
   * As {@link #acquire}, but only if the lock or the permits are free now. The result is empty if
   * they are taken, also by this thread. The caller must close a hold that it gets.
   *
   * @throws TimeoutException if the cluster does not answer within the client's call timeout
   * @throws IllegalStateException if this object has a hold timeout
   */
  public final Optional<CoordinatedHold> tryAcquire()
      throws InterruptedException, TimeoutException {
    requireNoHoldTimeout("tryAcquire");
    try {
      return cluster.tryAcquireDetached(Deadline.ofRequest(context.client())).map(this::handOver);
    } catch (TimeoutException e) {
      throw cluster.late(context.client().config().callTimeout(), Optional.empty());
    }
  }

  private void requireNoHoldTimeout(String method) {
    if (holdTimeout != null) {
      throw new IllegalStateException(
          "a hold timeout interrupts work, and %s has none; use run or call for %s"
              .formatted(method, Printable.of(cluster.title())));
    }
  }

  private CoordinatedHold handOver(DetachedHold own) {
    Runnable closeUnused = cluster.isLock() ? own::unlock : own::close;
    return new CoordinatedHold(
        context, own.hold(), new CoordinatedHold.Ending(own::release, own::close, closeUnused));
  }

  /**
   * Returns the same lock or permits, with a limit on how long work may run under them. Work that
   * takes longer is interrupted, its {@link CurrentWork#onStop} actions run, and its stack is
   * logged. It keeps the lock for as long as it still runs. The call then throws {@link
   * HoldTimeoutException}, even if the work returns. If the hold is lost too, it throws {@link
   * HoldLostException}.
   *
   * @param timeout positive; it counts from the start of the work
   */
  public final CoordinatedAccess withHoldTimeout(Duration timeout) {
    return new CoordinatedAccess(
        context,
        cluster,
        lock,
        Arguments.requirePositive(timeout, "hold timeout"),
        joinsTransactions);
  }

  private <T extends @Nullable Object, E extends Exception> T perform(
      Acquisition acquisition, CoordinatedHold.Computation<T, E> work)
      throws E, InterruptedException {
    Activity activity = acquisition.activity();
    CoordinatedHold hold = new CoordinatedHold(context.client(), acquisition.hold());
    LockedRun run = new LockedRun(context, cluster.title(), holdTimeout);
    CoordinatedHold.Computation<T, E> watched =
        same -> {
          try (run) {
            run.begin(activity.beginRun(), acquisition.hold());
            T returned = work.call(hold);
            if (returned instanceof CompletionStage<?> stage) {
              AwaitedStage.await(context.client(), stage);
            }
            return returned;
          }
        };
    T result;
    Registration release =
        () -> {
          if (!lock.release(acquisition)) {
            run.noteLossAtRelease();
          }
        };
    Registration keep = () -> keepForTransaction(run, acquisition);
    Registration entered = activity.enter();
    try (release;
        keep;
        entered) {
      result = hold.perform(watched);
    } catch (Throwable thrown) {
      // After a shutdown, the exception of the work says more than an InterruptedException.
      run.objection(thrown).ifPresent(Throwables::throwIfUnchecked);
      throw thrown;
    } finally {
      activity.clearInterrupt();
    }
    Throwable objection = run.objection(null).orElse(null);
    if (objection != null) {
      Throwables.throwIfUnchecked(objection);
      throw (InterruptedException) objection;
    }
    return result;
  }

  private void keepForTransaction(LockedRun run, Acquisition acquisition) {
    LockScope open = transaction().orElse(null);
    if (open != null && lock instanceof KeepableLock<?> reentrant) {
      KeptLocks.of(context).keepAfter(run, acquisition, cluster, reentrant, open);
    }
  }

  private AsyncLock withoutThread() {
    return new AsyncLock(
        context,
        cluster,
        lock,
        holdTimeout,
        hold -> new CoordinatedHold(context.client(), hold, false));
  }

  private static <E extends Exception> CoordinatedHold.Computation<Boolean, E> returningTrue(
      CoordinatedHold.Work<E> work) {
    return hold -> {
      work.run(hold);
      return true;
    };
  }
}
