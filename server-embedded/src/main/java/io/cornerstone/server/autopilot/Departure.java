package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Contacts;
import io.cornerstone.server.autopilot.discovery.LeaderLink;
import io.cornerstone.server.autopilot.discovery.Surroundings;
import io.cornerstone.server.autopilot.forming.Binding;
import io.cornerstone.server.autopilot.local.Affiliation;
import io.cornerstone.server.autopilot.local.Effects;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.Phase;
import java.util.List;

/**
 * Tracks the orderly stop of an instance.
 *
 * <pre>
 * staying → leaving  it is closed
 * leaving → left     the leader lets it go, no leader can come, or the time is up
 * </pre>
 */
final class Departure {
  private enum Stage {
    STAYING,
    LEAVING,
    LEFT
  }

  private final Timing timing;
  private final Affiliation own;
  private final Contacts contacts;
  private final LeaderLink link;
  private final Binding binding;
  private final Effects effects;
  private Stage stage = Stage.STAYING;
  private long since;

  Departure(Affiliation own, Surroundings around, Binding binding, Effects effects) {
    this.timing = around.timing();
    this.own = own;
    this.contacts = around.contacts();
    this.link = around.link();
    this.binding = binding;
    this.effects = effects;
  }

  void begin(long now) {
    stage = Stage.LEAVING;
    since = now;
  }

  boolean hasBegun() {
    return stage != Stage.STAYING;
  }

  boolean hasEnded() {
    return stage == Stage.LEFT;
  }

  /** Ends a departure that has begun. */
  void end() {
    if (hasBegun()) {
      stage = Stage.LEFT;
    }
  }

  /** Ends a departure that has waited long enough. */
  void tick(long now) {
    if (now - since > (mayBeNeeded(now) ? timing.leave() : 3 * timing.tick())) {
      finish(now);
    }
  }

  /** Ends a departure that has begun, with a warning if the vote should have been passed on. */
  void finish(long now) {
    final List<MemberInfo> voters = MemberInfo.voters(link.members());
    if (stage == Stage.LEAVING && MemberInfo.contains(voters, own.id())) {
      if (now - since > timing.leave()) {
        effects.warn("the vote was not passed on in time, so this instance stops with its vote");
      } else if (voters.size() == 1 && hasStandby(now)) {
        effects.warn(
            "the vote was not passed on to a standby, so the only voter stops with its vote");
      }
    }
    end();
  }

  /** Whether another instance stays. One that fell silent during the departure may be paused. */
  private boolean hasStandby(long now) {
    return contacts.of(own.clusterId(), now - since + timing.fresh(), now).stream()
        .anyMatch(other -> other.id() != own.id() && !other.isLeaving());
  }

  /**
   * Whether a leaving instance should wait. It should if it has a vote or may get one, and if a
   * leader may still come that can pass this vote on.
   */
  boolean mayBeNeeded(long now) {
    if (own.phase() == Phase.EMPTY) {
      return binding.mayBecomeFounder(now);
    }
    if (own.phase().isVacant() && !own.isFounder()) {
      return false;
    }
    if (own.phase().awaitsMember() && binding.duplicate(now).isPresent()) {
      return false; // It does not vote, and the id stays with the other process.
    }
    final List<MemberInfo> voters = MemberInfo.voters(link.members());
    return link.silence(now) <= timing.leaderless()
        || voters.stream().filter(voter -> isRunning(voter, now)).count() > voters.size() / 2;
  }

  private boolean isRunning(MemberInfo voter, long now) {
    return contacts.fresh(voter.id(), now).filter(Report::hasWorkingMember).isPresent();
  }
}
