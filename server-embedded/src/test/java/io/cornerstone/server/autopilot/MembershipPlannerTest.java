package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.report.Report.Condition;
import io.cornerstone.server.autopilot.voters.Change;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the leader of three voters decides, and whom it lets go. */
class MembershipPlannerTest extends Instances {
  private final List<Instance> all =
      members().stream()
          .map(one -> member(one.name(), 7, one.id()).runs(members(), LogEnd.UNKNOWN, 0))
          .toList();
  private final Instance leader = all.get(0).leads(view(1, Map.of(2L, 1L, 3L, 1L)));

  private static LeaderView view(long term, Map<Long, Long> matchIndexes) {
    return new LeaderView(term, 1, members(), members(), Set.of(), matchIndexes);
  }

  private static Change removal(long id) {
    return new Change(Change.Kind.REMOVE, id, List.of());
  }

  @Test
  void aSilentVoterWithoutASuccessorKeepsItsVoteUnlessItsMemberIsBroken() {
    leader.leads(view(1, Map.of(2L, 1L)));
    for (int i = 0; i < 30; i++) {
      pass(1);
      assertThat(leader.change()).isEmpty();
    }

    all.get(2)
        .autopilot
        .memberIs(
            new MemberStatus(Condition.BROKEN, false, List.of(), LogEnd.UNKNOWN, 0, false), now);
    pass(1);
    assertThat(leader.change()).contains(removal(3));
  }

  @Test
  void oneLeaverKeepsItsVoteAndTheSecondShrinksTheVotersFromTheFirst() {
    pass(2);
    all.get(2).autopilot.leave(now);
    pass(1);
    assertThat(all.get(2).autopilot.hasLeft()).isTrue();
    assertThat(leader.change()).isEmpty();

    all.get(1).autopilot.leave(now);
    pass(2);
    assertThat(all.get(1).autopilot.hasLeft()).isFalse();
    assertThat(leader.change()).contains(removal(3));
  }

  @Test
  void theVotersDoNotShrinkWhenAllAreLeaving() {
    pass(2);
    for (int i = 2; i >= 0; i--) {
      all.get(i).autopilot.leave(now);
      deliver();
    }
    pass(1);
    assertThat(all).allMatch(one -> one.autopilot.hasLeft());
    assertThat(leader.change()).isEmpty();
  }

  @Test
  void aLeaverThatIsRemovedKeepsItsData() {
    all.get(2).autopilot.leave(now);
    leader.leads(
        new LeaderView(1, 1, members().subList(0, 2), members(), Set.of(3L), Map.of(2L, 1L)));
    pass(1);
    assertThat(all.get(2).autopilot.hasLeft()).isTrue();
    assertThat(all.get(2).actions).doesNotContain("discard");
  }

  @Test
  void aLeaverWaitsForASuccessorThatHasNotCalledForAFewSeconds() {
    standby("d", 7);
    pass(2);
    reachable.remove("d");
    pass(3);
    all.get(2).autopilot.leave(now);
    pass(1);
    assertThat(all.get(2).autopilot.hasLeft()).isFalse();
  }

  @Test
  void aLeaverWaitsThroughASlowElection() {
    pass(2);
    leader.runs(members(), LogEnd.UNKNOWN, 0);
    all.get(2).autopilot.leave(now);
    pass(10);
    assertThat(all.get(2).autopilot.hasLeft()).isFalse();
  }

  @Test
  void leavingVoterWaitsWhileAnotherIsUnreachable() {
    pass(2);
    reachable.remove("c"); // It was let go by an earlier leader.
    all.get(1).autopilot.leave(now);
    pass(4);
    assertThat(all.get(1).autopilot.hasLeft()).isFalse();
    assertThat(leader.change()).contains(removal(3));
  }

  @Test
  void aLeaverDoesNotGetBackTheAddressThatANewcomerHasTaken() {
    leaveC();
    standby("c", 7);
    pass(1);
    assertThat(leader.change()).contains(new Change(Change.Kind.MOVE, 3, List.of()));

    final List<MemberInfo> moved =
        List.of(voter(1, "a"), voter(2, "b"), new MemberInfo(3, "c", List.of(), List.of(), false));
    leader.leads(new LeaderView(1, 1, moved, members(), Set.of(), Map.of(2L, 1L)));
    assertThat(leader.change()).map(Change::kind).contains(Change.Kind.ADD_LEARNER);
  }

  @Test
  void aNewMemberThatTheLeadersViewLacksIsNotReady() {
    leaveC();
    final Instance learner = member("d", 7, 4);
    pass(2);
    assertThat(learner.autopilot.obstacle(true, now)).isNotEmpty();
  }

  @Test
  void aLearnerThatNeverCatchesUpIsNotReady() {
    final Instance learner = replaceCWithLearner();
    pass(15);
    assertThat(learner.autopilot.obstacle(true, now)).isNotEmpty();
  }

  @Test
  void aLearnerThatIsNeverLetGoHasNoVoteToWarnOf() {
    final Instance learner = replaceCWithLearner();
    pass(2);
    learner.autopilot.leave(now);
    pass(19);
    assertThat(learner.autopilot.hasLeft()).isFalse();
    pass(2);
    assertThat(learner.autopilot.hasLeft()).isTrue();
    assertThat(learner.warnings).isEmpty();
  }

  private Instance replaceCWithLearner() {
    leaveC();
    final List<MemberInfo> four = new ArrayList<>(members());
    four.add(new MemberInfo(4, "d", List.of("d"), List.of(), true));
    leader.leads(new LeaderView(1, 1, four, members(), Set.of(), Map.of(2L, 1L)));
    return member("d", 7, 4).runs(four, LogEnd.UNKNOWN, 0);
  }

