package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import java.util.List;

/**
 * Changes the state of an item: replaces one of its keys by another. Has no effect if the old key
 * has changed, so it can be repeated. Pure.
 */
record Move(KeyValue from, Bytes to, Bytes value) {
  /** The most moves that fit into one transaction. */
  static final int BATCH_MAX = 40;

  /** Adds the moves to a transaction, which executes all of them or none. */
  static Txn addAll(Layout layout, List<Move> moves, Txn txn) {
    return txn.when(moves.stream().map(Move::compare).toList())
        .then(moves.stream().map(move -> Op.delete(move.from.key())).toList())
        .then(moves.stream().map(move -> Op.put(move.to, move.value)).toList())
        .then(Floor.lower(layout, moves.stream().map(Move::to)));
  }

  /** The move alone, whatever becomes of the others in its transaction. */
  Op op() {
    return new Op.Nested(
        List.of(compare()), List.of(Op.delete(from.key()), Op.put(to, value)), List.of());
  }

  private Compare compare() {
    return Compare.modRevision(from.key(), Relation.EQUAL, from.modRevision());
  }
}
