package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.state.Ballot;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** To which cluster an instance belongs. The simulations have it all with real members. */
class BindingTest extends Instances {
  @Test
  void formingWaitsForTheExpectedNumberAndSaysSoOnce() {
    final Instance first = empty("a");
    empty("b");
    pass(30);
    assertThat(clusters()).containsExactly(0L);
    assertThat(first.infos).singleElement().asString().contains("2 of 3", "[c]");
    assertThat(first.warnings).isEmpty();
    pass(200);
    assertThat(first.warnings).isEqualTo(first.infos);

    empty("c");
    pass(1);
    assertThat(clusters()).hasSize(1).doesNotContain(0L);
    assertThat(first.state.cluster().origin()).isEqualTo(new Origin(1000, ""));
  }

  @Test
  void foundersWhoseMembersStartSlowlyDoNotAdviseARecovery() {
    final Instance first = empty("a");
    empty("b");
    empty("c");
    pass(30);
    assertThat(first.infos).last().asString().contains("no first leader yet");
    assertThat(first.warnings).isEmpty();
  }

  @Test
  void aSilentAddressOfANameIsLoggedWithTheRemedy() {
    seeds = new Seeds(List.of("a", "b", "c", "d", "stuck"), false);
    final Instance first = empty("a");
    List.of("b", "c", "d").forEach(this::empty);
    pass(20);
    assertThat(first.infos)
        .singleElement()
        .asString()
        .contains("all addresses", "no answer from [stuck]", "remove those addresses")
        .doesNotContain("4 of 3");
  }

  @Test
  void itsOwnAddressIsNeverCalledSilent() {
    final Instance first = empty("a");
    first.dropsCalls = true;
    pass(20);
    assertThat(first.infos).singleElement().asString().endsWith("no answer from [b, c]");
  }

  @Test
  void nobodyFoundsAClusterWhileAnAddressHasAnotherSecret() {
    seeds = new Seeds(List.of("a", "b", "c", "d", "e"), true);
    leader("e", 7).hasOtherSecret = true;
    final List<Instance> fresh = URLS.stream().map(this::empty).toList();
    pass(30);
    reachable.remove("e"); // It restarts.
    pass(8);
    assertThat(clusters()).containsExactly(0L);
    assertThat(fresh.get(0).warnings)
        .singleElement()
        .asString()
        .contains("[e] answer with another secret", "accepted secret");

    leader("e", 7);
    pass(2);
    assertThat(clusters()).containsExactly(7L);
  }

  @Test
  void aNameThatShowsNothingOrOnlyTheInstanceFoundsNothing() {
    seeds = Seeds.NONE;
    final Instance blind = empty("a");
    seeds = new Seeds(List.of("b"), false);
    final Instance alone = empty("b");
    pass(130);
    assertThat(clusters()).containsExactly(0L);
    assertThat(blind.warnings).singleElement().asString().contains("the name has no address");
    assertThat(alone.warnings).singleElement().asString().contains("1 of 3");
  }

  @Test
  void everyAddressOfANameMustAgree() {
    seeds = new Seeds(List.of("a", "b", "c", "d"), false);
    final List<Instance> first = URLS.stream().map(this::empty).toList();
    pass(30);
    assertThat(clusters()).containsExactly(0L);

    empty("d");
    pass(10);
    assertThat(first).anySatisfy(one -> assertThat(one.state.cluster().founders()).hasSize(3));
  }

  @Test
  void instancesThatOnlyJoinNeverForm() {
    URLS.forEach(url -> new Instance(url, false, InstanceState.blank(new Random(url.hashCode()))));
    pass(30);
    assertThat(clusters()).containsExactly(0L);
  }

  @Test
  void anInstanceWithDataPreventsFormingButBindsNobody() {
    seeds = new Seeds(List.of("a", "b", "c", "d"), true);
    final List<Instance> three = URLS.stream().map(this::empty).toList();
    member("d", 7, 1);
    pass(30);
    assertThat(three).map(Instance::clusterId).containsOnly(0L);

    reachable.remove("d");
    pass(10);
    assertThat(clusters()).hasSize(1).doesNotContain(0L, 7L);
  }

