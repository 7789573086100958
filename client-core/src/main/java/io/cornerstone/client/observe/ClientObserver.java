package io.cornerstone.client.observe;

import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.watch.WatchEnd;

/**
 * Observes a client; see {@link io.cornerstone.client.Client#observe}. By default all methods do
 * nothing.
 *
 * <pre>{@code
 * client.observe(new ClientObserver() {
 *   @Override
 *   public void leaseEnded(LeaseId lease, LeaseState last) {
 *     if (last instanceof LeaseState.Lost lost) {
 *       alert("lease " + lease + " was lost: " + lost.cause());
 *     }
 *   }
 * });
 * }</pre>
 *
 * <p>All methods except {@link #callStarted} run on the callback executor, one at a time.
 * Exceptions are logged. An observer that falls 250,000 events behind misses the oldest, with a
 * warning.
 */
public interface ClientObserver {
  /**
   * Called when a call starts: on the caller's thread, or on the callback executor for the client's
   * own calls, such as logins. The caller waits for this method, so it must not block.
   *
   * @param method the full gRPC method name, such as {@code etcdserverpb.KV/Put}
   * @return receives the end of the call
   */
  default CallObserver callStarted(String method) {
    return CallObserver.NONE;
  }

  /**
   * Called when a stream was opened, either the first of its kind or a replacement. All its users
   * resume on it.
   *
   * @param method {@code etcdserverpb.Watch/Watch} or {@code etcdserverpb.Lease/LeaseKeepAlive}
   * @param endpoint the endpoint that serves it
   * @param users number of watchers or leases that resume on it
   */
  default void streamOpened(String method, String endpoint, int users) {}

  /** Called when a stream was lost. The client replaces it while it has users. */
  default void streamLost(String method, String endpoint, String reason) {}

  /** Called when a watcher was started. A resync starts a new one. */
  default void watcherStarted() {}

  /** Called when a watcher has ended. */
  default void watcherEnded(WatchEnd end) {}

  /**
   * Called when a watcher has resynced after a compaction.
   *
   * @param revision the revision of the list
   * @param events number of synthetic events for the listener
   */
  default void watcherResynced(long revision, int events) {}

  /** Called when the client starts to keep a lease alive. */
  default void leaseKept(LeaseId lease) {}

  /** Called when a lease is no longer kept alive: it was lost, or its handles were closed. */
  default void leaseEnded(LeaseId lease, LeaseState last) {}
}
