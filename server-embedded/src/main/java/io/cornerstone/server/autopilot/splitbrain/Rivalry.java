package io.cornerstone.server.autopilot.splitbrain;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.discovery.LeaderLink;
import io.cornerstone.server.autopilot.discovery.Poller;
import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.forming.Verdicts;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.local.Notices;
import io.cornerstone.server.autopilot.rank.Seniority;
import io.cornerstone.server.autopilot.recovery.Recovery;
import io.cornerstone.server.autopilot.report.LeaderReply;
import io.cornerstone.server.autopilot.report.LeaderReply.Standing;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Phase;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an instance apart from a second cluster, and connects the parts of the rule that only one
 * of the two goes on. {@link Seniority} knows the rank, {@link Meetings} negotiates while this
 * instance leads, and {@link Halt} stops the instance.
 */
public final class Rivalry {
  private final Affiliation own;
  private final Surroundings around;
  private final Verdicts verdicts;
  private final Seniority seniority;
  private final Recovery recovery;
  private final Notices notices;
  private final Halt halt;

  private @Nullable Meetings meetings; // This is null unless the instance leads.
  private long term;
  private long revision; // That of the last view in which it has led; 0 if there was none.

  public Rivalry(
      Verdicts verdicts, Surroundings around, Recovery recovery, Notices notices, long now) {
    this.own = verdicts.own();
    this.around = around;
    this.verdicts = verdicts;
    this.seniority = verdicts.seniority();
    this.recovery = recovery;
    this.notices = notices;
    this.halt = new Halt(own, around, seniority, recovery, notices, now);
  }

  /** A quorum has confirmed this instance as its leader. */
  public void leads(LeaderView view, long storeRevision, long now) {
    revision = storeRevision;
    seniority.leads(view, now);
    if (meetings == null || term != view.term()) {
      term = view.term();
      meetings = new Meetings(around, verdicts, notices, now);
    }
    meetings.confirmed(revision);
  }

  /** This instance's member does not lead. */
  public void resign() {
    meetings = null;
  }

  public boolean isUrgent(long now) {
    return meetings != null && meetings.isUrgent(now);
  }

  /** Returns the addresses that a leader calls in this tick to find and meet other clusters. */
  public Set<String> urlsToCall(Poller poller, long now) {
    if (meetings == null) {
      return Set.of();
    }
    final Set<String> urls = meetings.urlsToCall(now);
    if (meetings.looksAround(now)) {
      urls.addAll(poller.strangers(seniority::followsThisLeader, now));
    }
    return urls;
  }

  /** Returns the leader's bid for instances that lead no other cluster. */
  public Rank.@Nullable Bid bid() {
    return meetings == null ? null : meetings.bid(Rank.Step.APART);
  }

  public Rank.@Nullable Bid bidFor(String url) {
    return meetings == null ? null : meetings.bidFor(url);
  }

  public Rank.@Nullable Bid answerTo(Report caller, long now) {
    return meetings == null ? null : meetings.answerTo(caller, now);
  }

  /** Handles a call or an answer of another instance. */
  public void heard(Report other, long now) {
    halt.heard(other, now);
    if (meetings != null) {
      meetings.heard(other, now);
    }
  }

  /** Handles the end of a call. The answer is null if the call has failed. */
  public void answered(
      String url, Report question, @Nullable Report answer, long sentAt, long now) {
    final Meetings current = meetings;
    if (own.phase() == Phase.STOPPED) {
      if (answer != null) {
        halt.answered(answer, sentAt);
      }
    } else if (current != null
        && current.answered(url, question, answer, sentAt, now)
        && answer != null) {
      meetings = null;
      halt.yieldTo(answer, revision, now);
    }
  }

  /**
   * Whether this instance must not follow a leader that has its cluster id. Such a leader may
   * belong to another history of the cluster, and would have the instance delete its data.
   */
  public boolean isRival(Report leader, MemberStatus member, boolean isLeading, long now) {
    if (leader.run() == around.self().run()) {
      return false;
    }
    if (SplitBrainRule.servesBesideRecovery(
        seniority.lineage(),
        seniority.sinceLeader(now),
        leader.rank().lineage(),
        around.timing())) {
      seniority.servedBesideRecovery();
    }
    if (recovery.isDecided() || isLeading) {
      return true;
    }
    if (around.link().isContradictedBy(leader, around.contacts(), now)) {
      return true;
    }
    return isFromBeforeRecovery(leader, member)
        || competesWithOwnLeader(leader, now)
        || competesWithOwnElection(leader, now);
  }

  /**
   * A cluster that is only between two leaders keeps its voters from a leader of another history
   * that has never heard of them. They elect their own, and the rank then decides.
   */
  private boolean competesWithOwnElection(Report leader, long now) {
    final LeaderReply reply = leader.reply();
    return own.state().isMember()
        && reply != null
        && reply.standing() != Standing.REMOVED
        && !MemberInfo.contains(leader.members(), own.id())
        && seniority.compareRecovery(leader) == 0
        && isOfAnotherLineage(leader)
        && SplitBrainRule.hasLineageServedLately(
            seniority.lineage(), seniority.isUnbroken(now), freshRanks(now));
  }

  /** See {@link SplitBrainRule#isOfAnotherLineage}. */
  public boolean isOfAnotherLineage(Report leader) {
    return SplitBrainRule.isOfAnotherLineage(seniority.lineage(), leader.rank().lineage());
  }

  private List<Rank> freshRanks(long now) {
    return around.contacts().of(own.clusterId(), around.timing().fresh(), now).stream()
        .map(Report::rank)
        .toList();
  }

  /**
   * A leader that replies right now is not given up for another one, which may lead a copy of the
   * cluster. An election keeps the lineage, so a leader with another lineage must wait for longer.
   */
  private boolean competesWithOwnLeader(Report leader, long now) {
    final Rank rank = leader.rank();
    final LeaderLink link = around.link();
    if (rank.bid() == null || leader.url().equals(link.url(now))) {
      return false;
    }
    return rank.lineage().equals(seniority.lineage()) ? link.isSteady(now) : link.hasLeader(now);
  }

  /** A leader that this instance's member lists has only missed the time of the recovery. */
  private boolean isFromBeforeRecovery(Report leader, MemberStatus member) {
    return own.state().isMember()
        && seniority.compareRecovery(leader) < 0
        && !MemberInfo.contains(member.members(), leader.id());
  }

  /**
   * Handles what the leader says about this instance.
   *
   * @return false if the instance must not act on it
   */
  public boolean follow(Report leader, Standing standing, long now) {
    if (leader.run() == around.self().run()) {
      return true;
    }
    final boolean isListed = MemberInfo.contains(leader.members(), own.id());
    if (!own.state().isMember() || (isListed && standing != Standing.REMOVED)) {
      seniority.follows(leader, now);
    } else if (!isListed && (standing == Standing.REMOVED || standing == Standing.STRANGER)) {
      if (leader.bid() == null) {
        return false; // A new leader does not know its lineage for a moment.
      }
      if (standing == Standing.STRANGER || hasServedBeside(leader)) {
        halt.keepDataFrom(leader, revision, now);
        return false;
      }
    }
    return true;
  }

  private boolean hasServedBeside(Report leader) {
    return SplitBrainRule.hasServedBeside(
        seniority.lineage(), seniority.hasServedBesideRecovery(), leader.rank());
  }
}
