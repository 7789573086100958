package io.cornerstone.server.autopilot.rank;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.state.Lineage;
import java.util.List;

/**
 * Decides the rank of a cluster from what the voters of a new leader remember. {@link Seniority}
 * acts on the decision.
 *
 * <p>Only voters with the latest lineage count for the time of service, since the others remember
 * the time before a break or a recovery.
 */
final class RankRule {
  sealed interface Decision {}

  /** More voters must report first. */
  record Wait() implements Decision {}

  /** The cluster has only changed its leader, and keeps its lineage. */
  record Keep(Lineage lineage, long served) implements Decision {}

  /** The cluster begins to serve, so the lineage gets the present time as its resumption. */
  record Resume(Lineage lineage, long served) implements Decision {}

  private RankRule() {}

  /**
   * @param ranks those of the leader, and of the other voters that follow it
   * @param voters the number of all voters
   * @param ledFor the time since a quorum first confirmed the leader
   */
  static Decision decide(List<Rank> ranks, int voters, long ledFor, Timing timing) {
    if (ranks.size() <= voters / 2) {
      return new Wait();
    }
    final Lineage latest = ranks.stream().map(Rank::lineage).max(Lineage::compareTo).orElseThrow();
    final long served =
        ranks.stream()
            .filter(rank -> rank.lineage().equals(latest))
            .mapToLong(Rank::served)
            .max()
            .orElseThrow();
    if (served != Rank.BROKEN) {
      final boolean hasResumed = latest.resumedAt() != 0;
      return hasResumed ? new Keep(latest, served) : new Resume(latest, served);
    }
    // These voters have had a break, but a missing one may remember that the cluster had none.
    final boolean mayHearMore = ranks.size() != voters && ledFor < timing.election();
    return mayHearMore ? new Wait() : new Resume(latest, ledFor);
  }
}
