package io.cornerstone.recipes.queue.internal.scan;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import java.util.ArrayList;
import java.util.List;

/**
 * Changes the state of an item: replaces one of its keys by another. Has no effect if the old key
 * has changed, so it can be repeated. Pure.
 */
public record ItemStateChange(KeyValue from, Bytes to, Bytes value, List<Op> furtherWrites) {
  /** The most moves of one kind in a transaction, which can both bury and promote items. */
  public static final int BATCH_MAX = 40;

  /** A queue of timers makes no dead letters, which leaves room for more of its due items. */
  public static final int TIMERS_MAX = 110;

  public ItemStateChange(KeyValue from, Bytes to, Bytes value) {
    this(from, to, value, List.of());
  }

  /** The move alone, whatever becomes of the others in its transaction. */
  public Op op() {
    return new Op.Nested(List.of(compare()), writes(), List.of());
  }

  public Compare compare() {
    return Compare.modRevision(from.key(), Relation.EQUAL, from.modRevision());
  }

  public List<Op> writes() {
    List<Op> writes = new ArrayList<>(List.of(Op.delete(from.key()), Op.put(to, value)));
    writes.addAll(furtherWrites);
    return writes;
  }
}
