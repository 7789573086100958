package io.cornerstone.server.autopilot.splitbrain;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.state.Lineage;
import java.util.List;
import java.util.OptionalLong;

/**
 * The conditions for a split brain: whether two histories have served beside each other, and which
 * of two clusters goes on. Pure. {@link Rivalry} and {@link Meetings} act on the answers.
 */
public final class SplitBrainRule {
  private SplitBrainRule() {}

  /** Whether one cluster goes on rather than the other. In a tie, that is true of both. */
  static boolean outranks(Rank one, Rank other, boolean haveSameId) {
    final int recovery = one.lineage().compareRecovery(other.lineage());
    if (haveSameId && recovery != 0) {
      return recovery > 0;
    }
    return one.served() >= other.served();
  }

  /**
   * Whether an instance still has a leader while it sees that of a later recovery. A recovery waits
   * for longer than {@link Timing#leaderless} without a leader.
   *
   * @param sinceLeader the time since its own leader was last confirmed; empty if it follows none
   */
  static boolean servesBesideRecovery(
      Lineage own, OptionalLong sinceLeader, Lineage leader, Timing timing) {
    final boolean hasOwnLeader =
        sinceLeader.isPresent() && sinceLeader.getAsLong() <= timing.leaderless();
    return hasOwnLeader && leader.compareRecovery(own) > 0;
  }

  /**
   * Whether an instance's member may hold writes that it has confirmed beside this leader.
   *
   * @param hasServedBesideRecovery whether {@link #servesBesideRecovery} has been true
   */
  static boolean hasServedBeside(Lineage own, boolean hasServedBesideRecovery, Rank leader) {
    if (leader.bid() == null) {
      return false;
    }
    final Lineage other = leader.lineage();
    // Otherwise, the own history must have resumed after the other one had branched off.
    return other.compareRecovery(own) > 0
        ? hasServedBesideRecovery || own.resumedAt() > other.recoveredAt()
        : own.resumedAt() > other.resumedAt();
  }

  /**
   * Whether a recovery or a break separates an instance's member from the leader. The member may
   * then hold writes that the leader lacks, even if nothing shows that it has served beside it.
   */
  public static boolean isOfAnotherLineage(Lineage own, Lineage leader) {
    if (leader.equals(own)) {
      return false;
    }
    // A data directory may have no stored lineage.
    return !own.equals(Lineage.UNKNOWN) || leader.recoveredAt() != 0;
  }

  /**
   * Whether an instance, or another one with its lineage, has had no break.
   *
   * @param others the fresh ranks of the instances with its cluster id
   */
  static boolean hasLineageServedLately(Lineage own, boolean isUnbroken, List<Rank> others) {
    return isUnbroken
        || others.stream().anyMatch(rank -> rank.isUnbroken() && rank.lineage().equals(own));
  }
}
