package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import java.util.List;

/** How an attempt to take items has ended. */
sealed interface ClaimResult<T> {
  /** The items that now belong to this process; none if others were faster. */
  record Claimed<T>(List<TakenItem<T>> items) implements ClaimResult<T> {}

  /**
   * No item was free.
   *
   * @param revision at which that was so
   * @param delayed the keys of the first delayed items
   * @param hasMoreDelayed whether others follow them
   * @param sweepMillis when to look for items below the {@link Floor}; {@link Arrivals#NEVER} if
   *     the read did
   */
  record Empty<T>(long revision, List<Bytes> delayed, boolean hasMoreDelayed, long sweepMillis)
      implements ClaimResult<T> {}

  /** The cluster has refused a request, or the session has ended. */
  record Failed<T>(Throwable cause) implements ClaimResult<T> {}
}
