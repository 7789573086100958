package io.cornerstone.server.autopilot.local;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import io.cornerstone.server.autopilot.state.Phase;
import io.cornerstone.server.autopilot.state.Stored;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Holds the stored state of an instance and its {@link Phase}. The state reaches the disk before a
 * member runs or is deleted. So after a crash, the state always explains the member's files.
 */
public final class Affiliation {
  private final RandomGenerator random;
  private final Effects effects;
  private InstanceState state;
  private Phase phase;
  private long damagedId; // The last member whose files were found damaged.

  public Affiliation(Stored stored, RandomGenerator random, Effects effects) {
    this.state = stored.state();
    this.phase = stored.stop().isEmpty() ? Phase.of(state) : Phase.STOPPED;
    this.random = random;
    this.effects = effects;
  }

  public InstanceState state() {
    return state;
  }

  public Phase phase() {
    return phase;
  }

  public long id() {
    return state.id();
  }

  public long clusterId() {
    return state.cluster().clusterId();
  }

  public List<MemberInfo> founders() {
    return state.cluster().founders();
  }

  public boolean isFounder() {
    return state.cluster().hasFounder(state.id());
  }

  /**
   * Whether the instance does what the list of members expects of it. It must be either a standby
   * that is not listed, or a listed voter whose member serves.
   */
  public boolean fillsItsRole(List<MemberInfo> members, MemberStatus member) {
    return phase == Phase.STANDBY
        ? !MemberInfo.contains(members, id())
        : phase == Phase.MEMBER
            && member.condition() == Report.Condition.SERVING
            && MemberInfo.contains(MemberInfo.voters(members), id());
  }

  /** Whether the members have no other voter. If they list none, the expected number decides. */
  public boolean isOnlyVoter(List<MemberInfo> members, int expectedVoters) {
    final List<MemberInfo> voters = MemberInfo.voters(members);
    return voters.isEmpty()
        ? expectedVoters == 1
        : voters.size() == 1 && voters.get(0).id() == id();
  }

  public void vote(PaxosRequest request) {
    save(state.after(request));
  }

  public void join(BootstrapConfig cluster) {
    save(state.in(cluster));
    phase = Phase.JOINING;
    effects.inform("the instance belongs to cluster %x".formatted(cluster.clusterId()));
  }

  /**
   * Notes that the leader has reported a complete cluster. From now on, the instance no longer
   * gives the cluster up just because all its voters are silent.
   */
  public void confirm() {
    if (phase == Phase.JOINING) {
      phase = Phase.STANDBY;
    }
  }

  public void create(BootstrapConfig bootstrap) {
    if (phase.isVacant()) {
      phase = Phase.CREATING;
      effects.inform("the instance gets a vote, and stores the data as member %x".formatted(id()));
      effects.create(state.asMember(), bootstrap);
    }
  }

  public void created(long memberId, boolean hasSucceeded) {
    if (phase == Phase.CREATING && memberId == state.id()) {
      phase = Phase.STANDBY;
      if (hasSucceeded) {
        state = state.asMember();
        run();
      }
    }
  }

  /** Starts the member of a returning instance. */
  public void resume() {
    if (phase == Phase.RETURNING) {
      run();
    }
  }

  private void run() {
    phase = Phase.MEMBER;
    effects.run();
  }

  public void recover() {
    phase = Phase.RECOVERING;
    effects.recover(state.id());
  }

  public void recovered() {
    phase = Phase.MEMBER;
  }

  /** Stops the member, and keeps its data. */
  public void stop(String reason) {
    phase = Phase.STOPPED;
    effects.stop(state, reason);
  }

  /** Runs the member of a stopped instance again. */
  public void goOn() {
    effects.inform("the cluster has gone on with member %x, so it runs again".formatted(id()));
    run();
  }

  /** Deletes the member, and goes on in the same cluster under a new id. */
  public void renew(Phase next) {
    save(state.renewed(random));
    phase = next;
    effects.discard(state, false);
  }

  /**
   * Takes a new id, because the leader has said that the present one was removed or belongs to
   * another process.
   *
   * @param isListed whether the leader still has a member with this id
   * @param mayHaveOtherWrites whether the member may hold writes that the leader lacks
   */
  public void removed(boolean isListed, boolean mayHaveOtherWrites) {
    if (state.isMember() && isListed) {
      effects.inform("member %x runs elsewhere; its data here is set aside".formatted(id()));
      becomeStandby(true); // The process that has its id may run on an older copy.
    } else if (state.isMember() && mayHaveOtherWrites) {
      final String fate =
          effects.isDataTemporary()
              ? "its temporary data is deleted, and may have held"
              : "its data is set aside, since it may hold";
      effects.warn(
          "member %x was removed, and the cluster was recovered or has resumed without it; %s writes that the cluster lacks"
              .formatted(id(), fate));
      becomeStandby(!effects.isDataTemporary());
    } else {
      effects.inform(
          "the instance is a standby now, and the data of its member %x is deleted"
              .formatted(id()));
      becomeStandby(false);
    }
  }

  /**
   * Notes that the member's files may lack writes that it has acknowledged. They stay until a
   * leader or a recovery decides, since the same may have happened to all voters.
   */
  public void dataLost() {
    if (phase == Phase.MEMBER && !isDamaged()) {
      damagedId = id();
      effects.warn(
          "the temporary data of member %x is damaged, so it does not vote; the leader replaces it, and without a leader the cluster needs a recovery"
              .formatted(id()));
    }
  }

  /** Whether the member will never run again. */
  public boolean isDamaged() {
    return phase == Phase.MEMBER && damagedId == id();
  }

  /**
   * Continues as a standby. The new id is used before it is on disk, because the disk may hang.
   * After a crash, the instance returns with the old id, and the leader tells it again.
   */
  private void becomeStandby(boolean keepsData) {
    state = state.renewed(random);
    phase = Phase.STANDBY;
    effects.discard(state, keepsData);
  }

  /**
   * Forgets the cluster, so that the instance behaves as if its disk were empty. The instance must
   * have no member.
   */
  public void forget() {
    effects.inform("no data of cluster %x is left, so it is given up".formatted(clusterId()));
    save(InstanceState.blank(random));
    phase = Phase.EMPTY;
  }

  private void save(InstanceState next) {
    if (!next.equals(state)) {
      effects.save(next);
      state = next;
    }
  }
}
