package io.cornerstone.spring.shedlock;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.spring.internal.Calls;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Deletes the keys of locks when their time is over. Leases alone would be late: they count in
 * whole seconds, have a minimum, and start again when the cluster elects a leader.
 */
final class Expiries {
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private final Client client;
  private final LongSupplier nanos;

  /** The last version that was seen of each key, until its time is over. Guarded by this. */
  private final Map<Bytes, Expiry> pending = new HashMap<>();

  /** The end of one version of a key. */
  record Expiry(KeyValue version, long endNanos, CompletableFuture<?> timer) {}

  Expiries(Client client, LongSupplier nanos) {
    this.client = client;
    this.nanos = nanos;
  }

  boolean isOverdue(Expiry expiry) {
    return nanos.getAsLong() - expiry.endNanos() >= 0;
  }

  /** Deletes this version of a key after a time, which counts from the first call for it. */
  @CanIgnoreReturnValue
  synchronized Expiry observe(KeyValue version, Duration time) {
    Expiry known = pending.get(version.key());
    if (known != null && known.version().equals(version)) {
      return known;
    }
    // Two threads can report two versions in any order, so only the older timer is cancelled.
    if (known != null && known.version().modRevision() < version.modRevision()) {
      known.timer().cancel(false);
    }
    Expiry next =
        new Expiry(
            version, nanos.getAsLong() + time.toNanos(), Calls.after(time, () -> expire(version)));
    pending.put(version.key(), next);
    return next;
  }

  private void expire(KeyValue version) {
    var _ =
        repeatInOutage(() -> delete(version.key(), unchanged(version)))
            .thenRun(() -> forget(version));
  }

  /** Ends the timer of a version that is gone. */
  synchronized void forget(KeyValue version) {
    Expiry known = pending.get(version.key());
    if (known != null && known.version().equals(version)) {
      known.timer().cancel(false);
      pending.remove(version.key());
    }
  }

  /** Each version has a lease of its own. */
  static Compare unchanged(KeyValue version) {
    return Compare.lease(version.key(), Relation.EQUAL, version.lease());
  }

  CompletableFuture<?> delete(Bytes key, Compare condition) {
    return client.txn().when(condition).then(Op.delete(key)).commit();
  }

  /** Also makes a write with this lease fail that is still on its way. */
  void revokeEventually(LeaseId lease) {
    repeatInOutage(() -> client.leases().revoke(lease));
  }

  /** Completes after the first attempt. After a refusal the key is left to its lease. */
  @CanIgnoreReturnValue
  private static CompletableFuture<?> repeatInOutage(Supplier<CompletableFuture<?>> request) {
    return request
        .get()
        .handle((result, failure) -> {
          if (failure != null && isOutage(failure)) {
            Calls.after(RETRY_PAUSE, () -> repeatInOutage(request));
          }
          return true;
        });
  }

  private static boolean isOutage(Throwable failure) {
    Throwable cause = failure instanceof EtcdException ? failure : failure.getCause();
    return cause instanceof EtcdException e
        && (e.isTransient() || e instanceof IndeterminateException);
  }
}
