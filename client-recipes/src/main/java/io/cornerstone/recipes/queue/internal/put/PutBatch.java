package io.cornerstone.recipes.queue.internal.put;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.scan.ScanStart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The transaction that stores some items, all or none. Pure.
 *
 * <p>It also writes the key of the producer, and has no effect if that key has changed since the
 * previous transaction. Repeated and delayed requests therefore never put an item twice, even if it
 * was already taken and removed. A transaction that loses against another producer writes the key
 * too, with another value, so that a delayed copy of it cannot succeed later.
 *
 * <p>If a dead letter has the deduplication key of an item, the same transaction deletes that
 * letter. A replay or a deletion of the letter compares its key under {@code dead}, and so does
 * this transaction. So only one of them takes effect, and a key never has two items.
 */
public record PutBatch(Writer writer, Admission seen, List<PendingPut> puts) {
  /**
   * With three keys each, they fit into the 128 operations of a transaction. A replaced dead letter
   * has three keys too, so it counts as an item.
   */
  public static final int ITEMS_MAX = 40;

  /** A request must have less than 1.5 MiB; a larger item is sent alone. */
  private static final int BYTES_MAX = 1 << 20;

  /** The key of a producer, which belongs to its session, and when it was written last. */
  record Writer(ContenderKey key, long modRevision) {}

  /** What became of the transaction, in this attempt or in one whose response was lost. */
  sealed interface Effect {
    /** The items are in the queue. */
    record Stored(Writer next) implements Effect {}

    /**
     * Another producer took the room, a deduplication key or a later position, or a dead letter has
     * changed; nothing was stored.
     */
    record Conflict(Writer next) implements Effect {}

    /** The key was deleted, or restored from a backup; this attempt stored nothing. */
    record WriterGone() implements Effect {}
  }

  /** The first candidates that fit into the queue and into one transaction. */
  static PutBatch of(Writer writer, Admission seen, List<PendingPut> candidates) {
    List<PendingPut> puts = new ArrayList<>();
    Set<String> hashes = new HashSet<>();
    long bytes = 0;
    int items = 0;
    for (PendingPut next : candidates) {
      bytes += next.body().size();
      items += seen.replacedLetter(next).isPresent() ? 2 : 1;
      if (puts.size() >= seen.room()
          || items > ITEMS_MAX
          || (!puts.isEmpty() && bytes > BYTES_MAX)
          || (next.hash() != null && !hashes.add(next.hash()))) {
        break;
      }
      puts.add(next);
    }
    return new PutBatch(writer, seen, puts);
  }

  /** The id of the item at an index of {@link #puts}. */
  String id(int index) {
    PendingPut put = puts.get(index);
    String id =
        ItemIds.id(put.priority(), seen.revision(), ItemIds.idOf(writer.key().key()), index);
    String origin = ItemIds.putHint(put.putMillis()) + ItemIds.traceHint(put.trace());
    return ItemIds.withHints(id + origin, put.dueMillis(), put.hash());
  }

  Txn transaction(QueueSpec<?> spec) {
    QueueKeys layout = spec.layout();
    Bytes key = writer.key().key();
    PutOptions attached = PutOptions.DEFAULT.withLease(writer.key().session().leaseId());
    List<Compare> conditions = new ArrayList<>();
    List<Op> writes = new ArrayList<>();
    writes.add(Op.put(key, Bytes.EMPTY, attached));
    List<Bytes> entries = new ArrayList<>();
    for (int i = 0; i < puts.size(); i++) {
      PendingPut put = puts.get(i);
      String id = id(i);
      Bytes entry = put.dueMillis() > 0 ? layout.later(put.dueMillis(), id) : layout.ready(id);
      writes.add(Op.put(layout.body(id), put.body()));
      writes.add(Op.put(entry, QueueKeys.NEVER_DELIVERED));
      entries.add(entry);
      String hash = put.hash();
      if (hash != null) {
        long marked = seen.markers().getOrDefault(hash, 0L);
        conditions.add(Compare.modRevision(layout.unique(hash), Relation.EQUAL, marked));
        writes.add(Op.put(layout.unique(hash), Bytes.of(id)));
      }
      KeyValue letter = seen.replacedLetter(put).orElse(null);
      if (letter != null) {
        String replaced = ItemIds.idOf(letter.key());
        conditions.add(Compare.modRevision(letter.key(), Relation.EQUAL, letter.modRevision()));
        writes.add(Op.delete(letter.key()));
        writes.add(Op.delete(layout.body(replaced)));
        writes.add(Op.delete(layout.lastError(replaced)));
      }
    }
    writes.addAll(ScanStart.lower(layout, entries.stream()));
    if (seen.isGuess()) { // The items must not come before one that is already stored.
      puts.stream()
          .map(put -> layout.bodiesSince(put.priority(), seen.revision()))
          .distinct()
          .forEach(later -> conditions.add(new Compare.Version(later, Relation.EQUAL, 0)));
    }
    if (spec.options().capacity() > 0) {
      conditions.add(seen.hasRoom(layout.gate(), puts.size()));
      writes.add(Op.put(layout.gate(), Bytes.EMPTY));
    }
    Compare isFirst = Compare.modRevision(key, Relation.EQUAL, writer.modRevision());
    Txn txn = writer.key().session().client().txn().when(isFirst).when(conditions).then(writes);
    if (!conditions.isEmpty()) {
      txn = txn.otherwise(Op.when(isFirst).then(Op.put(key, QueueKeys.CONFLICT, attached)));
    }
    return txn.otherwise(Op.get(key));
  }

  Effect effect(TxnResult answer) {
    if (answer.succeeded()) {
      return new Effect.Stored(new Writer(writer.key(), answer.revision()));
    }
    Optional<KeyValue> key = answer.get(answer.results().size() - 1).first();
    if (key.isEmpty() || key.get().modRevision() <= writer.modRevision()) {
      return new Effect.WriterGone();
    }
    Writer next = new Writer(writer.key(), key.get().modRevision());
    return key.get().value().isEmpty() ? new Effect.Stored(next) : new Effect.Conflict(next);
  }
}
