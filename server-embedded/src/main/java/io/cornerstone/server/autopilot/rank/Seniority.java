package io.cornerstone.server.autopilot.rank;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Contacts;
import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.local.Effects;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.Phase;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Keeps the {@link Rank} of an instance's cluster across changes of the leader.
 *
 * <p>Each instance copies the rank from its leader, and a new leader collects it from a majority of
 * the voters. If none of them has had a leader lately in its present process, the cluster has had a
 * break, and its time of service starts at zero. That time is measured with monotonic clocks, so a
 * machine that boots with a wrong date gains nothing.
 *
 * <p>A <i>reign</i> names one term of one leader process. The reign in the rank gives the state:
 *
 * <pre>
 *   state       reign            entered when                        the rank
 *   detached    none             the instance starts, recovers,      is not renewed
 *                                changes its cluster, or leaves
 *                                its leader's reign
 *   following   the leader's     that leader answers                 is copied once the leader bids
 *   collecting  its own term's   a quorum confirms it in a new term  is asked of {@link RankRule}
 *   settled     its own term's   the rule has decided                is told to others with a bid
 * </pre>
 */
public final class Seniority {
  private static final long NO_REIGN = 0;

  /**
   * A term in which this instance has led.
   *
   * @param beganAt when a quorum first confirmed it
   * @param isSettled whether {@link RankRule} has decided
   */
  private record Term(long reign, long beganAt, boolean isSettled) {}

  private final Affiliation own;
  private final Profile self;
  private final Timing timing;
  private final Contacts contacts;
  private final Effects effects;

  private Term lastTerm = new Term(NO_REIGN, 0, false);

  private long clusterId; // The fields below describe this cluster.
  private Lineage lineage;
  private long reign = NO_REIGN;
  private ServiceTime service = ServiceTime.NONE;

  /** Whether this instance still had a leader when it saw that of a later recovery. */
  private boolean hasServedBesideRecovery;

  public Seniority(Affiliation own, Surroundings around, Lineage stored, Effects effects) {
    this.own = own;
    this.self = around.self();
    this.timing = around.timing();
    this.contacts = around.contacts();
    this.effects = effects;
    this.clusterId = own.clusterId();
    this.lineage = stored;
  }

  /** Returns the rank without a bid. */
  public Rank rank(long now) {
    forgetFormerCluster();
    final long served = service.served(timing, now);
    return new Rank(reign, lineage, served, own.phase() == Phase.STOPPED, null);
  }

  public long reign() {
    return reign;
  }

  public Lineage lineage() {
    return lineage;
  }

  /** Whether this instance has led last, and has collected the rank from its voters. */
  public boolean isSettled() {
    return lastTerm.isSettled() && reign == lastTerm.reign();
  }

  /** A quorum has confirmed this instance as its leader. */
  public void leads(LeaderView view, long now) {
    forgetFormerCluster();
    reign = self.run() + view.term(); // The run is random, so no other leader has this number.
    if (reign != lastTerm.reign()) {
      lastTerm = new Term(reign, now, false);
    }
    service = service.confirmed(timing, now);
    if (!lastTerm.isSettled()) {
      collect(MemberInfo.voters(view.members()), now);
    }
  }

  private void collect(List<MemberInfo> voters, long now) {
    final RankRule.Decision decision =
        RankRule.decide(ranksOf(voters, now), voters.size(), now - lastTerm.beganAt(), timing);
    switch (decision) {
      case RankRule.Wait _ -> {}
      case RankRule.Keep(Lineage kept, long served) -> settle(kept, served, now);
      case RankRule.Resume(Lineage latest, long served) ->
          settle(latest.resumed(effects.wallMillis()), served, now);
    }
  }

  /** Returns this leader's rank, and those of the other voters that follow it now. */
  private List<Rank> ranksOf(List<MemberInfo> voters, long now) {
    final List<Rank> ranks = new ArrayList<>(List.of(rank(now)));
    for (MemberInfo voter : voters) {
      contacts
          .fresh(voter.id(), now)
          .filter(one -> one.id() != own.id() && followsThisLeader(one))
          .map(Report::rank)
          .ifPresent(ranks::add);
    }
    return ranks;
  }

  private void settle(Lineage next, long served, long now) {
    lastTerm = new Term(lastTerm.reign(), lastTerm.beganAt(), true);
    adopt(next, served, now);
  }

  /** Whether an instance has this one as its leader. */
  public boolean followsThisLeader(Report other) {
    return other.rank().reign() == lastTerm.reign();
  }

  /** This instance has the same history as the leader that has just answered it. */
  public void follows(Report leader, long now) {
    forgetFormerCluster();
    final Rank rank = leader.rank();
    reign = rank.reign();
    service = service.confirmed(timing, now);
    if (rank.bid() != null) {
      adopt(rank.lineage(), rank.served(), now);
    }
  }

  /** Returns the time since this instance's leader was last confirmed; empty if it has none. */
  public OptionalLong sinceLeader(long now) {
    return reign == NO_REIGN ? OptionalLong.empty() : OptionalLong.of(now - service.confirmedAt());
  }

  public boolean isUnbroken(long now) {
    return service.isUnbroken(timing, now);
  }

  /** This instance still has a leader, and sees that of a later recovery. */
  public void servedBesideRecovery() {
    hasServedBesideRecovery = true;
  }

  public boolean hasServedBesideRecovery() {
    return hasServedBesideRecovery;
  }

  /**
   * Returns a positive number if an instance with the same cluster id has seen a later recovery
   * than this one, a negative number for an earlier one, and else 0.
   */
  public int compareRecovery(Report other) {
    return other.rank().lineage().compareRecovery(lineage);
  }

  /** This instance's member has become the only voter. */
  public void recovered() {
    forgetService();
    store(lineage.recovered(effects.wallMillis()));
  }

  /** This instance follows no leader any more. */
  public void leaveReign() {
    reign = NO_REIGN;
  }

  private void adopt(Lineage next, long served, long now) {
    service = ServiceTime.of(served, now);
    hasServedBesideRecovery &= next.recoveredAt() == lineage.recoveredAt();
    store(next);
  }

  private void store(Lineage next) {
    if (!next.equals(lineage)) {
      lineage = next;
      effects.saveLineage(clusterId, next);
    }
  }

  private void forgetFormerCluster() {
    if (clusterId != own.clusterId()) {
      clusterId = own.clusterId();
      lineage = Lineage.UNKNOWN;
      forgetService();
    }
  }

  private void forgetService() {
    reign = NO_REIGN;
    service = ServiceTime.NONE;
    hasServedBesideRecovery = false;
  }
}
