package io.cornerstone.server.autopilot.report;

import io.cornerstone.server.autopilot.state.Lineage;
import org.jspecify.annotations.Nullable;

/**
 * What an instance tells of its cluster, so that two clusters can decide which of them goes on.
 *
 * @param reign names the term of the leader process that the instance is or follows; 0 for none
 * @param served for how many nanoseconds the cluster has served without a break, or {@link #BROKEN}
 * @param isStopped whether the instance has stopped because another cluster goes on
 * @param bid null unless the instance leads, and has learned the rank from its voters
 */
public record Rank(long reign, Lineage lineage, long served, boolean isStopped, @Nullable Bid bid) {
  /** The instance has had no leader since its start, or none for a long time. */
  public static final long BROKEN = -1;

  /**
   * What one leader says to the leader of another cluster.
   *
   * @param views how often a quorum has confirmed the sender as its leader
   * @param revision the revision of its store, which is its greatest fencing token
   */
  public record Bid(long views, long revision, Step step) {}

  /** How far two leaders have come. The order is part of the wire format. */
  public enum Step {
    /** The rule does not apply, as far as the sender knows. */
    APART,
    /** The sender's side meets all conditions of the rule. */
    WILLING,
    /** This call offers that the sender's cluster stops. */
    OFFER,
    /** This answer accepts the offer. The sender's cluster goes on. */
    ACCEPT
  }

  public boolean isUnbroken() {
    return served != BROKEN;
  }

  Rank with(Bid next) {
    return new Rank(reign, lineage, served, isStopped, next);
  }
}
