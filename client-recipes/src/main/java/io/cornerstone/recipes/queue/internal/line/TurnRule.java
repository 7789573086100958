package io.cornerstone.recipes.queue.internal.line;

import io.cornerstone.recipes.queue.internal.scan.EmptyRead;

/**
 * The decisions of a waiting consumer: when it tries to take an item, and what becomes of its place
 * in the line afterwards. {@link TakerLine} carries them out. Pure.
 */
final class TurnRule {
  private static final long PATIENCE_MILLIS = 200;
  private static final long PATIENCE_MILLIS_PER_RANK = 50;
  private static final long PATIENCE_MILLIS_MAX = 1_000;

  /** When a consumer tries to take an item. */
  sealed interface Turn {
    /** At once. */
    record Now() implements Turn {}

    /** At once, since the consumer has waited in vain for those ahead. */
    record Overdue() implements Turn {}

    /** At this time, unless the queue or the line changes before. */
    record At(long millis) implements Turn {}
  }

  /**
   * What a consumer knows of the items.
   *
   * @param free how many are free
   * @param sinceMillis since when one has been free, or when the next one is due
   */
  record Items(long free, long sinceMillis) {}

  /**
   * Where a consumer stands.
   *
   * @param isCrowded whether others may be waiting for a place at the front
   * @param hasOthersBehind whether it is at the front, and may not be the last in the line
   */
  record Place(boolean isAtFront, boolean isCrowded, boolean hasOthersBehind) {}

  /**
   * A claim that has won items.
   *
   * @param wasOverdue whether it followed an {@link Turn.Overdue} turn, or the first consumer has
   *     been {@linkplain #isSilentTooLong silent too long}
   * @param leavesBacklog whether an item is left for each consumer at the front
   * @param hasWaited whether the consumer has watched the queue without an item since it joined
   * @param overlaps whether an item of an earlier claim is still in progress, and the consumer has
   *     no {@linkplain ExtraTurns extra turn}
   */
  record Claim(boolean wasOverdue, boolean leavesBacklog, boolean hasWaited, boolean overlaps) {}

  /** What becomes of the place of a consumer. */
  enum Step {
    STAY,

    /**
     * The consumer exchanges its key for one at the end when it next finds no item. It keeps its
     * watcher, so the line must be short enough to end within the front.
     */
    MOVE_TO_END,

    /** The consumer deletes its key. It joins at the end when it next finds no item. */
    LEAVE
  }

  private TurnRule() {}

  /**
   * With n free items, the first n consumers act at once. The others act only if an item stays free
   * for a time that grows with the rank, since those ahead may be dead.
   *
   * @param isWokenByClock false after a change. An item can be late when it is written, and those
   *     ahead have then had no time for it
   */
  static Turn next(int rank, Items items, long nowMillis, boolean isWokenByClock) {
    long patience = patienceMillis(rank);
    if (items.free() > rank) {
      return new Turn.Now();
    }
    if (items.sinceMillis() <= nowMillis - patience) {
      return isWokenByClock ? new Turn.Overdue() : new Turn.Now();
    }
    return new Turn.At(Math.min(items.sinceMillis(), EmptyRead.NEVER - patience) + patience);
  }

  /** The short waits of many items count as one long wait. See {@link HeadSilence}. */
  static boolean isSilentTooLong(int rank, long silenceMillis) {
    return silenceMillis > patienceMillis(rank);
  }

  private static long patienceMillis(int rank) {
    long growing = PATIENCE_MILLIS + PATIENCE_MILLIS_PER_RANK * rank;
    return rank == 0 ? 0 : Math.min(PATIENCE_MILLIS_MAX, growing);
  }

  /** Whether to remove those ahead. Otherwise dead consumers would collect at the front. */
  static boolean evictsAfter(Claim claim, Place place) {
    // A backlog that is older than this place at the front has made all live ones ahead leave.
    boolean findsOldBacklog = claim.leavesBacklog() && !claim.hasWaited();
    return claim.wasOverdue() || (findsOldBacklog && place.isCrowded() && place.isAtFront());
  }

  /**
   * A consumer with a backlog no longer waits, so it makes room at the front. One whose items
   * overlap lets others share the work. One that keeps up stays, which costs no request.
   */
  static Step afterClaim(Claim claim, Place place) {
    if (place.isCrowded() && claim.leavesBacklog()) {
      return Step.LEAVE;
    }
    return claim.overlaps() ? giveWay(place) : Step.STAY;
  }

  /** The cause of a failed attempt may lie in this process, so others should get the next ones. */
  static Step afterFailure(Place place) {
    return giveWay(place);
  }

  private static Step giveWay(Place place) {
    if (!place.hasOthersBehind()) {
      return Step.STAY;
    }
    return place.isCrowded() ? Step.LEAVE : Step.MOVE_TO_END;
  }

  /**
   * A consumer that must leave an item to others makes room for one that can take it.
   *
   * @param holdsBackNewItem false if it held back the same items when it joined. Otherwise the line
   *     would turn for ever if no consumer can take them
   */
  static Step afterEmptyRead(boolean holdsBackNewItem, Place place) {
    return place.isCrowded() && holdsBackNewItem ? Step.LEAVE : Step.STAY;
  }
}
