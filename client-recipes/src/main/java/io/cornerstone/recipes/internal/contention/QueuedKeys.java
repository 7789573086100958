package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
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
