package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.recipes.queue.internal.delivery.TakenItem;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import java.util.List;

/** How an attempt to take items has ended. */
sealed interface ClaimResult<T> {
  /**
   * A claim was answered.
   *
   * @param items now belong to this process; none if others were faster
   * @param leavesBacklog whether the read has also found an item for each consumer at the front
   */
  record Claimed<T>(List<TakenItem<T>> items, boolean leavesBacklog) implements ClaimResult<T> {}

  /** No item was free for this consumer. */
  record Empty<T>(EmptyRead read) implements ClaimResult<T> {}

  /** The cluster has refused a request, or the session has ended. */
  record Failed<T>(Throwable cause) implements ClaimResult<T> {}
}
