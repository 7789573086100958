package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.local.RecoveryResult;
import io.cornerstone.server.autopilot.recovery.RecoveryRequest;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a request to recover takes effect, and what the log advises. */
class RecoveryTest extends Instances {
  private static final RecoveryRequest COMMAND = RecoveryRequest.ofCommand(0);
  private static final long DAY = Duration.ofDays(1).toNanos();
  private static final LogEnd LOG = new LogEnd(2, 9);
  private static final List<MemberInfo> FIVE =
      List.of(voter(1, "a"), voter(2, "b"), voter(3, "c"), voter(4, "d"), voter(5, "e"));

  private Instance survivor(String url, long id, List<MemberInfo> members, LogEnd log) {
    return member(url, 7, id).runs(members, log, 0);
  }

  private void recover(int elections, Instance... asked) {
    List.of(asked).forEach(one -> one.autopilot.recover(COMMAND, now));
    pass(elections);
  }

  @Test
  void theOnlySurvivorWaitsForTheLongestLease() {
    final Instance left = member("a", 7, 1).runs(members(), LOG, 30 * TIMING.election());
    recover(30, left);
    assertThat(left.actions).doesNotContain("recover");

    pass(1);
    assertThat(left.actions).containsOnlyOnce("recover");
  }

  @Test
  void aLongLeaseMakesTheCommandAskForTheTtlOfTheLocks() {
    final Instance left = member("a", 7, 1).runs(members(), LOG, DAY);
    recover(11, left);
    assertThat(left.recoveries).singleElement().asString().contains("86400 s", "--lock-ttl");

    left.autopilot.recover(RecoveryRequest.ofCommand(200 * TIMING.election()), now);
    pass(200);
    assertThat(left.actions).doesNotContain("recover");
    pass(1);
    assertThat(left.actions).containsOnlyOnce("recover");
  }

  @Test
  void aForcedStartWaitsAMinuteForALongLeaseAndWarns() {
    final Instance left = member("a", 7, 1).runs(members(), LOG, DAY);
    left.autopilot.recover(RecoveryRequest.FORCED_START, now);
    pass(30);
    assertThat(left.actions).doesNotContain("recover");

    now += Timing.RECOVERY_WAIT_MAX;
    pass(1);
    assertThat(left.actions).containsOnlyOnce("recover");
    assertThat(left.warnings).anyMatch(line -> line.contains("a lock may pass on early"));
  }

  @Test
  void aCommandReplacesTheRequestOfAForcedStart() {
    final Instance left = member("a", 7, 1).runs(members(), LOG, DAY);
    left.autopilot.recover(RecoveryRequest.FORCED_START, now);
    recover(11, left);
    assertThat(left.recoveries).singleElement().asString().contains("--lock-ttl");

    now += Timing.RECOVERY_WAIT_MAX;
    pass(1);
    assertThat(left.actions).doesNotContain("recover");
  }

  @ParameterizedTest
  @CsvSource({"0, 15, 30", "15, 0, 30", "0, 40, 40", "40, 0, 40", "20, 15, 20", "15, 20, 20"})
  void ofTwoCommandsTheLongerWaitHolds(int first, int second, int wait) {
    final Instance left = member("a", 7, 1).runs(members(), LOG, 30 * TIMING.election());
    left.autopilot.recover(RecoveryRequest.ofCommand(first * TIMING.election()), now);
    pass(5);
    left.autopilot.recover(RecoveryRequest.ofCommand(second * TIMING.election()), now);
    pass(wait - 5);
    assertThat(left.actions).doesNotContain("recover");

    pass(1);
    assertThat(left.actions).containsOnlyOnce("recover");
  }

  @Test
  void aWithdrawnRequestHasNoEffect() {
    final Instance left = survivor("a", 1, members(), LOG);
    recover(5, left);
    left.autopilot.withdrawRecovery();
    pass(30);
    assertThat(left.actions).doesNotContain("recover");
  }

