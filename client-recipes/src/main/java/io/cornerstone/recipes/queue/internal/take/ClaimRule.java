package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.queue.internal.line.LineView;
import io.cornerstone.recipes.queue.internal.scan.DelayedFront;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import io.cornerstone.recipes.queue.internal.scan.ItemStateChange;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what follows each read of one attempt to take items. Pure; {@link Claims} acts on it. The
 * first row that applies counts.
 *
 * <pre>
 * the read has shown                                        next
 * that its cursor may hide a free item                      Read, from the start
 * a first item that a consumer in order must leave for now  Wait, until it is woken
 * items to bury, or due ones (once, while others are free)  Read, after these moves
 * too few items, in a range that has an end                 Read, further on
 * items that are not left to the consumers ahead            Claim
 * no item, in a part of the queue                           Read, further on
 * no item from the floor on, and a caller would give up     Sweep, unless that is done
 * no item for this consumer                                 Wait
 * </pre>
 */
final class ClaimRule {
  sealed interface Next {}

  /** Make these moves, if there are any, and read again. */
  record Read(List<ItemStateChange> moves) implements Next {}

  /**
   * Claim the first of these that are still free.
   *
   * @param leavesBacklog whether there is also an item for each consumer at the front of the line
   */
  record Claim(List<KeyValue> candidates, boolean leavesBacklog) implements Next {}

  /** Read again, and also look below the floor. */
  record Sweep() implements Next {}

  /** End the attempt without an item. */
  record Wait(EmptyRead read) implements Next {}

  private final Demand demand;
  private final int count;

  /** Once it has made due items ready, an attempt takes what is free before it moves more. */
  private boolean hasPromoted;

  /**
   * @param count the most items that the attempt takes
   */
  ClaimRule(Demand demand, int count) {
    this.demand = demand;
    this.count = count;
  }

  /**
   * @param sweepMillis when to look below the floor; {@link EmptyRead#NEVER} if no item can be
   *     there
   */
  Next after(Backlog backlog, DelayedFront.Items delayed, long sweepMillis, long nowMillis) {
    if (!backlog.isReliable()) {
      return new Read(List.of());
    }
    if (demand.keepsOrder() && backlog.isFrontHeldBack()) {
      return new Wait(backlog.emptyUntilWoken());
    }
    List<KeyValue> candidates = backlog.candidates();
    List<ItemStateChange> moves = new ArrayList<>(backlog.burials(nowMillis));
    if (!hasPromoted || candidates.isEmpty()) {
      hasPromoted |= moves.addAll(backlog.promotions(nowMillis));
    }
    if (!moves.isEmpty() || (candidates.size() < count && backlog.isRangeUsedUp())) {
      return new Read(moves);
    }
    // After a partial read there may be more items than the consumers ahead take, so none is left.
    boolean isPartial = backlog.isCut() || delayed.isUnknown();
    if (!candidates.isEmpty() && (isPartial || !demand.yields(candidates))) {
      return new Claim(candidates, backlog.available(nowMillis) - count >= LineView.FRONT);
    }
    if (isPartial) {
      return new Read(List.of());
    }
    boolean mustSweep = demand.isLastTry() && sweepMillis != EmptyRead.NEVER;
    return mustSweep ? new Sweep() : new Wait(backlog.empty(delayed, sweepMillis));
  }
}
