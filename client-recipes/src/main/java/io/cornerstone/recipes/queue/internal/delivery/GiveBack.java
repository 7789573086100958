package io.cornerstone.recipes.queue.internal.delivery;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of an item whose delivery ends without an acknowledgement. Pure.
 *
 * @param isFinal whether it becomes a dead letter
 * @param dueMillis otherwise, when it can be taken again; 0 for at once
 * @param failure to keep with the item; null to leave an earlier one
 * @param isPostponed whether the delivery is neither counted nor a failure
 */
record GiveBack(
    boolean isFinal, long dueMillis, @Nullable StoredFailure failure, boolean isPostponed) {
  GiveBack(boolean isFinal, long dueMillis, @Nullable StoredFailure failure) {
    this(isFinal, dueMillis, failure, false);
  }

  static GiveBack postponed(long dueMillis) {
    return new GiveBack(false, dueMillis, null, true);
  }

  /**
   * The transaction that ends a delivery. Its count shows that the worker has not died. A postponed
   * item keeps its earlier deaths, since its handler has not yet survived the work.
   */
  List<Op> ops(QueueKeys layout, TakenItem<?> delivery) {
    String id = delivery.itemId();
    Bytes count =
        (isPostponed ? delivery.countBefore() : DeliveryCount.reported(delivery.deliveries()))
            .encode();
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