  @Test
  void aLeaderThatAnswersEndsTheRequest() {
    survivor("b", 2, members(), LOG)
        .leads(new LeaderView(1, 1, members(), members(), Set.of(), Map.of()));
    final Instance asked = member("a", 7, 1);
    recover(30, asked);
    assertThat(asked.actions).doesNotContain("recover");
    assertThat(asked.recoveries).singleElement().asString().contains("b leads the cluster");
  }

  @Test
  void aLeaderWhoseLastQuorumPrecedesTheRequestDoesNotEndIt() {
    final Instance leader =
        survivor("b", 2, FIVE, LOG).leads(new LeaderView(1, 1, FIVE, FIVE, Set.of(), Map.of()));
    final Instance asked = survivor("a", 1, FIVE, LOG);
    pass(1);
    leader.losesItsQuorum();
    recover(3, asked);
    leader.runs(FIVE, LOG, 0);
    pass(30);
    assertThat(asked.actions).containsOnlyOnce("recover");
  }

  /** The leader may renew a lease as long as it replies. */
  @Test
  void theWaitForLocksBeginsWithTheLastReplyOfALeader() {
    survivor("b", 2, members(), LOG)
        .leads(new LeaderView(1, 1, members(), members(), Set.of(), Map.of()));
    final Instance left = member("a", 7, 1).runs(members(), LOG, 30 * TIMING.election());
    pass(2);
    recover(2, left);
    reachable.remove("b");
    pass(29);
    assertThat(left.actions).doesNotContain("recover");

    pass(2);
    assertThat(left.actions).containsOnlyOnce("recover");
  }

  @Test
  void theWaitForLocksBeginsWhenASlowReplyArrives() {
    survivor("b", 2, members(), LOG)
        .leads(new LeaderView(1, 1, members(), members(), Set.of(), Map.of()));
    final Instance left = member("a", 7, 1).runs(members(), LOG, 30 * TIMING.election());
    pass(2);
    left.autopilot.recover(COMMAND, now);
    holdsCalls = true;
    pass(2);
    deliver();
    holdsCalls = false;
    reachable.remove("b");
    pass(30);
    assertThat(left.actions).doesNotContain("recover");

    pass(1);
    assertThat(left.actions).containsOnlyOnce("recover");
  }

  @Test
  void aLeaderWhoseLastQuorumPrecedesASecondRequestDoesNotEndIt() {
    final Instance leader =
        survivor("b", 2, FIVE, LOG).leads(new LeaderView(1, 1, FIVE, FIVE, Set.of(), Map.of()));
    final Instance asked = survivor("a", 1, FIVE, LOG);
    recover(2, asked);
    leader.losesItsQuorum();
    recover(3, asked);
    leader.runs(FIVE, LOG, 0);
    pass(30);

    assertThat(asked.actions).containsOnlyOnce("recover");
  }

  @Test
  void aRequestRightAfterARecoveryHasNothingToRecover() {
    final Instance left = survivor("a", 1, members(), LOG);
    recover(11, left);
    left.autopilot.recovered(true);
    final List<MemberInfo> alone = members().subList(0, 1);
    left.leads(new LeaderView(2, 1, alone, members(), Set.of(), Map.of()));
    pass(1);

    recover(20, left);

    assertThat(left.recoveries).hasSize(2);
    assertThat(left.recoveries.get(0).text()).startsWith("recovered");
    assertThat(left.recoveries.get(1)).asString().contains("nothing to recover");
  }

  @Test
  void aMajorityThatAnswersEndsTheRequest() {
    final Instance asked = survivor("a", 1, members(), LOG);
    survivor("b", 2, members(), LOG);
    recover(30, asked);
    assertThat(asked.actions).doesNotContain("recover");
    assertThat(asked.recoveries).singleElement().asString().contains("2 of 3 voters answer");
  }

