package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.autopilot.ModelSite.Link;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.recovery.RecoveryRequest;
import io.cornerstone.server.autopilot.report.Rank;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Meetings of clusters that are larger, or stranger, than those of the {@link ExplorationTest}. */
class TwoClustersTest extends ModelClusters {
  private static final String APART = "two clusters have met and stay apart";

  private void assertBothWarn(List<ModelHost> one, List<ModelHost> other) {
    assertThat(site.serving()).as(site.trace()).hasSize(2);
    assertThat(List.of(one, other))
        .as(site.trace())
        .allMatch(side ->
            side.stream()
                .flatMap(host -> host.warnings.stream())
                .anyMatch(line -> line.contains(APART)));
  }

  @Test
  void theYoungerClusterStopsWithinTwoSecondsOfTheMeetingAndSaysWhatToDo() {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = form("b");
    final ModelHost winner = leader(old);
    final ModelHost loser = leader(young);
    loser.revision = 99;
    cut((from, to) -> from.charAt(0) != to.charAt(0));
    showAll();
    site.pass(12);
    site.links = (from, to) -> Link.WORKS;

    assertThat(site.passUntil(12, () -> !winner.autopilot().isResting(site.now))).isTrue();
    site.pass(2);

    assertGoesOn(old, young);
    assertThat(loser.warnings)
        .singleElement()
        .asString()
        .contains(winner.url + " goes on", "were greater (99 against 1)", "instance.stopped");
    assertThat(winner.warnings).singleElement().asString().contains("this one goes on", "99");
  }

  @Test
  void aWrongWallClockAndElectionsChangeNoRank() {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = start("b", "shop");
    young.forEach(host -> host.clockAhead = -ModelSite.EPOCH);
    for (int round = 0; round < 6; round++) {
      final ModelHost crashed = leader(old);
      crashed.kill();
      site.pass(4);
      crashed.start();
      site.pass(4);
    }
    showAll();
    site.pass(25);
    assertGoesOn(old, young);
  }