  @Test
  void anAcceptedBootstrapConfigIsKeptUntilItsFoundersProveToBeGone() {
    final PaxosRequest accepted =
        new PaxosRequest(new Ballot(1, 1), new BootstrapConfig(7, members()));
    new Instance(
        "a", true, new InstanceState(9, false, BootstrapConfig.NONE, accepted.ballot(), accepted));
    empty("b");
    empty("c");
    pass(9);
    assertThat(clusters()).containsOnly(0L, 7L);

    pass(60);
    assertThat(clusters()).hasSize(1).doesNotContain(0L, 7L);
  }

  @Test
  void aFounderWhoseSiblingsVanishBeforeTheFirstElectionFormsAnew() {
    final Instance first = URLS.stream().map(this::empty).toList().get(0);
    pass(2);
    final long stillborn = first.clusterId();
    first.runs(first.state.cluster().founders(), new LogEnd(1, 1), 0);
    empty("b");
    empty("c");
    pass(40);
    assertThat(clusters()).hasSize(1).doesNotContain(0L, stillborn);
  }

  @Test
  void aLeaderThatCallsAnAddressOfAnotherApplicationAdoptsNobody() {
    leader("a", 7);
    seeds = new Seeds(List.of("x", "y", "z"), true);
    final Instance newcomer = empty("c");
    pass(20);
    assertThat(newcomer.clusterId()).isZero();

    leader("x", 8);
    pass(1);
    assertThat(newcomer.clusterId()).isEqualTo(8);
  }

  @Test
  void theOnlyListedInstanceJoinsTheClusterThatCallsIt() {
    seeds = new Seeds(List.of("a"), true);
    leader("b", 7);
    final Instance listed = empty("a");
    pass(3);
    assertThat(listed.clusterId()).isEqualTo(7);
  }

  @Test
  void addressesThatLeadToTwoLiveClustersBindToNeither() {
    seeds = new Seeds(URLS, false);
    clusterName = "shop";
    final Instance one = leader("a", 7);
    clusterName = ""; // Without a name, it may be another application, so both go on.
    leader("b", 8);
    pass(3);
    clusterName = "shop";
    final Instance newcomer = empty("c");
    pass(10);
    assertThat(newcomer.clusterId()).isZero();
    assertThat(newcomer.warnings).singleElement().asString().contains("live clusters [7, 8]");
    pass(1); // Leaders that meet only through the newcomer warn just over ten timeouts later.
    assertThat(one.warnings).singleElement().asString().contains("leads 7, and b leads 8");
  }

  @Test
  void differentNamesNeverMixButAMissingNameDoes() {
    clusterName = "shop";
    leader("a", 7);
    clusterName = "billing";
    final Instance named = empty("b");
    clusterName = "";
    final Instance unnamed = empty("c");
    pass(20);
    assertThat(unnamed.clusterId()).isEqualTo(7);
    assertThat(named.clusterId()).isZero();
  }

