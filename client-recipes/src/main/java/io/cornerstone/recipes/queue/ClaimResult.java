package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import java.util.List;
import java.util.Set;

/** How an attempt to take items has ended. */
sealed interface ClaimResult<T> {
  /**
   * A claim was answered.
   *
   * @param items now belong to this process; none if others were faster
   * @param leavesBacklog whether the read has also found an item for each consumer at the front
   */
  record Claimed<T>(List<TakenItem<T>> items, boolean leavesBacklog) implements ClaimResult<T> {}

  /**
   * No item was free for this consumer.
   *
   * @param revision at which that was so
   * @param delayed the keys of the first delayed items
   * @param hasMoreDelayed whether others follow them
   * @param sweepMillis when to look for items below the {@link ScanStart}; {@link Arrivals#NEVER}
   *     if the read did
   * @param heldBack the free items that this consumer must leave to others
   * @param yielded how many further items it leaves to the consumers ahead of it
   */
  record Empty<T>(
      long revision,
      List<Bytes> delayed,
      boolean hasMoreDelayed,
      long sweepMillis,
      Set<KeyValue> heldBack,
      int yielded)
      implements ClaimResult<T> {}

  /** The cluster has refused a request, or the session has ended. */
  record Failed<T>(Throwable cause) implements ClaimResult<T> {}
}