  @Test
  void aSurvivorWithANewerLogGetsTheRequest() {
    final Instance asked = survivor("a", 1, FIVE, new LogEnd(1, 20));
    survivor("b", 2, FIVE, LOG);
    recover(30, asked);
    assertThat(asked.actions).doesNotContain("recover");
    assertThat(asked.recoveries).map(RecoveryResult::nextUrl).containsExactly("b");
  }

  @Test
  void aMemberThatIsStillStartingIsWaitedFor() {
    final Instance asked = survivor("a", 1, FIVE, LOG);
    final Instance slow = member("b", 7, 2);
    recover(30, asked);
    assertThat(asked.actions).doesNotContain("recover");

    slow.runs(FIVE, LOG, 0);
    pass(1);
    assertThat(asked.actions).contains("recover");
  }

  @Test
  void ofTwoEqualSurvivorsThatAreBothAskedOneRecovers() {
    final Instance first = survivor("a", 1, FIVE, LOG);
    final Instance second = survivor("b", 2, FIVE, LOG);
    recover(30, first, second);
    assertThat(first.actions).contains("recover");
    assertThat(second.actions).doesNotContain("recover");
  }

  @Test
  void aSurvivorThatIsAskedLaterYieldsToOneThatHasBegun() {
    final Instance late = survivor("a", 1, FIVE, LOG);
    final Instance early = survivor("b", 2, FIVE, LOG);
    recover(11, early);
    recover(30, late);
    assertThat(early.actions).contains("recover");
    assertThat(late.actions).doesNotContain("recover");
  }

  @Test
  void withoutAnyDataTheClusterIsForgotten() {
    final Instance asked = standby("a", 7);
    empty("b");
    empty("c");
    recover(30, asked);
    assertThat(clusters()).hasSize(1).doesNotContain(0L, 7L);
  }

  @Test
  void twoVotersThatHaveBothRecoveredKeepTheirData() {
    final List<Instance> both = List.of(member("a", 7, 1), member("b", 7, 2));
    for (int i = 0; i < 2; i++) {
      final List<MemberInfo> alone = List.of(members().get(i));
      both.get(i).leads(new LeaderView(2, 1, alone, members(), Set.of(2L - i, 3L), Map.of()));
    }
    pass(60);
    assertThat(both).map(instance -> instance.state.id()).containsExactly(1L, 2L);
    assertThat(both).filteredOn(instance -> instance.actions.contains("stop")).hasSize(1);
    assertThat(both).noneMatch(instance -> instance.actions.contains("discard"));
  }

  @Test
  void aMemberThatTheRecoveredClusterNeverKnewIsRenewed() {
    final Instance recovered = leader("a", 7);
    pass(1);
    recovered.autopilot.recovered(true);
    final Instance unknown = survivor("b", 2, members(), LOG);
    pass(12);
    assertThat(unknown.actions).contains("keep", "discard");
  }

  /** A leader that has lost its quorum answers for a while, also to its successor. */
  @Test
  void twoTermsOfOneClusterAreNotTwoClusters() {
    for (int delay = 0; delay < 24; delay++) {
      reachable.clear();
      final Instance former = member("a", 7, 1);
      final Instance next = member("b", 7, 2);
      final List<Instance> both = List.of(former, next);
      for (int i = 0; i < 2; i++) { // With one voter, each knows its rank at once.
        final List<MemberInfo> alone = List.of(members().get(i));
        both.get(i).leads(new LeaderView(i + 1, 1, alone, members(), Set.of(), Map.of()));
        both.get(i).dropsCalls = true;
        pass(i == 0 ? 1 : delay);
      }
      former.losesItsQuorum();
      both.forEach(instance -> instance.dropsCalls = false);
      pass(3);
      assertThat(both).noneMatch(instance -> instance.actions.contains("stop"));
    }
  }

  @Test
  void aSlowStartGetsNoAdviceToRecover() {
    final Instance first = survivor("a", 1, members(), LOG);
    pass(100);
    assertThat(first.infos).singleElement().asString().startsWith("waiting for the voters");
    assertThat(first.warnings).isEmpty();
  }

