package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.discovery.LeaderLink;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.local.Effects;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.report.LeaderReply.Standing;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Phase;

/** Decides when an instance is ready, and explains why it is not. */
final class Readiness {
  private enum Stage {
    AWAITS_WHOLE_CLUSTER,
    /** The instance has started with the data of a member, so it has taken no vote away. */
    AWAITS_OWN_VOTE,
    REACHED
  }

  private final Affiliation own;
  private final LeaderLink link;
  private final Departure departure;
  private final Effects effects;
  private Stage stage = Stage.AWAITS_OWN_VOTE;

  Readiness(Affiliation own, LeaderLink link, Departure departure, Effects effects) {
    this.own = own;
    this.link = link;
    this.departure = departure;
    this.effects = effects;
  }

  void tick() {
    if (!own.state().isMember() && stage == Stage.AWAITS_OWN_VOTE) {
      stage = Stage.AWAITS_WHOLE_CLUSTER;
    }
  }

  /** The leader has told this instance where it stands. */
  void told(Standing standing) {
    if (standing == Standing.WHOLE
        || (standing == Standing.VOTING && stage == Stage.AWAITS_OWN_VOTE)) {
      if (stage != Stage.REACHED) {
        effects.inform(
            "the instance is ready, as a " + (own.state().isMember() ? "voter" : "standby"));
      }
      stage = Stage.REACHED;
      own.confirm();
    }
  }

  /** Whether the instance has been ready since its start. */
  boolean isReached() {
    return stage == Stage.REACHED;
  }

  /** Whether the instance has started without data, and has not been ready yet. */
  boolean isNewcomer() {
    return stage == Stage.AWAITS_WHOLE_CLUSTER;
  }

  /**
   * Returns why the instance is not ready; empty if it is.
   *
   * @param needsLeader false if an instance that was ready stays so without a leader
   */
  String obstacle(MemberStatus member, boolean needsLeader, long now) {
    if (departure.hasBegun()) {
      return "the instance is leaving";
    }
    if (own.phase() == Phase.STOPPED) {
      return InstanceStatus.OUTRANKED;
    }
    if (stage == Stage.REACHED && (link.hasLeader(now) || !needsLeader)) {
      return "";
    }
    if (own.phase() == Phase.EMPTY) {
      return "there is no cluster yet";
    }
    if (!link.hasLeader(now)) {
      return "the cluster has no leader";
    }
    return own.state().isMember() && member.condition() == Report.Condition.IDLE
        ? "the member has not caught up with the leader yet"
        : "the cluster does not have all its voters yet";
  }
}
