package io.cornerstone.server.autopilot.splitbrain;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.forming.Verdicts;
import io.cornerstone.server.autopilot.local.Notices;
import io.cornerstone.server.autopilot.rank.Seniority;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.report.Rank.Bid;
import io.cornerstone.server.autopilot.report.Rank.Step;
import io.cornerstone.server.autopilot.report.Report;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of the rule that exactly one of two clusters goes on. There is one object for
 * each term in which an instance leads.
 *
 * <p>The leader looks at its addresses, and calls each other leader that they lead to. If it finds
 * that the other cluster outranks its own, it offers to stop. It stops only if the other leader
 * accepts that offer in its answer.
 *
 * <p>A leader that accepts withdraws its own offers. It makes a new one only after a quorum has
 * confirmed the other leader again, which a stopped cluster cannot do. So two clusters never both
 * stop, even if they disagree on their ranks.
 */
final class Meetings {
  /**
   * A view that is counted next may have begun before the meeting, but the one after it has not. If
   * both leaders are confirmed by such a view, they are not two terms of one cluster: once the
   * later term has a quorum, the earlier one never gets one again.
   */
  private static final int VIEWS_FOR_PROOF = 2;

  /** What this leader knows of another leader. */
  private static final class Meeting {
    Report other;
    long since;
    long heardAt;
    long firstOwnView;
    long firstOtherView;
    boolean isOutranked;
    boolean isOffered; // A call with an offer is in progress, and is not withdrawn.

    Meeting(Report other) {
      this.other = other;
    }

    Bid bid() {
      return Objects.requireNonNull(other.bid());
    }
  }

  private final Surroundings around;
  private final Timing timing;
  private final Verdicts verdicts;
  private final Seniority seniority;
  private final Notices notices;
  private final Map<Long, Meeting> byReign = new TreeMap<>();
  private final Set<String> hints = new TreeSet<>(); // Leaders that other instances have named.

  private long views;
  private long revision;
  private long lookedAt;

  Meetings(Surroundings around, Verdicts verdicts, Notices notices, long now) {
    this.around = around;
    this.timing = around.timing();
    this.verdicts = verdicts;
    this.seniority = verdicts.seniority();
    this.notices = notices;
    this.lookedAt = now;
  }

  /** A quorum has confirmed this leader. The view was requested after the last one had arrived. */
  void confirmed(long nextRevision) {
    views++;
    revision = nextRevision;
  }

  /** Whether a meeting has just begun. One that the rule does not end goes on at a slower pace. */
  boolean isUrgent(long now) {
    return byReign.values().stream().anyMatch(meeting -> isNew(meeting, now));
  }

  private boolean isNew(Meeting meeting, long now) {
    return now - meeting.since <= timing.leaderless() && now - meeting.heardAt <= timing.fresh();
  }

  /** Returns the addresses to call in this tick. */
  Set<String> urlsToCall(long now) {
    byReign.values().removeIf(meeting -> now - meeting.heardAt > timing.leaderless());
    final Set<String> urls = new TreeSet<>(hints);
    hints.clear();
    for (Meeting meeting : byReign.values()) {
      // Two applications must not keep calling each other after a stale address has gone.
      if (isNew(meeting, now) || around.survey().leadsToClusterOf(meeting.other)) {
        urls.add(meeting.other.url());
      }
    }
    return urls;
  }

  /** Returns whether it is time to call the addresses that do not lead to this cluster. */
  boolean looksAround(long now) {
    final boolean isDue = now - lookedAt >= (isUrgent(now) ? timing.election() : timing.lookup());
    if (isDue) {
      lookedAt = now;
    }
    return isDue;
  }

  /** Handles a call or an answer of another instance. */
  void heard(Report other, long now) {
    if (other.run() == around.self().run() || !seniority.isSettled()) {
      return;
    }
    final Rank rank = other.rank();
    if (rank.bid() != null) {
      met(other, rank, now);
      return;
    }
    byReign.values().removeIf(meeting -> meeting.other.run() == other.run());
    final boolean isOfAnotherCluster =
        other.clusterId() != verdicts.own().clusterId()
            || !rank.lineage().equals(seniority.lineage());
    if (isOfAnotherCluster
        && !other.leaderUrl().isEmpty()
        && !seniority.followsThisLeader(other)
        && around.survey().leadsToClusterOf(other)) {
      hints.add(other.leaderUrl());
    }
  }