  @Test
  void aRestartedVoterSaysThatItCatchesUp() {
    final Instance restarted = restartCFarBehind();
    assertThat(restarted.autopilot.obstacle(true, now)).contains("caught up");
    assertThat(leader.changes).isEmpty();

    restarted.runs(members(), LogEnd.UNKNOWN, 0);
    pass(1);
    assertThat(restarted.autopilot.obstacle(true, now)).isEmpty();
  }

  @Test
  void aLeaverWaitsForAVoterThatCatchesUp() {
    final Instance restarted = restartCFarBehind();
    all.get(1).autopilot.leave(now);
    pass(15);
    assertThat(leader.changes).isEmpty();
    assertThat(all.get(1).autopilot.hasLeft()).isFalse();

    restarted.runs(members(), LogEnd.UNKNOWN, 0);
    pass(2);
    assertThat(all.get(1).autopilot.hasLeft()).isTrue();
    assertThat(all.get(1).warnings).isEmpty();
  }

  @Test
  void aLeaverGoesWithItsVoteIfTheCatchUpTakesLong() {
    restartCFarBehind();
    all.get(1).autopilot.leave(now);
    pass(21);
    assertThat(all.get(1).autopilot.hasLeft()).isTrue();
    assertThat(all.get(1).warnings).singleElement().asString().contains("vote was not passed on");
    assertThat(leader.changes).isEmpty();
  }

  @Test
  void aLeaversSuccessorDoesNotReplaceAVoterThatCatchesUp() {
    restartCFarBehind();
    all.get(1).autopilot.leave(now);
    final List<MemberInfo> four = new ArrayList<>(members());
    four.add(new MemberInfo(4, "d", List.of("d"), List.of(), true));
    member("d", 7, 4).runs(four, LogEnd.UNKNOWN, 0);
    leader.leads(new LeaderView(1, 1, four, members(), Set.of(), Map.of(2L, 1L, 3L, 0L, 4L, 1L)));
    pass(3);
    assertThat(leader.change()).contains(new Change(Change.Kind.PROMOTE, 4, List.of()));
  }

  @Test
  void aLearnerThatDiesDuringItsTrialIsNotPromoted() {
    leaveC();
    final List<MemberInfo> four = new ArrayList<>(members());
    four.add(new MemberInfo(4, "d", List.of("d"), List.of(), true));
    member("d", 7, 4).runs(four, LogEnd.UNKNOWN, 0);
    pass(1);
    leader.leads(new LeaderView(1, 1, four, members(), Set.of(), Map.of(2L, 1L, 4L, 1L)));
    reachable.remove("d"); // Raft counts it as active for up to two more seconds.
    pass(2);
    assertThat(leader.changes).isEmpty();
  }

  @Test
  void aLearnerThatDiesJustBeforeTheEndOfItsTrialIsNotPromoted() {
    leaveC();
    final List<MemberInfo> four = new ArrayList<>(members());
    four.add(new MemberInfo(4, "d", List.of("d"), List.of(), true));
    member("d", 7, 4).runs(four, LogEnd.UNKNOWN, 0);
    pass(1);
    leader.leads(new LeaderView(1, 1, four, members(), Set.of(), Map.of(2L, 1L, 4L, 1L)));
    pass(1); // The trial ends with the next tick.
    reachable.remove("d");
    pass(2);
    assertThat(leader.changes).isEmpty();
  }

  @Test
  void aLeaderWhoseMemberHangsStopsRestingBeforeItMustStopReplying() {
    pass(5);
    assertThat(leader.autopilot.isResting(now)).isTrue();
    leader.losesItsQuorum();
    pass(2);
    assertThat(leader.autopilot.pause(now)).isEqualTo(TIMING.tick());
  }

  @Test
  void clientsAreNotSentToAVoterThatCatchesUp() {
    final List<MemberInfo> published =
        members().stream()
            .map(m -> new MemberInfo(m.id(), m.name(), m.peerUrls(), List.of(m.name()), false))
            .toList();
    leader.leads(new LeaderView(1, 1, published, members(), Set.of(), Map.of(2L, 1L, 3L, 0L)));
    final Instance restarted = restartCFarBehind();
    assertThat(restarted.autopilot.status(true, now).targets().peerUrls())
        .containsExactly("a", "b");
  }

  @Test
  void aStandbyThatHasJustGoneGetsNoVote() {
    standby("d", 7);
    pass(3);
    reachable.remove("d");
    all.get(2).autopilot.leave(now);
    pass(3);
    assertThat(leader.changes).noneMatch(change -> change.kind() == Change.Kind.ADD_LEARNER);
  }

  @Test
  void aNewcomerThatCannotBeCalledIsNamedAndBlocksNoOther() {
    leaveC();
    standby("d", 7).dropsCalls = true;
    pass(15);
    assertThat(leader.changes).isEmpty();
    assertThat(leader.warnings).singleElement().asString().contains("cannot call d");

    standby("e", 7);
    pass(1);
    assertThat(leader.change()).map(Change::peerUrls).contains(List.of("e"));
  }

  private Instance restartCFarBehind() {
    leaveC();
    final Instance restarted = member("c", 7, 3);
    restarted.autopilot.memberIs(
        new MemberStatus(Condition.IDLE, false, members(), LogEnd.UNKNOWN, 0, false), now);
    pass(15);
    return restarted;
  }

  private void leaveC() {
    pass(2);
    all.get(2).autopilot.leave(now);
    pass(1);
    assertThat(all.get(2).autopilot.hasLeft()).isTrue();
    reachable.remove("c");
  }
}
