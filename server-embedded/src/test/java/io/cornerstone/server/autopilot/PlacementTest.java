package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Tolerance;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.voters.Change;
import io.cornerstone.server.autopilot.voters.LeaderView;
import io.cornerstone.server.autopilot.voters.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** To which standby the leader of the voters a, b and c moves a vote. */
class PlacementTest extends Instances {
  private void place(String url, String host, String zone) {
    locations.put(url, new Location(host, zone, false));
  }

  private Instance lead() {
    members().forEach(one -> member(one.name(), 7, one.id()).runs(members(), LogEnd.UNKNOWN, 0));
    return leadWith(members());
  }

  private Instance leadWith(List<MemberInfo> members) {
    return Objects.requireNonNull(reachable.get("a"))
        .leads(new LeaderView(1, 1, members, members(), Set.of(), Map.of(2L, 1L, 3L, 1L, 4L, 1L)));
  }

  private Instance leadWithD(boolean isLearner) {
    final List<MemberInfo> four = new ArrayList<>(members());
    four.add(new MemberInfo(4, "d", List.of("d"), List.of(), isLearner));
    return leadWith(four);
  }

  @Test
  void aVoteMovesOffASharedHostAndTheLeaderStays() {
    place("a", "one", "");
    place("c", "one", "");
    final Instance leader = lead();
    standby("d", 7);
    pass(2);
    assertThat(leader.changes).as("a standby that may be about to go").isEmpty();
    pass(3);
    assertThat(leader.change()).map(Change::peerUrls).contains(List.of("d"));

    member("d", 7, 4).runs(members(), LogEnd.UNKNOWN, 0);
    leadWithD(true);
    pass(3);
    assertThat(leader.change()).contains(new Change(Change.Kind.PROMOTE, 4, List.of()));
    assertThat(leadWithD(false).change()).contains(new Change(Change.Kind.REMOVE, 3, List.of()));
  }

  @Test
  void aNewZoneIsBetterThanANewHost() {
    List.of("a", "b", "c", "d", "f").forEach(url -> place(url, url, "east"));
    place("e", "e", "west");
    final Instance leader = lead();
    List.of("d", "e", "f").forEach(url -> standby(url, 7));
    pass(6);

    assertThat(leader.changes).isNotEmpty().allMatch(one -> one.peerUrls().equals(List.of("e")));
  }

  @Test
  void noVoteMovesWithoutAGainOrToAnUnknownHost() {
    place("a", "one", "");
    place("b", "one", "");
    place("c", "two", "");
    place("d", "two", "");
    locations.put("e", Location.UNKNOWN);
    final Instance leader = lead();
    standby("d", 7);
    standby("e", 7);
    pass(20);

    assertThat(leader.changes).isEmpty();
  }

  /** As while a deployment adds the zones. The exchange would be repeated for ever. */
  @Test
  void noVoteMovesIfOnlyThatOfTheLeaderIsPlacedWorse() {
    place("a", "one", "east");
    place("b", "one", "");
    place("c", "two", "east");
    place("d", "one", "");
    final Instance leader = lead();
    standby("d", 7);
    pass(20);

    assertThat(leader.changes).isEmpty();
  }

  @Test
  void aStandbyThatCannotBeCalledGetsNoVoteAndBlocksNoOther() {
    URLS.forEach(url -> place(url, "one", ""));
    final Instance leader = lead();
    standby("d", 7).dropsCalls = true;
    pass(15);
    assertThat(leader.changes).isEmpty();

    standby("e", 7);
    pass(5);
    assertThat(leader.change()).map(Change::peerUrls).contains(List.of("e"));
  }

  @Test
  void aMajorityOnOneHostIsReportedOnceItLasts() {
    place("a", "one", "");
    place("b", "one", "");
    final Instance leader = lead();
    pass(25);
    assertThat(leader.warnings).isEmpty();

    pass(100);
    assertThat(leader.warnings).singleElement().asString().contains("runs on host one");
  }

  @Test
  void theToleranceCountsTheWorstChoiceOfHosts() {
    assertThat(on("a", "b", "c").tolerance(2)).isEqualTo(new Tolerance(1, 1));
    assertThat(on("a", "a", "c").tolerance(2)).isEqualTo(new Tolerance(1, 0));
    assertThat(on("a", "b").tolerance(2)).isEqualTo(new Tolerance(0, 0));
    assertThat(on("a", "b", "b", "c", "d").tolerance(3)).isEqualTo(new Tolerance(2, 1));
    assertThat(on("", "", "", "c", "d").tolerance(3)).isEqualTo(new Tolerance(2, 2));
    assertThat(on().tolerance(1)).isEqualTo(new Tolerance(0, 0));
  }

  @Test
  void theToleranceCountsTheWorstChoiceOfZones() {
    assertThat(in("a", "b", "c").tolerance(2).zones()).hasValue(1);
    assertThat(in("a", "a", "b").tolerance(2)).isEqualTo(new Tolerance(1, 1, OptionalInt.of(0)));
    assertThat(in("a", "a", "a").tolerance(2).zones()).hasValue(0);
    assertThat(in("a", "a", "b", "b", "c").tolerance(3).zones()).hasValue(1);
    assertThat(in("", "", "").tolerance(2).zones()).isEmpty();
  }

