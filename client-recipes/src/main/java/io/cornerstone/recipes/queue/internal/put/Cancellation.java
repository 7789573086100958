package io.cornerstone.recipes.queue.internal.put;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Removes one item that waits or is delayed. It finds the key that holds the state of the item, and
 * deletes the item if that key is unchanged. Every claim changes the key, so an item is either
 * cancelled or taken. Requests follow one another, and each stage sees what the last one wrote.
 */
public final class Cancellation {
  private static final int PAGE = 1_000;
  private static final GetOptions COUNT = GetOptions.DEFAULT.withCountOnly();

  private final Client client;
  private final QueueKeys layout;
  private final String id;

  /** Why an attempt to delete the item may have had an effect. */
  private @Nullable IndeterminateException doubt;

  public Cancellation(Client client, QueueKeys layout, String id) {
    this.client = client;
    this.layout = layout;
    this.id = id;
  }

  /** Completes with whether this call has removed the item. */
  public CompletableFuture<Boolean> run() {
    return commit(
            client
                .txn()
                .then(
                    Op.get(layout.body(id), COUNT),
                    Op.get(layout.dead(id), COUNT),
                    Op.get(layout.ready(id)),
                    Op.get(layout.later(ItemIds.firstDueMillis(id), id))))
        .thenCompose(this::located);
  }

  private CompletableFuture<Boolean> located(TxnResult found) {
    boolean isGone = found.get(0).count() == 0;
    if (isGone && doubt != null) { // A worker may have acknowledged it just as well.
      return ParkingFuture.failedFuture(doubt);
    }
    if (isGone || found.get(1).count() > 0) {
      return ParkingFuture.completedFuture(false);
    }
    Optional<KeyValue> ready = found.get(2).first();
    if (ready.isPresent()) {
      return deleteUnlessTaken(ready.get());
    }
    return found
        .get(3)
        .first()
        .map(this::delete)
        .orElseGet(() -> search(layout.allLater().key(), found.revision()));
  }

  private CompletableFuture<Boolean> deleteUnlessTaken(KeyValue ready) {
    if (ready.version() == 1) { // Never claimed. The count cannot tell, since a shutdown resets it.
      return delete(ready);
    }
    Bytes name = Bytes.of(id);
    return commit(client.txn().then(Op.get(layout.allTaken())))
        .thenCompose(taken ->
            taken.get(0).kvs().stream().anyMatch(kv -> kv.value().equals(name))
                ? ParkingFuture.completedFuture(false)
                : delete(ready));
  }

  /** The id does not tell until when a worker has delayed the item. */
  private CompletableFuture<Boolean> search(Bytes from, long revision) {
    KeyRange rest = KeyRange.between(from, layout.allLater().rangeEnd());
    GetOptions page = GetOptions.DEFAULT.withRevision(revision).withLimit(PAGE);
    return commit(client.txn().then(Op.get(rest, page)))
        .thenApply(answer -> answer.get(0))
        .thenCompose(found -> {
          for (KeyValue kv : found.kvs()) {
            if (ItemIds.idOf(kv.key()).equals(id) && layout.isItem(kv)) {
              return delete(kv);
            }
          }
          return found.more()
              ? search(KeyOrder.afterLast(found.kvs()), revision)
              : ParkingFuture.completedFuture(false);
        })
        .exceptionallyCompose(failure ->
            Failures.is(failure, EtcdError.COMPACTED)
                ? run()
                : ParkingFuture.failedFuture(failure));
  }

  private CompletableFuture<Boolean> delete(KeyValue entry) {
    Txn txn =
        client
            .txn()
            .when(Compare.modRevision(entry.key(), Relation.EQUAL, entry.modRevision()))
            .then(Op.delete(entry.key()))
            .then(layout.deleteContent(id, !entry.value().equals(QueueKeys.NEVER_DELIVERED)));
    return Retry.outcome(client, txn::commit, failure -> false)
        .thenCompose(outcome -> {
          doubt = outcome.doubt() == null ? doubt : outcome.doubt();
          return outcome.toFuture();
        })
        .thenCompose(done -> done.succeeded() ? ParkingFuture.completedFuture(true) : run());
  }

  private CompletableFuture<TxnResult> commit(Txn read) {
    return Retry.untilAnswered(client, read::commit, failure -> false);
  }
}
