package io.cornerstone.recipes.queue.internal;

import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.util.List;

/**
 * The most items that a consumer names in one kind of request. Our requests fit the default limits
 * of a cluster, but an operator can lower those. Belongs to the executor of {@code Takers}.
 */
public final class RequestLimit {
  private static final Log LOG = QueueAccess.queueLog();

  private final String queue;
  private int itemsMax = Integer.MAX_VALUE;

  public RequestLimit(String queue) {
    this.queue = queue;
  }

  public int itemsMax() {
    return itemsMax;
  }

  /** Returns the first items, as many as may fit. */
  public <I> List<I> cut(List<I> items) {
    return items.subList(0, Math.min(itemsMax, items.size()));
  }

  public static boolean isTooLong(Throwable failure) {
    return Failures.is(failure, EtcdError.TOO_MANY_OPS) || Failures.isTooLarge(failure);
  }

  /** Lowers the limit if a request with so many items was too long, and returns whether it has. */
  public boolean lowerAfter(Throwable failure, int items) {
    if (!isTooLong(failure) || items <= 1) {
      return false;
    }
    itemsMax = items / 2;
    LOG.info(
        "a consumer of {} halves the items in a request, to fit the cluster's --max-txn-ops and --max-request-bytes: {}",
        queue,
        failure.getMessage());
    return true;
  }
}
