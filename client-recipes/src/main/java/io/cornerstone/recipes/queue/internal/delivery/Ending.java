package io.cornerstone.recipes.queue.internal.delivery;

import io.cornerstone.client.txn.Op;
import java.util.List;

/** A {@link Settlement} that has begun, with its operations. */
record Ending(DeliveryEnd delivery, List<Op> ops, Settlement settlement) {
  Op op() {
    return delivery.guarded(ops);
  }
}