  @Test
  void anOldDirectoryCapturesNoNewcomerAndStartsNoMember() {
    leader("a", 7);
    pass(1);
    final Instance old = member("b", 8, 2);
    final Instance newcomer = empty("c");
    pass(20);
    assertThat(newcomer.clusterId()).isEqualTo(7);
    assertThat(old.actions).isEmpty();
    assertThat(old.warnings).singleElement().asString().contains("the member does not start");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6})
  void anOldDirectoryWhoseFirstCallsTimeOutStartsNoMember(int elections) {
    leader("a", 7);
    final Instance old = member("b", 8, 2);
    old.cannotCall = "a";
    holdsCalls = true;
    pass(elections);
    deliver();
    holdsCalls = false;
    pass(1); // The next calls fail at once, with the attempt to connect that they have taken over.

    old.cannotCall = "";
    pass(20);
    assertThat(old.actions).isEmpty();
  }

  @Test
  void aLoneMemberWaitsForAddressesThatTimeOutButNotForEver() {
    final Instance lone = member("a", 7, 1);
    holdsCalls = true;
    for (int call = 0; call < 6; call++) {
      assertThat(lone.actions).isEmpty();
      pass(2);
      deliver();
    }
    assertThat(lone.actions).containsExactly("run");
  }

  @Test
  void aLoneMemberAlsoWaitsForAddressesThatRefuse() {
    refusing.addAll(URLS);
    final Instance lone = member("a", 7, 1);
    pass(9);
    assertThat(lone.actions).isEmpty();
    pass(2);
    assertThat(lone.actions).containsExactly("run");
  }

  @Test
  void aMemberDoesNotWaitIfAllAddressesAnswer() {
    clusterName = "shop";
    final Instance first = member("a", 7, 1);
    empty("b");
    clusterName = "billing";
    empty("c");
    now += TIMING.tick();
    first.autopilot.tick(now);
    deliver();
    first.autopilot.tick(now);
    assertThat(first.actions).containsExactly("run");
  }

  @Test
  void anOldDirectoryWithoutDataJoinsTheLiveCluster() {
    leader("a", 7);
    final Instance old = standby("b", 8);
    pass(10);
    assertThat(old.clusterId()).isEqualTo(7);
  }

  @Test
  void aStandbyWaitsForTheVotersHoweverLongTheyTake() {
    standby("a", 7);
    empty("b");
    empty("c");
    pass(200);
    assertThat(clusters()).containsOnly(0L, 7L);
  }

  @Test
  void aNewcomerForgetsAClusterThatDiesBeforeItIsReady() {
    final List<MemberInfo> two = List.of(voter(1, "a"), voter(2, "b"));
    member("a", 7, 1).leads(new LeaderView(1, 1, two, two, Set.of(), Map.of()));
    final Instance newcomer = empty("c");
    pass(2);
    assertThat(newcomer.clusterId()).isEqualTo(7);

    empty("a");
    empty("b");
    pass(20);
    assertThat(clusters()).hasSize(1).doesNotContain(0L, 7L);
  }

  @Test
  void anOldDirectoryStaysHeldBackWhileTheLiveClusterHasNoLeader() {
    final Instance live = leader("a", 8);
    final Instance old = member("c", 7, 7);
    pass(20);
    assertThat(old.actions).doesNotContain("run");
    live.runs(members(), LogEnd.UNKNOWN, 0);
    pass(7);
    assertThat(old.actions).doesNotContain("run");
  }

  @Test
  void anOldDirectoryStaysHeldBackAfterOneFailedLookup() {
    seeds = new Seeds(URLS, false);
    leader("a", 8);
    final Instance old = member("c", 7, 7);
    pass(20);
    assertThat(old.actions).doesNotContain("run");
    old.autopilot.resolved(Seeds.NONE, now);
    assertThat(old.actions).doesNotContain("run");
  }

  @Test
  void aLargerClusterIsNotHeldBackByAnOldDirectoryThatDoesNotServe() {
    member("c", 7, 7);
    final Instance a = member("a", 8, 1);
    member("b", 8, 2);
    pass(1);
    assertThat(a.actions).contains("run");
  }

  @Test
  void aLargerClusterWaitsForAsLongAsASmallerOneServes() {
    leader("c", 7);
    pass(2);
    final Instance a = member("a", 8, 1);
    member("b", 8, 2);
    pass(30);
    assertThat(a.actions).isEmpty();
    assertThat(a.warnings).singleElement().asString().contains("the member does not start");

    reachable.remove("c");
    pass(16);
    assertThat(a.actions).contains("run");
  }

  @Test
  void aLargerClusterIsNotHeldBackByWhatMayBeAnotherApplication() {
    leader("c", 7);
    pass(2);
    seeds = new Seeds(URLS, false);
    clusterName = "shop";
    final Instance a = member("a", 8, 1);
    member("b", 8, 2);
    pass(1);
    assertThat(a.actions).contains("run");
  }

  @Test
  void oneWrongNameDoesNotHideTheOwnCluster() {
    clusterName = "shop";
    leader("a", 7);
    clusterName = "shpo";
    standby("b", 7);
    clusterName = "shop";
    final Instance fresh = empty("c");
    pass(3);
    reachable.remove("b");
    pass(100);
    assertThat(fresh.clusterId()).isEqualTo(7);
  }
}
