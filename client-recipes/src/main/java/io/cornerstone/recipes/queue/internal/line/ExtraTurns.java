package io.cornerstone.recipes.queue.internal.line;

/**
 * The exception to the {@link TurnRule} that a consumer with overlapping items gives way. An item
 * is redelivered because others have failed at it, as old instances do in a rollout. If the able
 * consumers left the front after each success, new items would keep going to the others. Pure.
 *
 * <p>The turns lapse when an attempt of the consumer fails, when all its handlers are busy, and
 * when it has nothing in progress.
 *
 * @param left how many further claims of new items the consumer may win without giving way
 * @param keepsPlace whether the last claim has earned or spent a turn
 */
public record ExtraTurns(long left, boolean keepsPlace) {
  public static final ExtraTurns NONE = new ExtraTurns(0, false);

  /**
   * Returns the turns after a claim that has won items.
   *
   * @param earlierDeliveries of all these items together; each earns a turn
   * @param overlaps whether an item of an earlier claim is still in progress
   */
  public ExtraTurns afterClaim(long earlierDeliveries, boolean overlaps) {
    long kept = overlaps ? left : 0;
    if (earlierDeliveries > 0) {
      return new ExtraTurns(kept + earlierDeliveries, true);
    }
    return kept > 0 ? new ExtraTurns(kept - 1, true) : NONE;
  }
}