  @Test
  void aStarvedInstanceGetsNoAdviceToRecover() {
    final Instance starved = followerOfLostLeader();
    for (int i = 0; i < 10; i++) {
      now += 8 * TIMING.election();
      pass(10);
    }
    assertThat(starved.warnings).isNotEmpty().noneMatch(line -> line.contains("recover"));
  }

  @Test
  void anInstanceThatHearsOfALeaderGetsNoAdviceToRecover() {
    final Instance left = followerOfLostLeader();
    survivor("b", 2, members(), LOG)
        .leads(new LeaderView(2, 1, members(), members(), Set.of(), Map.of(3L, 1L)));
    left.cannotCall = "b";
    standby("d", 7);
    pass(60);
    assertThat(left.warnings).last().asString().contains("cannot reach the leader");
  }

  @Test
  void aRecoveryIsRefusedWhileAnAddressHasAnotherSecret() {
    final Instance left = followerOfLostLeader();
    survivor("c", 3, members(), LOG).hasOtherSecret = true;
    left.autopilot.recover(RecoveryRequest.ofCommand(0), now);
    pass(30);
    assertThat(left.actions).doesNotContain("recover");
    assertThat(left.recoveries).singleElement().asString().contains("another secret");
  }

  private Instance followerOfLostLeader() {
    final Instance left = survivor("a", 1, members(), LOG);
    survivor("b", 2, members(), LOG)
        .leads(new LeaderView(1, 1, members(), members(), Set.of(), Map.of(1L, 1L)));
    pass(2);
    reachable.remove("b");
    return left;
  }

  @Test
  void aLostMajorityIsOneLineWithTheMissingVotersAndTheRemedy() {
    final Instance left = followerOfLostLeader();
    pass(25);
    assertThat(left.warnings).singleElement().asString().doesNotContain("recover");
    pass(60);
    assertThat(left.warnings)
        .hasSize(2)
        .last()
        .asString()
        .hasLineCount(1)
        .contains("[b (2), c (3)] are missing", "cornerstone recover --join a");
    assertThat(left.autopilot.obstacle(true, now)).isEqualTo("the cluster has no leader");
    assertThat(left.autopilot.obstacle(false, now)).as("if it stays ready").isEmpty();
  }

  @Test
  void forcedReplicasWhoseNameDoesNotResolveDoNotAllRecover() {
    seeds = Seeds.NONE;
    final List<Instance> all = List.of(member("x", 7, 1), member("y", 7, 2), member("z", 7, 3));
    all.forEach(
        one -> one.runs(members(), LOG, 0).autopilot.recover(RecoveryRequest.FORCED_START, now));
    pass(100);
    assertThat(all.stream().filter(one -> one.actions.contains("recover")).count()).isZero();
  }

  @Test
  void aReplacedVoterDoesNotCountAMajority() {
    final Instance replaced = member("a", 7, 1).runs(members(), LOG, 0);
    member("b", 7, 2)
        .runs(List.of(voter(2, "b"), voter(3, "c"), voter(4, "d")), new LogEnd(2, 50), 0);
    replaced.autopilot.recover(COMMAND, now);
    pass(12);
    assertThat(replaced.recoveries).map(RecoveryResult::nextUrl).containsExactly("b");
  }

  @Test
  void aBrokenSurvivorWithANewerLogPreventsARecovery() {
    final Instance stale = member("a", 7, 1).runs(members(), LOG, 0);
    for (int i = 1; i < 3; i++) {
      member(URLS.get(i), 7, i + 1)
          .autopilot
          .memberIs(
              new MemberStatus(
                  Report.Condition.BROKEN, false, List.of(), new LogEnd(2, 5000), 0, false),
              now);
    }
    stale.autopilot.recover(COMMAND, now);
    pass(12);
    assertThat(stale.actions).doesNotContain("recover");
  }
}