  @Test
  void aZoneIsNamedIfItsLossAloneLeavesNoMajority() {
    assertThat(in("a", "a", "b", "b").zoneOfMajority()).contains("a");
    assertThat(in("a", "a", "b", "b", "c").zoneOfMajority()).isEmpty();
    assertThat(in("a", "b").zoneOfMajority()).isEmpty();
    assertThat(in("", "", "").zoneOfMajority()).isEmpty();
  }

  @Test
  void votersInTwoZonesAreReportedOnce() {
    place("a", "one", "east");
    place("b", "two", "east");
    place("c", "three", "west");
    final Instance leader = lead();
    pass(100);

    assertThat(leader.warnings).singleElement().asString().contains("the loss of zone east");
    assertThat(reachable.values())
        .extracting(one -> one.autopilot.status(true, now).tolerance())
        .containsOnly(new Tolerance(1, 1, OptionalInt.of(0)));
  }

  /** Each voter has a host of its own. */
  private static Placement in(String... zones) {
    return new Placement(
        IntStream.range(0, zones.length)
            .mapToObj(i -> new Placement.Seat(i, new Location("h" + i, zones[i], false), false))
            .toList());
  }

  private static Placement on(String... hosts) {
    return new Placement(
        IntStream.range(0, hosts.length)
            .mapToObj(i -> new Placement.Seat(i, new Location(hosts[i], "", false), false))
            .toList());
  }

  @Test
  void aTrialOnLoopbackIsNotReported() {
    URLS.forEach(url -> locations.put(url, new Location("127.0.0.1", "", true)));
    final Instance leader = lead();
    pass(100);

    assertThat(leader.warnings).isEmpty();
  }

  @Test
  void theThirdCrashCostsTheVoteButOrderlyRestartsDoNot() {
    final Instance leader = lead();
    standby("d", 7);
    for (int i = 0; i < 5; i++) {
      pass(2);
      Objects.requireNonNull(reachable.get("b")).autopilot.leave(now);
      deliver();
      member("b", 7, 2).runs(members(), LogEnd.UNKNOWN, 0);
    }
    for (int crashes = 0; crashes < 3; crashes++) {
      pass(4);
      assertThat(leader.change()).isEmpty();
      member("c", 7, 3).runs(members(), LogEnd.UNKNOWN, 0);
    }
    pass(2);

    assertThat(leader.change()).map(Change::peerUrls).contains(List.of("d"));
  }

  private void crashLoopOfC() {
    for (int crashes = 0; crashes < 3; crashes++) {
      pass(4);
      member("c", 7, 3).runs(members(), LogEnd.UNKNOWN, 0);
    }
    pass(5);
  }

  @Test
  void aCrashLoopMovesNoVoteToAHostOrZoneThatHasOneOrMayHaveOne() {
    place("a", "one", "east");
    place("d", "one", "east");
    place("e", "two", "east");
    locations.put("f", Location.UNKNOWN);
    final Instance leader = lead();
    List.of("d", "e", "f").forEach(url -> standby(url, 7));
    crashLoopOfC();

    assertThat(leader.changes).isEmpty();
  }

  @Test
  void aCrashLoopCostsTheVoteIfAllShareAHost() {
    URLS.forEach(url -> place(url, "one", ""));
    final Instance leader = lead();
    standby("d", 7);
    crashLoopOfC();

    assertThat(leader.change()).map(Change::peerUrls).contains(List.of("d"));
  }

  @Test
  void aCrashLoopCostsTheVoteOnLoopback() {
    URLS.forEach(url -> locations.put(url, new Location("127.0.0.1", "", true)));
    locations.put("c", new Location("127.0.0.3", "", true));
    final Instance leader = lead();
    standby("d", 7);
    crashLoopOfC();

    assertThat(leader.change()).map(Change::peerUrls).contains(List.of("d"));
  }

  @Test
  void noVoteMovesToAnInstanceInACrashLoop() {
    final Location free = new Location("c", "", false);

    assertThat(on("a", "a", "b").gainsBy(new Placement.Seat(9, free, false), 0)).isTrue();
    assertThat(on("a", "a", "b").gainsBy(new Placement.Seat(9, free, true), 0)).isFalse();
  }

  @Test
  void theFoundersAreOnDifferentHosts() {
    final List<String> urls = List.of("a", "b", "c", "d", "e", "f");
    seeds = new Seeds(urls, true);
    List.of("a", "b", "c", "d").forEach(url -> place(url, "one", ""));
    final List<Instance> all = urls.stream().map(this::empty).toList();
    pass(20);

    assertThat(all.get(5).state.cluster().founders())
        .map(MemberInfo::name)
        .hasSize(3)
        .contains("e", "f");
  }
}
