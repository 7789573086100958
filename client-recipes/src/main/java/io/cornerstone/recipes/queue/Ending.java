package io.cornerstone.recipes.queue;

import io.cornerstone.client.txn.Op;
import java.util.List;

/** A {@link Settlement} that has begun, with its operations. */
record Ending(TakenItem<?> item, List<Op> ops, Settlement settlement) {
  Op op() {
    return new Op.Nested(item.compares(), ops, List.of(item.readBody()));
  }
}
