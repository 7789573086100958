package io.cornerstone.server.autopilot.splitbrain;

import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import io.cornerstone.server.autopilot.local.Notices;
import io.cornerstone.server.autopilot.rank.Seniority;
import io.cornerstone.server.autopilot.recovery.Recovery;
import io.cornerstone.server.autopilot.report.Rank;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Phase;
import java.util.Objects;

/**
 * Stops an instance whose cluster has met one that goes on in its place. The instance keeps its
 * data, and answers calls, but it runs no member and is not ready.
 */
final class Halt {
  private final Affiliation own;
  private final Surroundings around;
  private final Seniority seniority;
  private final Recovery recovery;
  private final Notices notices;
  private long since;

  Halt(
      Affiliation own,
      Surroundings around,
      Seniority seniority,
      Recovery recovery,
      Notices notices,
      long now) {
    this.own = own;
    this.around = around;
    this.seniority = seniority;
    this.recovery = recovery;
    this.notices = notices;
    this.since = now;
  }

  /** This instance leads, and the leader of another cluster has accepted its offer to stop. */
  void yieldTo(Report winner, long ownRevision, long now) {
    final long revision = Objects.requireNonNull(winner.bid()).revision();
    stop(Notices.yielded(own.clusterId(), winner, ownRevision, revision), now);
  }

  /** A leader has removed this instance's member, which has confirmed writes beside it. */
  void keepDataFrom(Report leader, long ownRevision, long now) {
    final long revision = Objects.requireNonNull(leader.bid()).revision();
    seniority.leaveReign(); // This says nothing about the leader that it has followed.
    stop(Notices.servedBeside(own.clusterId(), leader, ownRevision, revision), now);
  }

  /**
   * Stops this instance if the leader that it follows has stopped. The news binds only the
   * followers of that term. So a stopped directory that returns later stops no working cluster.
   */
  void heard(Report other, long now) {
    final Rank rank = other.rank();
    if (rank.isStopped()
        && rank.reign() != 0
        && rank.reign() == seniority.reign()
        && own.phase() != Phase.STOPPED
        && !recovery.isDecided()) {
      stop(Notices.leaderYielded(own.clusterId(), other), now);
    }
  }

  /**
   * Handles an answer to a stopped instance. Its cluster may have gone on after all, if the other
   * voters have missed the stop. If their leader still lists this member at this address, the
   * member runs again.
   */
  void answered(Report answer, long sentAt) {
    final boolean isListed =
        answer.members().stream()
            .anyMatch(one -> one.id() == own.id() && one.peerUrls().contains(around.self().url()));
    if (answer.reply() != null
        && answer.clusterId() == own.clusterId()
        && isListed
        && sentAt - since >= 0
        && seniority.compareRecovery(answer) == 0
        && answer.rank().reign() != seniority.reign()) {
      seniority.leaveReign();
      own.goOn();
    }
  }

  private void stop(String reason, long now) {
    since = now;
    around.link().reset(around.link().members(), now);
    recovery.cancel(InstanceStatus.OUTRANKED);
    own.stop(reason);
    notices.stopped(reason, own.state().isMember());
  }
}
