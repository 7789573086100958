package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the callers of a process want from one attempt of {@link Claims}.
 *
 * @param count the most items to take
 * @param isLastTry whether a caller gives up if there is no item, so that none may be overlooked
 * @param worker null if the application takes the items itself, and so gets suspects like others
 * @param yieldsTo how many consumers have the first right to the free items
 */
record Demand(int count, boolean isLastTry, @Nullable WorkerTakes worker, int yieldsTo) {
  /** Whether no item may be taken before an earlier one. */
  boolean keepsOrder() {
    return worker != null && worker.keepsOrder();
  }

  /**
   * Whether to leave all free items to the consumers ahead. Those may have to hold back an item
   * that has returned from a death, so it is never left to them.
   */
  boolean yields(List<KeyValue> free) {
    return free.size() <= yieldsTo
        && free.stream().allMatch(item -> DeliveryCount.unreportedIn(item.value()) == 0);
  }
}