  @ParameterizedTest
  @CsvSource({"60, true", "130, false"})
  void onlyALongOutageIsABreak(int seconds, boolean isOldTheWinner) {
    final List<ModelHost> old = form("a");
    cut((from, to) -> from.startsWith("a"));
    site.pass(seconds - 15);
    final List<ModelHost> young = form("b");
    site.links = (from, to) -> Link.WORKS;
    site.pass(5);
    showAll();
    site.pass(25);
    assertGoesOn(isOldTheWinner ? old : young, isOldTheWinner ? young : old);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRecordThatIsStaleOneWayStopsNobody(boolean isSeenByTheOld) {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = form("b");
    show(isSeenByTheOld ? old : young, isSeenByTheOld ? young : old);
    site.pass(60);
    assertBothWarn(old, young);
    assertThat(site.hosts()).allMatch(host -> host.autopilot().isResting(site.now));

    showAll();
    site.pass(25);
    assertGoesOn(old, young);
  }

  @ParameterizedTest
  @CsvSource({"shop, staging", "shop, ''"})
  void twoApplicationsThatSeeEachOtherBothGoOn(String first, String second) {
    start("a", first);
    site.pass(15);
    start("b", second);
    site.pass(15);
    showAll();
    site.pass(60);
    assertThat(site.serving()).hasSize(2);
    assertThat(site.hosts()).allMatch(ModelHost::isReady);

    show(site.hosts().subList(0, 3), List.of());
    show(site.hosts().subList(3, 6), List.of());
    site.pass(30);
    site.onCall = (to, question) -> assertThat(to).startsWith(question.url().substring(0, 1));
    site.pass(30);
  }

  @Test
  void itIsEnoughThatEachSideShowsOneFollowerOfTheOther() {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = form("b");
    show(old, followers(young).subList(0, 1));
    show(young, followers(old).subList(0, 1));
    site.pass(25);
    assertGoesOn(old, young);
  }

  @Test
  void itIsEnoughThatTheLoserCanOpenConnections() {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = form("b");
    cut((from, to) -> from.startsWith("a") && to.startsWith("b"));
    showAll();
    site.pass(25);
    assertGoesOn(old, young);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bothWarnIfTheLoserCannotCallTheWinner(boolean isCutBothWays) {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = form("b");
    final List<String> pair = List.of(leader(young).url, leader(old).url);
    cut((from, to) ->
        pair.equals(List.of(from, to)) || (isCutBothWays && pair.equals(List.of(to, from))));
    showAll();
    site.pass(90);
    assertBothWarn(old, young);
  }

  /** The leaders crash at random moments of the meeting, and each cluster may look the older. */
  @Test
  void ofClustersOfTheSameAgeExactlyOneGoesOn() {
    for (int seed = 0; seed < 12; seed++) {
      new TwoClustersTest().meetAtTheSameAge(new Random(TestSeeds.vary(seed)), seed);
    }
  }

  private void meetAtTheSameAge(Random random, int seed) {
    final List<List<ModelHost>> clusters =
        Stream.of("a", "b", "c").limit(2 + seed % 2).map(letter -> start(letter, "shop")).toList();
    site.pass(10);
    site.latency = 100L * (seed % 3);
    showAll();
    site.check =
        () -> {
          for (ModelHost leader : site.serving()) {
            if (seed >= 4 && site.now < 25_000 && random.nextInt(30) == 0) {
              leader.kill();
              site.after(1000, leader::start);
            }
          }
        };
    site.pass(70);
    if (site.serving().isEmpty()) {
      chooseAmongThoseHeldBack(clusters);
    }
    assertThat(site.serving()).as("seed %d%n%s", seed, site.trace()).hasSize(1);
  }

  /** A voter does not resume beside a cluster as large as its own, even if that one waits too. */
  @Test
  void clustersThatEachLoseTheirMajorityWhileTheyMeetWaitForTheOperator() {
    final List<List<ModelHost>> clusters = List.of(form("a"), form("b"));
    final List<ModelHost> crashed =
        clusters.stream().flatMap(hosts -> hosts.stream().limit(2)).toList();
    crashed.forEach(ModelHost::kill);
    showAll();
    site.pass(5);
    crashed.forEach(ModelHost::start);
    site.pass(70);
    assertThat(site.serving()).as(site.trace()).isEmpty();

    chooseAmongThoseHeldBack(clusters);

    assertThat(site.serving()).as(site.trace()).singleElement().isIn(clusters.get(0));
  }

  /** Ends all instances, and restarts only those of the first cluster that waits. */
  private void chooseAmongThoseHeldBack(List<List<ModelHost>> clusters) {
    final List<List<ModelHost>> waiting =
        clusters.stream()
            .filter(hosts -> hosts.stream().filter(TwoClustersTest::isHeldBack).count() >= 2)
            .toList();
    assertThat(waiting).as(site.trace()).hasSizeGreaterThan(1);
    site.hosts().forEach(ModelHost::kill);
    waiting.get(0).forEach(ModelHost::start);
    site.pass(20);
  }

  private static boolean isHeldBack(ModelHost host) {
    return host.stop.isEmpty()
        && host.data != null
        && !host.runsMember
        && host.warnings.stream().anyMatch(line -> line.contains("the member does not start"));
  }

  /** A leader that is cut off from its voters still answers for a while, also to its successor. */
  @Test
  void twoLeadersOfOneClusterNeverStopIt() {
    final List<ModelHost> hosts = form("a");
    for (int round = 0; round < 10; round++) {
      final ModelHost former = leader(hosts);
      site.latency = 100L * (round % 3);
      former.isMemberFrozen = true;
      site.pass(5);
      former.isMemberFrozen = false;
      site.pass(5);
    }
    assertThat(hosts).as(site.trace()).allMatch(host -> host.isReady() && host.stop.isEmpty());
  }

  @Test
  void aStoppedClusterStaysStoppedUntilTheOperatorFollowsItsLog() {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = form("b");
    showAll();
    site.pass(25);
    final ModelHost newcomer = site.add("n", old.get(0).seeds).start();
    young.forEach(ModelHost::start);
    site.pass(150);
    assertGoesOn(old, young);
    assertThat(newcomer.state.cluster().clusterId())
        .isEqualTo(old.get(0).state.cluster().clusterId());

    old.forEach(ModelHost::start);
    site.pass(5);
    assertGoesOn(old, young);

    old.forEach(ModelHost::kill);
    newcomer.kill();
    young.get(0).autopilot().recover(RecoveryRequest.ofCommand(0), site.now);
    site.pass(30);
    assertThat(site.serving()).isEmpty();
    assertThat(young.get(0).recoveries).singleElement().matches(result -> !result.isSuccess());

    for (ModelHost host : young) {
      host.stop = "";
      host.start();
      site.pass(3);
    }
    site.pass(15);
    assertThat(young).as(site.trace()).allMatch(ModelHost::isReady);
  }

  @Test
  void aStoppedDirectoryStopsNoClusterThatHasGoneOnWithoutIt() {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = form("b");
    final ModelHost loser = leader(young);
    site.check =
        () -> {
          if (!loser.stop.isEmpty()) { // It crashes before its voters know, and the winner goes.
            loser.kill();
            old.forEach(ModelHost::kill);
            site.check = () -> {};
          }
        };
    showAll();
    site.pass(40);
    assertThat(site.serving()).as(site.trace()).singleElement().isIn(young);

    loser.start();
    site.pass(10);
    assertThat(young).as(site.trace()).allMatch(host -> host.isReady() && host.stop.isEmpty());
  }

  @Test
  void noClusterStopsForALeaderThatIsShuttingDown() {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = form("b");
    final ModelHost winner = leader(old);
    site.onCall =
        (to, question) -> {
          final Rank.Bid bid = question.bid();
          if (bid != null && bid.step() == Rank.Step.OFFER) {
            old.forEach(host -> host.autopilot().leave(site.now));
          }
        };
    showAll();
    site.pass(30);
    assertThat(winner.autopilot().hasLeft()).isTrue();
    assertThat(young).as(site.trace()).allMatch(ModelHost::isReady);
  }

  @Test
  void theLogDoesNotPromiseThatTemporaryDataIsKept() {
    form("a");
    final List<ModelHost> young = form("b");
    young.forEach(host -> host.isTemporary = true);
    showAll();
    site.pass(25);
    assertThat(young.get(0).warnings)
        .singleElement()
        .asString()
        .contains("its data is temporary")
        .doesNotContain("instance.stopped");
  }

  @Test
  void clustersThatMeetWhileLookupsFailSettleItAfterwards() {
    final List<ModelHost> old = form("a");
    final List<ModelHost> young = form("b");
    site.hosts().forEach(host -> host.seeds = Seeds.NONE);
    site.pass(40);
    assertThat(site.hosts()).allMatch(ModelHost::isReady);
    showAll();
    site.pass(25);
    assertGoesOn(old, young);
  }
}
