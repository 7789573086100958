package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.plumbing.Retry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The transactions on the keys of a {@link Contender} after their creation. Each is repeated until
 * the cluster answers or {@code shouldAbort} is true, and has no effect if a key was deleted.
 */
record QueuedKeys(List<ContenderKey> keys, long createRevision) {

  /** Reads whether all keys exist and have their leases. */
  CompletableFuture<Boolean> areIntact(Predicate<Throwable> shouldAbort) {
    // With two conditions for each key, the largest request would exceed a server's limit.
    Txn reads = ifAllExist().then(keys.stream().map(own -> Op.get(own.key())).toList());
    return Retry.untilAnswered(client(), reads::commit, shouldAbort)
        .thenApply(read -> read.succeeded() && haveTheirLeases(read));
  }

  /** Rivals do not wait for a key that someone has overwritten without its lease. */
  private boolean haveTheirLeases(TxnResult read) {
    return IntStream.range(0, keys.size())
        .allMatch(i -> read.get(i).kvs().get(0).lease().equals(keys.get(i).session().leaseId()));
  }

  /** Writes the keys again, which wakes their watchers. */
  CompletableFuture<TxnResult> touch(Predicate<Throwable> shouldAbort) {
    return Retry.untilAnswered(client(), ifAllExist().then(writes())::commit, shouldAbort);
  }

  /**
   * Stores the new value of the keys, which keep their place. The write is guarded by the revision
   * of the last one, so an attempt that has timed out and arrives late cannot replace a newer
   * value.
   *
   * @param writtenUpTo is a revision at or after the last known write to the keys
   * @return such a revision for the next call
   */
  CompletableFuture<Long> rewrite(long writtenUpTo, Predicate<Throwable> shouldAbort) {
    ContenderKey first = keys.get(0);
    Txn rewrite =
        ifAllExist()
            .when(Compare.modRevision(first.key(), Relation.LESS, writtenUpTo + 1))
            .then(writes())
            .otherwise(Op.get(first.key()));
    return Retry.untilAnswered(client(), rewrite::commit, shouldAbort)
        .thenCompose(result ->
            wasOvertaken(result, writtenUpTo)
                ? rewrite(result.revision(), shouldAbort)
                : ParkingFuture.completedFuture(result.revision()));
  }

  /** Whether a rewrite has failed because another write has left an old value in the intact key. */
  private boolean wasOvertaken(TxnResult result, long writtenUpTo) {
    if (result.succeeded() || result.get(0).kvs().isEmpty()) {
      return false;
    }
    ContenderKey first = keys.get(0);
    KeyValue stored = result.get(0).kvs().get(0);
    return stored.createRevision() == createRevision
        && stored.lease().equals(first.session().leaseId())
        && stored.modRevision() > writtenUpTo
        && !stored.value().equals(first.value());
  }

  private List<Op> writes() {
    return keys.stream().map(ContenderKey::touch).toList();
  }

  private Txn ifAllExist() {
    return client()
        .txn()
        .when(
            keys.stream()
                .map(key -> Compare.createRevision(key.key(), Relation.EQUAL, createRevision))
                .toList());
  }

  private Client client() {
    return keys.get(0).session().client();
  }
}
