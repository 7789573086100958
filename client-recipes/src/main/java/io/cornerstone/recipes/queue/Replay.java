package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.queue.internal.count.ItemCounts;
import io.cornerstone.recipes.queue.internal.put.Admission;
import io.cornerstone.recipes.queue.internal.scan.ItemStateChange;
import io.cornerstone.recipes.queue.internal.scan.ScanStart;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Returns dead letters to the queue, in batches. It leaves those that were written after its first
 * read, since a worker may bury a replayed item again at once. Requests follow one another, and
 * each stage sees what the last one wrote.
 */
final class Replay {
  private static final Log LOG = Log.of(DeadLetters.class);

  private final Client client;
  private final QueueKeys layout;
  private final ItemCounts items;
  private final long capacity;
  private final long countMax;
  private final CompletableFuture<Long> result = new ParkingFuture<>();
  private long firstRevision = Long.MAX_VALUE;
  private long count;

  /**
   * @param capacity 0 for no limit
   */
  Replay(Client client, QueueKeys layout, long capacity, long countMax) {
    this.client = client;
    this.layout = layout;
    this.items = new ItemCounts(client, layout);
    this.capacity = capacity;
    this.countMax = countMax;
  }

  /** Replays all these letters or, if one has changed, none. A duplicate has no effect. */
  static Txn transaction(Client client, QueueKeys layout, List<KeyValue> letters) {
    Txn txn = client.txn();
    for (KeyValue letter : letters) {
      String id = ItemIds.idOf(letter.key());
      ItemStateChange move =
          new ItemStateChange(letter, layout.ready(id), QueueKeys.NEVER_DELIVERED);
      txn = txn.when(move.compare()).then(move.writes()).then(Op.delete(layout.lastError(id)));
    }
    return txn.then(
        ScanStart.lower(layout, letters.stream().map(kv -> layout.ready(ItemIds.idOf(kv.key())))));
  }

  /** Completes with the number of replayed letters. Completing it earlier ends the replay. */
  CompletableFuture<Long> run() {
    var _ =
        readFrom(layout.allDead().key())
            .whenComplete((replayed, failure) -> {
              items.close();
              if (failure == null) {
                result.complete(replayed);
              } else {
                result.completeExceptionally(Failures.unwrap(failure));
              }
            });
    return result;
  }

  private CompletableFuture<Long> readFrom(Bytes from) {
    KeyRange rest = KeyRange.between(from, layout.allDead().rangeEnd());
    return client
        .kv()
        .get(rest, GetOptions.DEFAULT.withLimit(ItemStateChange.BATCH_MAX))
        .thenCompose(this::onPage);
  }

  private CompletableFuture<Long> onPage(GetResult page) {
    firstRevision = Math.min(firstRevision, page.revision());
    List<KeyValue> letters =
        page.kvs().stream()
            .filter(kv -> layout.isDeadLetter(kv) && kv.modRevision() <= firstRevision)
            .limit(countMax - count)
            .toList();
    if (letters.isEmpty()) {
      return page.more() && count < countMax
          ? readFrom(KeyOrder.afterLast(page.kvs()))
          : ParkingFuture.completedFuture(count);
    }
    return capacity == 0
        ? write(letters, transaction(client, layout, letters))
        : Admission.read(client, layout, items, capacity, List.of(), failure -> result.isDone())
            .thenCompose(seen -> writeIfRoom(letters, seen));
  }

  /** Passes the gate of the producers, so that they cannot take the same room. */
  private CompletableFuture<Long> writeIfRoom(List<KeyValue> letters, Admission seen) {
    if (seen.room() <= 0) {
      LOG.warn(
          "the queue {} is full after a replay of {} dead letters; the others stay",
          layout.subject().name(),
          count);
      return ParkingFuture.completedFuture(count);
    }
    List<KeyValue> fitting = letters.stream().limit(seen.room()).toList();
    return write(
        fitting,
        transaction(client, layout, fitting)
            .when(seen.hasRoom(layout.gate(), fitting.size()))
            .then(Op.put(layout.gate(), Bytes.EMPTY)));
  }

  private CompletableFuture<Long> write(List<KeyValue> letters, Txn txn) {
    if (result.isDone()) {
      return result;
    }
    Txn checked = txn.otherwise(Op.get(letters.get(0).key()));
    return Retry.outcome(client, checked::commit, failure -> result.isDone())
        .thenCompose(outcome ->
            outcome
                .toFuture()
                .thenCompose(answer -> onWritten(letters, answer, outcome.doubt() != null)));
  }

  /** After a lost response, a first letter that has changed shows that the batch was replayed. */
  private CompletableFuture<Long> onWritten(
      List<KeyValue> letters, TxnResult answer, boolean wasRepeated) {
    KeyValue first = letters.get(0);
    if (answer.succeeded() || (wasRepeated && !answer.get(0).kvs().contains(first))) {
      count += letters.size();
    }
    return readFrom(answer.succeeded() ? KeyOrder.afterLast(letters) : first.key());
  }
}
