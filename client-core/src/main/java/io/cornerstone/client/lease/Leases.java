package io.cornerstone.client.lease;

import io.cornerstone.client.Header;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Leases: a lifetime that keys can be attached to. When a lease ends, its keys are deleted
 * together, at one revision. See {@link io.cornerstone.client.Client} for threads, deadlines and
 * failures.
 *
 * <p>The client retries reads and renewals, and grants for which it chooses the id: repeating one
 * creates no second lease. It sends a revoke, or a grant with a given id, again only if no server
 * can have applied it.
 */
public interface Leases {
  /** Grants a lease with a random id. */
  default CompletableFuture<GrantResult> grant(Duration ttl) {
    return grant(LeaseId.NONE, ttl);
  }

  /**
   * Grants a lease.
   *
   * <p>Refused with {@code LEASE_EXIST} if the id is in use, and with {@code LEASE_TTL_TOO_LARGE}
   * if the TTL exceeds 9,000,000,000 seconds (285 years).
   *
   * @param id the id, or {@link LeaseId#NONE} for a random one
   * @param ttl lifetime without renewal. It is rounded up to whole seconds; the server may raise it
   *     to its minimum, see {@link GrantResult#ttl()}
   */
  CompletableFuture<GrantResult> grant(LeaseId id, Duration ttl);

  /**
   * Ends a lease and deletes its keys. Refused with {@code LEASE_NOT_FOUND} if it does not exist.
   */
  CompletableFuture<Header> revoke(LeaseId id);

  /** Returns the remaining lifetime of a lease. A missing lease is not an error; see the result. */
  default CompletableFuture<TimeToLiveResult> timeToLive(LeaseId id) {
    return timeToLive(id, false);
  }

  /** Returns the remaining lifetime of a lease and, if requested, its keys. */
  CompletableFuture<TimeToLiveResult> timeToLive(LeaseId id, boolean withKeys);

  /** Returns the leases of the cluster, from the local state of one member. May be stale. */
  CompletableFuture<LeaseListResult> list();

  /** Renews a lease once. Use {@link #keepAlive} to keep a lease alive. */
  CompletableFuture<KeepAliveResult> keepAliveOnce(LeaseId id);

  /**
   * Keeps a lease alive until the handle is closed. The client renews it at once, and then each
   * time a third of its TTL has passed. The TTL is unknown until the server's first answer; until
   * then the handle is {@link LeaseState.AtRisk} and has no remaining lifetime.
   */
  default KeepAlive keepAlive(LeaseId id) {
    return keepAlive(id, state -> {});
  }

  /**
   * Keeps a lease alive and reports each change of its state.
   *
   * @param listener called on the callback executor, one call at a time, not for the initial state
   */
  KeepAlive keepAlive(LeaseId id, KeepAlive.Listener listener);

  /**
   * Grants a lease and keeps it alive; see {@link #grantAndKeepAlive(Duration,
   * KeepAlive.Listener)}.
   */
  default CompletableFuture<KeepAlive> grantAndKeepAlive(Duration ttl) {
    return grantAndKeepAlive(ttl, state -> {});
  }

  /**
   * Grants a lease and keeps it alive. Its lifetime is counted from when the grant was sent.
   *
   * <p>If the returned future is cancelled or fails as indeterminate, a lease may exist. It expires
   * after its TTL.
   */
  CompletableFuture<KeepAlive> grantAndKeepAlive(Duration ttl, KeepAlive.Listener listener);

  /** The same operations with another call timeout. */
  Leases withTimeout(Duration timeout);
}
