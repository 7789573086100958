package io.cornerstone.recipes.lock.internal.thread;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.FairGate;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Acquires a lock or permits for the calling thread.
 *
 * @param <A> one acquisition
 */
public interface BlockingLock<A> {
  A acquire(Deadline deadline) throws InterruptedException, TimeoutException;

  /** Acquires only if that needs no wait for others. Times out if the cluster does not answer. */
  Optional<A> tryAcquire(Deadline limit) throws InterruptedException, TimeoutException;

  /** Undoes an acquisition of the calling thread. Returns false if its hold was lost before. */
  @CanIgnoreReturnValue
  boolean release(A acquisition);

  /**
   * Lets the calling thread enter a reentrant lock that others have acquired for it, until it
   * closes the result. That releases nothing.
   */
  default Registration adopt(A acquisition) {
    return () -> {};
  }

  /** The gate that a caller passes before it contends in the cluster, if there is one. */
  default Optional<FairGate> gate() {
    return Optional.empty();
  }

  /**
   * Records the hold of work without a thread that has passed the {@link #gate}. The result must be
   * closed before that work leaves the gate.
   */
  default Registration recordAtGate(Hold hold) {
    return () -> {};
  }

  /** Whether the calling thread holds either side of a reentrant lock. */
  default boolean isHeldByCaller() {
    return false;
  }

  /** A thread of this process that holds the lock exclusively. */
  default Optional<Thread> localHolder() {
    return Optional.empty();
  }

  /** What keeps a caller from the lock in the cluster: a {@link #localHolder} with a valid hold. */
  default Optional<LocalObstacle> obstacleInCluster() {
    return Optional.empty();
  }

  /** What keeps a caller from the lock if that caller has to pass the {@link #gate} first. */
  default Optional<LocalObstacle> obstacle() {
    return obstacleInCluster();
  }
}
