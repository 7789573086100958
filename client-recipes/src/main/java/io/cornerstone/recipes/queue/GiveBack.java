package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of an item whose delivery ends without an acknowledgement. Pure.
 *
 * @param isFinal whether it becomes a dead letter
 * @param dueMillis otherwise, when it can be taken again; 0 for at once
 * @param failure to keep with the item; null to leave an earlier one
 */
record GiveBack(boolean isFinal, long dueMillis, @Nullable ItemFailure failure) {
  /** The transaction that ends a delivery. Its count shows that the worker has not died. */
  List<Op> ops(QueueKeys layout, Delivery<?> delivery) {
    String id = delivery.itemId();
    Bytes count = DeliveryCount.reported(delivery.deliveries()).encode();
    List<Op> ops = new ArrayList<>(List.of(Op.delete(delivery.key())));
    if (isFinal || dueMillis > 0) {
      Bytes entry = isFinal ? layout.dead(id) : layout.later(dueMillis, id);
      ops.add(Op.delete(layout.ready(id)));
      ops.add(Op.put(entry, count));
    } else {
      Bytes entry = layout.ready(id); // The application may have deleted it.
      ops.add(Op.when(Compare.exists(entry)).then(Op.put(entry, count)));
    }
    if (failure != null) {
      ops.add(Op.put(layout.lastError(id), FailureFormat.encode(failure, isFinal ? 0 : dueMillis)));
    }
    return ops;
  }
}