  private void met(Report leader, Rank rank, long now) {
    Meeting meeting = byReign.get(rank.reign());
    if (meeting == null) {
      meeting = new Meeting(leader);
      meeting.since = now;
      beginProof(meeting);
      byReign.put(rank.reign(), meeting);
    }
    meeting.other = leader;
    meeting.heardAt = now;
    if (isProven(meeting) && now - meeting.since > timing.dead()) {
      notices.twoClusters(verdicts.own().clusterId(), leader, obstacle(meeting));
    }
  }

  private void beginProof(Meeting meeting) {
    meeting.firstOwnView = views;
    meeting.firstOtherView = -1; // It comes from the answer to a call that is sent from now on.
    meeting.isOffered = false;
  }

  private boolean isProven(Meeting meeting) {
    return meeting.firstOtherView >= 0
        && meeting.bid().views() - meeting.firstOtherView >= VIEWS_FOR_PROOF
        && views - meeting.firstOwnView >= VIEWS_FOR_PROOF;
  }

  /** Returns the bid for a call to this address. */
  @Nullable Bid bidFor(String url) {
    for (Meeting meeting : byReign.values()) {
      if (meeting.other.url().equals(url) && isWilling(meeting)) {
        meeting.isOffered = isProven(meeting) && meeting.isOutranked;
        return bid(meeting.isOffered ? Step.OFFER : Step.WILLING);
      }
    }
    return bid(Step.APART);
  }

  /** Returns the bid for the answer to a call that {@link #heard} has handled. */
  @Nullable Bid answerTo(Report caller, long now) {
    final Rank rank = caller.rank();
    final Meeting meeting = rank.bid() == null ? null : byReign.get(rank.reign());
    if (meeting == null || !isWilling(meeting)) {
      return bid(Step.APART);
    }
    if (Objects.requireNonNull(rank.bid()).step() != Step.OFFER
        || !SplitBrainRule.outranks(seniority.rank(now), rank, hasSameId(caller))) {
      return bid(Step.WILLING);
    }
    // If offers cross, only one of the leaders may withdraw its own, or neither would ever stop.
    if (byReign.values().stream().anyMatch(one -> one.isOffered)
        && around.self().run() < caller.run()) {
      return bid(Step.WILLING);
    }
    byReign.values().forEach(this::beginProof);
    notices.prevailed(caller, meeting.bid().revision(), revision);
    return bid(Step.ACCEPT);
  }

  /**
   * Handles the end of a call, after {@link #heard} has handled the answer.
   *
   * @return whether this leader's cluster must stop
   */
  boolean answered(String url, Report question, @Nullable Report answer, long sentAt, long now) {
    final Rank asked = question.rank();
    final Rank rank = answer == null ? null : answer.rank();
    final Meeting meeting = rank == null || rank.bid() == null ? null : byReign.get(rank.reign());
    final boolean wasOffered = meeting != null && meeting.isOffered;
    byReign.values().stream()
        .filter(one -> one.other.url().equals(url))
        .forEach(one -> one.isOffered = false);
    if (meeting == null || rank == null || asked.reign() != seniority.reign()) {
      return false;
    }
    final Bid own = asked.bid();
    if (meeting.firstOtherView < 0 && own != null && own.views() > meeting.firstOwnView) {
      meeting.firstOtherView = meeting.bid().views();
      meeting.firstOwnView = views;
    }
    // The answer is younger than the question, so in a close race both leaders make an offer.
    meeting.isOutranked = SplitBrainRule.outranks(rank, asked, hasSameId(meeting.other));
    return wasOffered && meeting.bid().step() == Step.ACCEPT && now - sentAt <= timing.answer();
  }

  /** Returns null until the rank is known. */
  @Nullable Bid bid(Step step) {
    return seniority.isSettled() ? new Bid(views, revision, step) : null;
  }

  private boolean hasSameId(Report other) {
    return other.clusterId() == verdicts.own().clusterId();
  }

  private boolean isWilling(Meeting meeting) {
    return ownObstacle(meeting.other).isEmpty();
  }

  /** Returns why the rule does not apply on this side; empty if it does. */
  private String ownObstacle(Report other) {
    if (!verdicts.isSameApplication(around.self(), other)) {
      return "they have no common cluster name";
    }
    if (!around.survey().leadsToClusterOf(other)) {
      return "the addresses of this instance do not lead to the other cluster";
    }
    return "";
  }

  private String obstacle(Meeting meeting) {
    final String own = ownObstacle(meeting.other);
    return own.isEmpty() ? "the other leader has not agreed, and its log says why" : own;
  }
}
