package io.cornerstone.client.lease;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A lease that the client keeps alive. Thread-safe.
 *
 * <p>Lifetimes are measured on the monotonic clock of this process, from when the last confirmed
 * renewal was <em>sent</em>. The lease therefore lives at the server at least as long as this
 * handle reports. A lost handle stays lost, even if the server still has the lease.
 *
 * <p>The monotonic clock may stop while the machine is suspended. If the wall clock moves ahead of
 * it, the lease becomes {@link LeaseState.AtRisk} with no remaining lifetime, and is renewed at
 * once. Setting the wall clock has the same effect and no other.
 */
public interface KeepAlive extends AutoCloseable {
  /** The id of the lease. */
  LeaseId id();

  /**
   * The current state. It is exact at every moment, also right after the process was suspended: a
   * lease whose lifetime has passed is never reported as active.
   */
  LeaseState state();

  /** Guaranteed remaining lifetime; zero if nothing is guaranteed or the lease has ended. */
  Duration remaining();

  /** Completes with the final state, {@link LeaseState.Lost} or {@link LeaseState.Closed}. */
  CompletableFuture<LeaseState> ended();

  /**
   * What is known about a loss beyond its {@link LeaseState.LostCause}, as a text for people.
   * Present if the lease was lost because the cluster has another history, as after a restore from
   * a backup.
   */
  default Optional<String> lossDetail() {
    return Optional.empty();
  }

  /**
   * Finds out whether the cluster still has the history in which this handle was created, and was
   * not restored from a backup since. Also works after a loss. Waits while the cluster is
   * unreachable, until the future is cancelled; does not complete once the client is closed.
   *
   * @return true if the cluster has responded and shows no sign of another history
   */
  default CompletableFuture<Boolean> isSameHistory() {
    return CompletableFuture.completedFuture(false);
  }

  /**
   * Stops renewing the lease. The lease is not revoked; it expires. Does nothing when repeated or
   * when the lease is lost.
   */
  @Override
  void close();

  /** Receives changes of state. */
  @FunctionalInterface
  interface Listener {
    /** Called after each change. No call follows {@code Lost} or {@code Closed}. */
    void onState(LeaseState state);
  }
}
