package io.cornerstone.recipes.queue;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.util.List;

/**
 * The most items that a request of one consumer names. Our requests fit the default limits of a
 * cluster, but an operator can lower those. Pure; belongs to the executor of {@link Takers}.
 */
final class RequestLimit {
  private int itemsMax = Integer.MAX_VALUE;

  /** Returns the first items, as many as may fit. */
  <I> List<I> cut(List<I> items) {
    return items.subList(0, Math.min(itemsMax, items.size()));
  }

  /** Lowers the limit if a request with so many items was too long, and returns whether it has. */
  boolean lowerAfter(Throwable failure, int items) {
    boolean isTooLong =
        Failures.is(failure, EtcdError.TOO_MANY_OPS)
            || Failures.is(failure, EtcdError.REQUEST_TOO_LARGE);
    if (!isTooLong || items <= 1) {
      return false;
    }
    itemsMax = items / 2;
    return true;
  }
}
