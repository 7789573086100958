package io.cornerstone.client.lock;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.lease.LeaseId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The lock service of the server. See {@link io.cornerstone.client.Client} for threads, deadlines
 * and failures.
 *
 * <pre>{@code
 * LockResult held = client.lockService().lock("locks/report", lease).join();
 * client.txn().when(Compare.exists(held.key())).then(Op.put("report", "done")).commit().join();
 * client.lockService().unlock(held.key()).join();
 * }</pre>
 *
 * <p>The lock is held until it is unlocked or its lease ends. The service does not notify the owner
 * when the lease ends, so guard writes with the owner's key. {@code Coordinator.lock} of {@code
 * cornerstone-client-recipes} notifies its owner.
 */
public interface LockService {
  /**
   * Acquires a lock. Completes when the lock is held; the time in the queue counts towards the call
   * timeout.
   *
   * <p>If the call fails as indeterminate, for example because the deadline has passed, the lock
   * may still be acquired later, and is then held until the lease ends.
   *
   * <p>The call also fails as indeterminate if its member hangs or is cut off. Revoke the lease
   * then, and try again with a new one: that member may still delete the key that belongs to the
   * old lease.
   *
   * @param name the name of the lock
   * @param lease the lease that the lock ends with; for {@link LeaseId#NONE} the server grants one
   *     with a TTL of 60 s
   */
  CompletableFuture<LockResult> lock(Bytes name, LeaseId lease);

  /** Acquires a lock; see {@link #lock(Bytes, LeaseId)}. */
  default CompletableFuture<LockResult> lock(String name, LeaseId lease) {
    return lock(Bytes.of(requireNonNull(name, "name")), lease);
  }

  /** Releases a lock by the owner's key, {@link LockResult#key()}. */
  CompletableFuture<Header> unlock(Bytes key);

  /** Releases a lock by the owner's key, {@link LockResult#key()}. */
  default CompletableFuture<Header> unlock(String key) {
    return unlock(Bytes.of(requireNonNull(key, "key")));
  }

  /** The same operations with another call timeout. */
  LockService withTimeout(Duration timeout);
}
