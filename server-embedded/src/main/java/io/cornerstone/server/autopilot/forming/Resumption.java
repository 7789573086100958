package io.cornerstone.server.autopilot.forming;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.discovery.Verdict;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.report.Report;
import java.util.List;

/**
 * Decides whether an instance that has started with data may run its member, although no leader has
 * answered it. That is how a cluster resumes after a stop of all instances. It is also how old
 * directories would bring a dead cluster back beside the live one.
 */
final class Resumption {
  private final Affiliation own;
  private final Surroundings around;
  private final Timing timing;
  private final Verdicts verdicts;

  private long rivalVoters; // The most voters of another cluster that were seen since the start.
  private boolean isBlocked;
  private long waitingSince; // The start, or the last moment at which it was blocked.

  Resumption(Affiliation own, Surroundings around, Verdicts verdicts, long now) {
    this.own = own;
    this.around = around;
    this.timing = around.timing();
    this.verdicts = verdicts;
    this.waitingSince = now;
  }

  /** Whether the member waits because of another cluster. */
  boolean isHeldBack() {
    return isBlocked || rivalVoters > 0;
  }

  boolean mayResume(long now) {
    final List<Report> siblings = siblings(now);
    final List<Report> rivals =
        around.survey().reached().stream()
            .filter(other -> verdicts.of(other) == Verdict.ANOTHER_CLUSTER)
            .filter(other -> other.hasLeader() || other.state().isMember())
            .toList();
    countVoters(rivals, siblings);
    // If the cluster has served until a moment ago, this is the restart of one voter. Its vote may
    // be needed at once, and the cluster is not an old one that returns.
    final boolean isUnbroken = siblings.stream().anyMatch(Report::hasServedLately);
    isBlocked = !isUnbroken && isOutranked(rivals, siblings);
    if (isBlocked) {
      waitingSince = now;
      return false;
    }
    if (around.link().isSteady(now)) {
      return false; // The leader decides whether this member is still one.
    }
    if (siblings.size() + 1 <= rivalVoters) {
      return false; // The other cluster is at least as large, also if it is restarting just now.
    }
    if (verdicts.has(Verdict.UNASKED)) {
      return hasWaited(isUnbroken ? timing.leaderless() : timing.dead(), now);
    }
    if (mayHideACluster()) {
      return isUnbroken || hasWaited(timing.dead(), now);
    }
    return true;
  }

  /** The instance's own address hides nothing, even if the instance cannot call it. */
  private boolean mayHideACluster() {
    return around.survey().seeds().urls().isEmpty()
        || verdicts.with(Verdict.UNKNOWN, Verdict.OTHER_SECRET).stream()
            .anyMatch(url -> !url.equals(around.self().url()));
  }

  private boolean isOutranked(List<Report> rivals, List<Report> siblings) {
    for (Report rival : rivals) {
      if (rival.clusterId() == own.clusterId()) {
        return true; // This data is from before a recovery.
      }
      if (rival.hasLeader() && verdicts.isSameApplication(around.self(), rival)) {
        return true; // This cluster would serve for a moment, meet the other one, and stop.
      }
    }
    // Each address with another secret may be a voter of a live cluster.
    return verdicts.with(Verdict.OTHER_SECRET).size() >= siblings.size() + 1;
  }

  private void countVoters(List<Report> rivals, List<Report> siblings) {
    final List<Report> ofOtherIds =
        rivals.stream().filter(rival -> rival.clusterId() != own.clusterId()).toList();
    rivalVoters = Math.max(rivalVoters, ofOtherIds.stream().map(Report::id).distinct().count());
    for (Report rival : ofOtherIds) {
      rivalVoters = Math.max(rivalVoters, MemberInfo.voters(rival.members()).size());
    }
    if (!siblings.isEmpty() && rivals.isEmpty() && verdicts.allAnswer()) {
      rivalVoters = 0; // It was a stale address.
    }
  }

  /** Returns the other instances with data of this cluster that run now. */
  private List<Report> siblings(long now) {
    return around.contacts().of(own.clusterId(), timing.fresh(), now).stream()
        .filter(one -> one.id() != own.id() && one.state().isMember())
        .filter(one -> verdicts.of(one) == Verdict.OURS)
        .filter(one -> verdicts.seniority().compareRecovery(one) >= 0)
        .toList();
  }

  private boolean hasWaited(long time, long now) {
    return Math.min(now - waitingSince, around.link().silence(now)) > time;
  }
}
