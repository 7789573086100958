package io.cornerstone.server.autopilot;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the {@link Rank} of an instance's cluster across changes of the leader.
 *
 * <p>Each instance copies the rank from its leader, and a new leader collects it from a majority of
 * the voters. If none of them has had a leader lately in its present process, the cluster has had a
 * break, and its time of service starts at zero. That time is measured with monotonic clocks, so a
 * machine that boots with a wrong date gains nothing.
 */
final class Seniority {
  private final Affiliation own;
  private final Profile self;
  private final Timing timing;
  private final Contacts contacts;
  private final Effects effects;

  private long clusterId; // The other fields describe this cluster.
  private Lineage lineage;
  private long reign;
  private boolean hasServed;
  private long servingSince;
  private long servedAt;
  private boolean hasServedBesideRecovery;

  // These fields describe the last term in which this instance has led.
  private long ownReign;
  private long firstViewAt;
  private boolean isSettled;

  Seniority(Affiliation own, Surroundings around, Lineage stored, Effects effects) {
    this.own = own;
    this.self = around.self();
    this.timing = around.timing();
    this.contacts = around.contacts();
    this.effects = effects;
    this.clusterId = own.clusterId();
    this.lineage = stored;
  }

  /** Returns the rank without a bid. */
  Rank rank(long now) {
    forgetFormerCluster();
    final long served = isUnbroken(now) ? now - servingSince : Rank.BROKEN;
    return new Rank(reign, lineage, served, own.phase() == Phase.STOPPED, null);
  }

  long reign() {
    return reign;
  }

  Lineage lineage() {
    return lineage;
  }

  /** Whether this instance has led last, and has collected the rank from its voters. */
  boolean isSettled() {
    return isSettled && reign == ownReign;
  }

  /** A quorum has confirmed this instance as its leader. */
  void leads(LeaderView view, long now) {
    forgetFormerCluster();
    reign = self.run() + view.term(); // The run is random, so no other leader has this number.
    if (reign != ownReign) {
      ownReign = reign;
      firstViewAt = now;
      isSettled = false;
    }
    touch(now);
    if (!isSettled) {
      settle(MemberInfo.voters(view.members()), now);
    }
  }

  private void settle(List<MemberInfo> voters, long now) {
    final List<Rank> ranks = new ArrayList<>(List.of(rank(now)));
    for (MemberInfo voter : voters) {
      contacts
          .fresh(voter.id(), now)
          .filter(one -> one.id() != own.id() && followsThisLeader(one))
          .map(Report::rank)
          .ifPresent(ranks::add);
    }
    if (ranks.size() <= voters.size() / 2) {
      return;
    }
    final Lineage latest = ranks.stream().map(Rank::lineage).max(Lineage::compareTo).orElseThrow();
    final long served =
        ranks.stream()
            .filter(rank -> rank.lineage().equals(latest))
            .mapToLong(Rank::served)
            .max()
            .orElseThrow();
    if (served != Rank.BROKEN) {
      isSettled = true;
      adopt(latest.resumedAt() == 0 ? latest.resumed(effects.wallMillis()) : latest, served, now);
    } else if (ranks.size() == voters.size() || now - firstViewAt >= timing.election()) {
      isSettled = true; // A voter that remembers more has had the time to call.
      adopt(latest.resumed(effects.wallMillis()), now - firstViewAt, now);
    }
  }

  /** Whether an instance has this one as its leader. */
  boolean followsThisLeader(Report other) {
    return other.rank().reign() == ownReign;
  }

  /** This instance has the same history as the leader that has just answered it. */
  void follows(Report leader, long now) {
    forgetFormerCluster();
    final Rank rank = leader.rank();
    reign = rank.reign();
    touch(now);
    if (rank.bid() != null) {
      adopt(rank.lineage(), rank.served(), now);
    }
  }

  /** A leader with the same cluster id has answered, which may belong to another history. */
  void sawLeader(Report leader, long now) {
    if (compareRecovery(leader) > 0 && reign != 0 && now - servedAt <= timing.leaderless()) {
      hasServedBesideRecovery = true; // A recovery waits for longer than this without a leader.
    }
  }

  /**
   * Returns a positive number if an instance with the same cluster id has seen a later recovery
   * than this one, a negative number for an earlier one, and else 0.
   */
  int compareRecovery(Report other) {
    return Long.compare(other.rank().lineage().recoveredAt(), lineage.recoveredAt());
  }

  /** Whether this instance's member may hold writes that it has confirmed beside this leader. */
  boolean hasServedBeside(Report leader) {
    return leader.bid() != null
        && ((hasServedBesideRecovery && compareRecovery(leader) > 0)
            || lineage.hasResumedBeside(leader.rank().lineage()));
  }

  /**
   * Whether a recovery or a break separates this instance's member from the leader. The member may
   * then hold writes that the leader lacks, even if nothing shows that it has served beside it.
   */
  boolean isOfAnotherLineage(Report leader) {
    final Rank rank = leader.rank();
    if (rank.lineage().equals(lineage)) {
      return false;
    }
    // A data directory may have no stored lineage.
    return !lineage.equals(Lineage.UNKNOWN) || rank.lineage().recoveredAt() != 0;
  }

  /** Whether this instance, or another one with its lineage, has had no break. */
  boolean hasLineageServedLately(long now) {
    return isUnbroken(now)
        || contacts.of(own.clusterId(), timing.fresh(), now).stream()
            .map(Report::rank)
            .anyMatch(rank -> rank.isUnbroken() && rank.lineage().equals(lineage));
  }

  /** This instance's member has become the only voter. */
  void recovered() {
    hasServed = false;
    hasServedBesideRecovery = false;
    reign = 0;
    store(lineage.recovered(effects.wallMillis()));
  }

  /** This instance follows no leader any more. */
  void leaveReign() {
    reign = 0;
  }

  private boolean isUnbroken(long now) {
    return hasServed && now - servedAt <= timing.outage();
  }

  private void touch(long now) {
    hasServed = isUnbroken(now);
    servedAt = now;
  }

  private void adopt(Lineage next, long served, long now) {
    hasServed = served != Rank.BROKEN;
    servingSince = now - served;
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
      reign = 0;
      hasServed = false;
      hasServedBesideRecovery = false;
    }
  }
}
