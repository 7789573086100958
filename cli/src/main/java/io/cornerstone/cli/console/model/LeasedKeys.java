package io.cornerstone.cli.console.model;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.protocol.EtcdError;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Finds out which of some keys have a lease, without reading their values. etcd 3.7 leaves the
 * leases out of such a read, but still compares them. The keys of a folder are mostly alike, so one
 * or two comparisons of all of them usually decide.
 */
final class LeasedKeys {
  private LeasedKeys() {}

  static CompletableFuture<List<Bytes>> among(Keyspace store, List<Bytes> keys) {
    return all(store, keys, Relation.EQUAL)
        .thenCompose(hasNone ->
            hasNone ? CompletableFuture.completedFuture(List.of()) : amongSome(store, keys));
  }

  private static CompletableFuture<List<Bytes>> amongSome(Keyspace store, List<Bytes> keys) {
    int half = keys.size() / 2;
    return (half == 0
            ? CompletableFuture.completedFuture(true)
            : all(store, keys, Relation.NOT_EQUAL))
        .thenCompose(hasAll ->
            hasAll
                ? CompletableFuture.completedFuture(keys)
                : among(store, keys.subList(0, half))
                    .thenCombine(
                        among(store, keys.subList(half, keys.size())),
                        (one, other) -> Stream.concat(one.stream(), other.stream()).toList()));
  }

  /** False also for more keys than the cluster compares at once. */
  private static CompletableFuture<Boolean> all(Keyspace store, List<Bytes> keys, Relation toNone) {
    Compare[] compares =
        keys.stream()
            .map(key -> new Compare.Lease(KeyRange.single(key), toNone, LeaseId.NONE))
            .toArray(Compare[]::new);
    return store
        .txn()
        .when(compares)
        .commit()
        .thenApply(TxnResult::succeeded)
        .exceptionallyCompose(failure ->
            Failures.is(failure, EtcdError.TOO_MANY_OPS)
                ? CompletableFuture.completedFuture(false)
                : CompletableFuture.failedFuture(failure));
  }
}
