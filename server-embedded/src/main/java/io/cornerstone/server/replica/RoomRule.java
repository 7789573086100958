package io.cornerstone.server.replica;

/**
 * Decides what a member does when its store or its index is full. It discards history before it
 * gives up, each time the older half. Pure.
 */
final class RoomRule {
  /**
   * What the member knows.
   *
   * @param mayHoldWaste whether revisions were compacted since the last defragmentation began
   * @param oldestRevision the oldest readable revision
   * @param historyEnd a compaction frees nothing more beyond this revision, or may not go beyond it
   * @param currentRevision the latest revision
   */
  record Facts(
      Shortage shortage,
      boolean isCompacting,
      boolean isDefragmenting,
      boolean mayHoldWaste,
      long oldestRevision,
      long historyEnd,
      long currentRevision) {}

  /** What to do next. */
  sealed interface Next {}

  /** There is room. */
  record Proceed() implements Next {}

  /** Let the running compaction end as soon as it can. */
  record Hurry() implements Next {}

  /** Wait for the end of the running defragmentation. */
  record Wait() implements Next {}

  /** Rewrite the files without the compacted revisions. */
  record Defragment() implements Next {}

  /** Compact the history of the cluster. */
  record Compact(long revision) implements Next {}

  /** Nothing can make room. */
  record GiveUp() implements Next {}

  private RoomRule() {}

  static Next next(Facts facts) {
    return switch (facts.shortage()) {
      case NONE -> new Proceed();
      case LIVE_KEYS, QUOTA -> new GiveUp();
      // The index shrinks without a rewrite of the files, which takes long.
      case INDEX -> hasHistory(facts) && !facts.isCompacting() ? olderHalf(facts) : inOrder(facts);
      case FILES -> inOrder(facts);
    };
  }

  /** What is compacted already goes first, so that no history is lost without need. */
  private static Next inOrder(Facts facts) {
    if (facts.isCompacting()) {
      return new Hurry();
    }
    if (facts.isDefragmenting()) {
      return new Wait();
    }
    if (facts.mayHoldWaste()) {
      return new Defragment();
    }
    return hasHistory(facts) ? olderHalf(facts) : new GiveUp();
  }

  private static boolean hasHistory(Facts facts) {
    return facts.oldestRevision() < facts.historyEnd();
  }

  /** Rounds up, so that the last revision goes too: of 10 to 13, 12 and 13 stay, and then 13. */
  private static Next olderHalf(Facts facts) {
    return new Compact(
        facts.oldestRevision() + Math.ceilDiv(facts.currentRevision() - facts.oldestRevision(), 2));
  }
}
