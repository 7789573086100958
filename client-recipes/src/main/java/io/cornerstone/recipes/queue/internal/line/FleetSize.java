package io.cornerstone.recipes.queue.internal.line;

import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.QueueKeys;

/**
 * Tells whether a queue has more consumers than the front of its line has places. Only the cost
 * depends on it; see {@code NarrowingWatch}. Thread-safe.
 *
 * <p>Idle consumers see that in the line. Busy ones are in no line, so each consumer also counts
 * those that have registered before it. At most the oldest sixteen miss that the fleet is large.
 */
public final class FleetSize {
  private volatile boolean hasManyOlder;
  private volatile boolean isLineCrowded;

  /** The read that precedes the creation of the consumer's key, in the same transaction. */
  public static Op count(QueueKeys layout) {
    return Op.get(ContenderNames.range(layout.consumers()), GetOptions.DEFAULT.withCountOnly());
  }

  public void registered(TxnResult entry) {
    if (entry.succeeded()) {
      hasManyOlder = entry.get(0).count() >= LineView.FRONT;
    }
  }

  public void waitsInLine(boolean isCrowded) {
    isLineCrowded = isCrowded;
  }

  public boolean isLarge() {
    return hasManyOlder || isLineCrowded;
  }
}
