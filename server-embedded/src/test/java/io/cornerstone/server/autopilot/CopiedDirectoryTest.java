package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.state.Ballot;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import io.cornerstone.server.autopilot.voters.Change;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A copy of a data directory starts beside the original, so that two processes have one id. */
class CopiedDirectoryTest extends Instances {
  private static final LeaderView VIEW =
      new LeaderView(1, 1, members(), members(), Set.of(), Map.of(2L, 1L, 3L, 1L));

  private Instance voter(int id) {
    return member(URLS.get(id - 1), 7, id).runs(members(), LogEnd.UNKNOWN, 0);
  }

  /** Returns three voters, of which the first leads. */
  private List<Instance> clusterWithLeader() {
    final List<Instance> all = List.of(voter(1).leads(VIEW), voter(2), voter(3));
    pass(2);
    return all;
  }

  @Test
  void theCopyOfAVoterBecomesANewcomerAndMovesNoAddress() {
    final List<Instance> all = clusterWithLeader();
    final Instance copy = member("d", 7, 3);
    pass(5);

    assertThat(all.get(0).changes).isEmpty();
    assertThat(copy.actions).containsExactly("keep", "discard");
    assertThat(copy.state.id()).isNotEqualTo(3);
    assertThat(copy.warnings).singleElement().asString().contains("also used by c");
    assertThat(all.get(2).actions).doesNotContain("discard");
    assertThat(all.get(1).autopilot.addresses(now)).containsEntry(3L, "c");
  }

  @Test
  void theCopyOfTheLeaderBecomesANewcomer() {
    final Instance leader = clusterWithLeader().get(0);
    final Instance copy = member("d", 7, 1);
    pass(5);

    assertThat(leader.changes).isEmpty();
    assertThat(leader.actions).doesNotContain("discard");
    assertThat(copy.actions).containsExactly("keep", "discard");
  }

  @Test
  void aNewLeaderThatHearsTheCopyFirstKeepsTheOriginal() {
    final Instance leader = voter(1).leads(VIEW);
    final Instance copy = member("0", 7, 3).runs(members(), LogEnd.UNKNOWN, 0);
    voter(2);
    final Instance original = voter(3);
    pass(5);

    assertThat(leader.changes).isEmpty();
    assertThat(original.actions).doesNotContain("discard");
    assertThat(copy.actions).contains("discard");
  }

  @Test
  void withoutALeaderTheCopyKeepsItsDataAndDoesNotVote() {
    final Instance other = voter(2);
    voter(3);
    pass(2);
    seeds = new Seeds(List.of("b", "d"), false); // The name does not show the original.
    final Instance copy = member("d", 7, 3);
    pass(30);

    assertThat(copy.actions).isEmpty();
    assertThat(copy.warnings).singleElement().asString().contains("also used by c");
    assertThat(other.autopilot.addresses(now)).containsEntry(3L, "c");
  }

  @Test
  void ofTwoCopiesThatStartTogetherNoneRunsUntilOneIsStopped() {
    final Instance first = member("a", 7, 1);
    final Instance second = member("b", 7, 1);
    pass(30);
    assertThat(List.of(first, second)).allMatch(one -> one.actions.isEmpty());

    reachable.remove("b");
    pass(6);
    assertThat(first.actions).containsExactly("run");
  }

  @Test
  void aCopyThatIsHeldBackLeavesAtOnce() {
    voter(1).leads(VIEW);
    voter(2);
    member("c", 7, 3); // The original is still starting, so the leader decides nothing.
    pass(2);
    final Instance copy = member("d", 7, 3);
    pass(2);

    copy.autopilot.leave(now);
    pass(1);

    assertThat(copy.autopilot.hasLeft()).isTrue();
    assertThat(copy.actions).isEmpty();
  }

  @Test
  void aVoterThatRestartsAtAnotherAddressIsNoCopy() {
    final Instance leader = clusterWithLeader().get(0);
    reachable.remove("c");
    final Instance moved = member("d", 7, 3);
    pass(1);
    assertThat(moved.autopilot.obstacle(true, now)).isNotEmpty();

    pass(2);
    assertThat(moved.actions).containsExactly("run");
    assertThat(leader.change()).contains(new Change(Change.Kind.MOVE, 3, List.of("d")));
  }

  @Test
  void aCopyAsksALeavingOriginalBeforeItRunsItsMember() {
    final Instance original = clusterWithLeader().get(2);
    original.autopilot.leave(now);
    deliver();
    seeds = new Seeds(List.of("a", "d"), false); // The name does not show the original.
    final Instance copy = member("d", 7, 3);
    pass(1);

    assertThat(copy.actions).doesNotContain("run");
  }

  @Test
  void theCopyOfAStandbyAsksALeavingOriginalBeforeItCreatesItsMember() {
    final Instance original = clusterWithLeader().get(2);
    original.autopilot.leave(now);
    deliver();
    seeds = new Seeds(List.of("a", "d"), false);
    final Instance copy = new Instance("d", true, withoutData(original.state.cluster()));
    pass(1);

    assertThat(copy.actions).doesNotContain("create");
  }

  @Test
  void theCopyOfAFounderWithoutDataCreatesItsMemberOnlyWhenTheOriginalIsGone() {
    final InstanceState founder = withoutData(new BootstrapConfig(7, members()));
    new Instance("c", true, founder);
    pass(1);
    seeds = new Seeds(List.of("d"), false);
    final Instance copy = new Instance("d", true, founder);
    pass(2);
    assertThat(copy.actions).isEmpty();

    reachable.remove("c");
    pass(6);
    assertThat(copy.actions).startsWith("create");
  }

  private static InstanceState withoutData(BootstrapConfig cluster) {
    return new InstanceState(3, false, cluster, Ballot.NONE, PaxosRequest.NONE);
  }

  @Test
  void copiesOfAnEmptyDirectoryFormACluster() {
    URLS.forEach(
        url -> new Instance(url, true, InstanceState.blank(new Random(TestSeeds.vary(5)))));
    pass(10);
    assertThat(clusters()).hasSize(1).doesNotContain(0L);
  }
}
