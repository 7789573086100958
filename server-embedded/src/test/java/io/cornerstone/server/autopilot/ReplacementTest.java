package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Tolerance;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.report.Fitness;
import io.cornerstone.server.autopilot.report.Report.Condition;
import io.cornerstone.server.autopilot.voters.Change;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When the leader a replaces the voter c, whose process is gone or whose member stalls. */
class ReplacementTest extends Instances {
  private static final Change REMOVAL = new Change(Change.Kind.REMOVE, 3, List.of());
  private static final Map<Long, Long> ALL_ANSWER = Map.of(2L, 1L, 3L, 1L, 4L, 1L);
  private static final Map<Long, Long> C_IS_SILENT = Map.of(2L, 1L, 4L, 1L);

  private final List<Instance> all =
      members().stream()
          .map(one -> member(one.name(), 7, one.id()).runs(members(), LogEnd.UNKNOWN, 0))
          .toList();
  private final Instance leader = all.get(0).leads(view(members(), ALL_ANSWER));

  private static LeaderView view(List<MemberInfo> members, Map<Long, Long> matchIndexes) {
    return new LeaderView(1, 1, members, members(), Set.of(), matchIndexes);
  }

  private void loseC() {
    standby("d", 7);
    pass(3);
    reachable.remove("c");
    leader.leads(view(members(), C_IS_SILENT));
  }

  private void makeDALearner(Map<Long, Long> matchIndexes) {
    final List<MemberInfo> four = new ArrayList<>(members());
    four.add(new MemberInfo(4, "d", List.of("d"), List.of(), true));
    member("d", 7, 4).runs(four, LogEnd.UNKNOWN, 0);
    leader.leads(view(four, matchIndexes));
    leader.changes.clear();
  }

  private void stall(Instance instance) {
    instance.autopilot.memberIs(
        new MemberStatus(Condition.SERVING, false, members(), LogEnd.UNKNOWN, 0, true), now);
  }

  @Test
  void aPortThatRefusesBringsALearnerAtOnceAndTheRemovalAfterItsTrial() {
    refusing.add("c");
    loseC();
    pass(1);
    assertThat(leader.changes).isNotEmpty().allMatch(one -> one.kind() == Change.Kind.ADD_LEARNER);

    makeDALearner(C_IS_SILENT);
    pass(1);
    assertThat(leader.changes).isEmpty();
    pass(1);
    assertThat(leader.change()).contains(REMOVAL);
  }

  @Test
  void mereSilenceKeepsTheTenSeconds() {
    loseC();
    pass(9);
    assertThat(leader.changes).isEmpty();
    pass(2);
    assertThat(leader.change()).map(Change::kind).contains(Change.Kind.ADD_LEARNER);
  }

  @Test
  void aVoterWhosePortStopsRefusingDuringTheTrialKeepsItsVote() {
    refusing.add("c");
    loseC();
    pass(1);
    makeDALearner(C_IS_SILENT);
    refusing.clear();
    pass(4);
    assertThat(leader.changes).isEmpty();

    member("c", 7, 3).runs(members(), LogEnd.UNKNOWN, 0);
    makeDALearner(ALL_ANSWER);
    pass(2);
    assertThat(leader.changes).containsOnly(new Change(Change.Kind.REMOVE, 4, List.of()));
  }

  @Test
  void aVoterThatHasMovedKeepsItsVoteAlthoughItsOldPortRefuses() {
    refusing.add("c");
    loseC();
    member("e", 7, 3).runs(members(), LogEnd.UNKNOWN, 0);
    pass(5);

    assertThat(leader.changes).isNotEmpty().allMatch(one -> one.kind() == Change.Kind.MOVE);
  }

  @Test
  void anInstanceThatReturnsUnderANewIdIsItsOwnSuccessorAtOnce() {
    pass(3);
    leader.leads(view(members(), C_IS_SILENT));
    standby("c", 7);
    pass(1);

    assertThat(leader.change()).contains(new Change(Change.Kind.MOVE, 3, List.of()));
  }

  @Test
  void aVoterThatStaysStalledIsReplacedAndGetsNoClients() {
    standby("d", 7);
    pass(3);
    stall(all.get(2));
    pass(9);
    assertThat(leader.changes).isEmpty();
    assertThat(leader.autopilot.status(true, now).tolerance()).isEqualTo(new Tolerance(0, 0));

    pass(4);
    assertThat(leader.change()).map(Change::peerUrls).contains(List.of("d"));
    makeDALearner(ALL_ANSWER);
    pass(2);
    assertThat(leader.change()).contains(REMOVAL);
  }

  @Test
  void aStallThatEndsInTimeCostsNoVote() {
    standby("d", 7);
    for (int i = 0; i < 5; i++) {
      stall(all.get(2));
      pass(8);
      all.get(2).runs(members(), LogEnd.UNKNOWN, 0);
      pass(2);
    }

    assertThat(leader.changes).isEmpty();
  }

  @Test
  void aStalledVoterWithoutASuccessorLetsTheLeaderRest() {
    stall(all.get(2));
    pass(15);

    assertThat(leader.changes).isEmpty();
    assertThat(leader.autopilot.isResting(now)).isTrue();
  }

  @Test
  void aStandbyOnProbationReplacesADeadVoterButNoStalledOne() {
    final Instance removed = member("d", 7, 4);
    leader.leads(new LeaderView(1, 1, members(), members(), Set.of(4L), ALL_ANSWER));
    stall(removed);
    pass(2);
    assertThat(removed.actions).contains("discard");
    removed.autopilot.memberIs(MemberStatus.NONE, now);

    stall(all.get(2));
    pass(60);
    assertThat(leader.changes).isEmpty();

    reachable.remove("c");
    leader.leads(view(members(), C_IS_SILENT));
    pass(4);
    assertThat(leader.change()).map(Change::peerUrls).contains(List.of("d"));
  }

  @Test
  void eachRemovalInAStallDoublesTheProbation() {
    final MemberStatus stalled =
        new MemberStatus(Condition.SERVING, false, List.of(), LogEnd.UNKNOWN, 0, true);
    final Stalls stalls = new Stalls(TIMING, now);
    for (long times : List.of(1, 2, 4, 8, 16, 32, 64, 128, 128)) {
      stalls.memberIs(stalled, now);
      stalls.memberIs(MemberStatus.NONE, now);
      stalls.memberRemoved(now);
      now += times * TIMING.probation();
      assertThat(stalls.fitness(now - 1)).isEqualTo(Fitness.ON_PROBATION);
      assertThat(stalls.fitness(now)).isEqualTo(Fitness.FIT);
    }

    stalls.memberRemoved(now);
    assertThat(stalls.fitness(now)).as("after a removal without a stall").isEqualTo(Fitness.FIT);

    now += 129 * TIMING.probation();
    stalls.memberIs(stalled, now);
    stalls.memberIs(MemberStatus.NONE, now);
    stalls.memberRemoved(now);
    assertThat(stalls.fitness(now + TIMING.probation()))
        .as("after a good day")
        .isEqualTo(Fitness.FIT);
  }
}
