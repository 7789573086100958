package io.cornerstone.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.cluster.Tolerance;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.raft.Role;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts the calls and timers of instances behind one name. Raft's heartbeats are not among them.
 */
class QuietClusterSimulationTest {
  private static final long SECOND = SimEvents.SECOND;

  private record Call(SimInstance from, String url, long nanos) {}

  private final Site site = new Site("QuietClusterSimulationTest", 1);
  private final Fleet fleet =
      new Fleet(site, new SimInstance.Settings("i", "", 3, any -> seeds(), Optional.empty()));
  private final LockTraffic locks = new LockTraffic(fleet);
  private final List<Call> calls = new ArrayList<>();
  private int urls;

  QuietClusterSimulationTest() {
    site.onCall((from, url) -> calls.add(new Call(from, url, site.events().now())));
  }

  @Test
  void idleVotersCallOnceASecondAndOnlyTheLeaderHasATimer() {
    deploy(3);
    checkIdleMinute();
  }

  @Test
  void anIdleStandbyCallsOnceASecondAndGetsThreePulses() {
    deploy(4);
    checkIdleMinute();
  }

  @Test
  void tenTimesTheInstancesCostEachOfThemNoMore() {
    deploy(40);
    checkIdleMinute();
  }

  @Test
  void aStandbyAtRestNoticesTheEndOfTheLeadersProcessAtOnce() {
    deploy(4);
    for (int i = 0; i < 5; i++) {
      site.run(5 * SECOND + site.random().nextLong(SECOND));
      final SimInstance leader = fleet.leader().orElseThrow();
      final SimInstance standby = standbys().get(0);
      leader.kill(false);
      calls.clear();
      site.run(SECOND / 10);
      assertThat(calls)
          .anyMatch(call -> call.from().equals(standby) && !call.url().equals(leader.url()));
      leader.start();
      site.await("all voters", fleet::isWhole);
    }
  }

  @Test
  void aStandbyAtRestNoticesASilentLeaderWithinHalfASecond() {
    deploy(4);
    for (int i = 0; i < 5; i++) {
      site.run(5 * SECOND + site.random().nextLong(SECOND));
      final SimInstance leader = fleet.leader().orElseThrow();
      final SimInstance standby = standbys().get(0);
      site.partition(List.of(leader));
      calls.clear();
      site.run(SECOND / 2 + SECOND / 40); // The leader's last message may be on its way.
      assertThat(callsOf(standby))
          .as("the search for a leader")
          .contains(voters().stream().map(SimInstance::url).toArray(String[]::new));
      site.partition(List.of());
      site.await("all voters", fleet::isWhole);
    }
  }

  @Test
  void allFollowTheSuccessorOfASilentLeaderSoonAfterItsElection() {
    site.events().endRareDelays(); // One slow message can take the whole half second.
    deploy(4);
    for (int i = 0; i < 5; i++) {
      site.run(5 * SECOND + site.random().nextLong(SECOND));
      final SimInstance leader = fleet.leader().orElseThrow();
      final List<SimInstance> others = new ArrayList<>(fleet.machines());
      others.remove(leader);
      site.partition(List.of(leader));
      site.await("an election", () -> others.stream().anyMatch(QuietClusterSimulationTest::leads));
      site.run(SECOND / 2);
      assertThat(others).allMatch(one -> new Tolerance(0, 0).equals(one.status().tolerance()));
      site.partition(List.of());
      site.await("all voters", fleet::isWhole);
    }
  }

  @Test
  void aSilentVoterIsReplacedInTimeAndTheGaugeShowsIt() {
    deploy(4);
    final SimInstance standby = standbys().get(0);
    final SimInstance leader = fleet.leader().orElseThrow();
    assertThat(standby.status().tolerance()).isEqualTo(new Tolerance(1, 1));
    fleet.machines().stream()
        .filter(one -> one.isVoter() && !one.equals(leader))
        .findFirst()
        .orElseThrow()
        .kill(true);

    site.run(4 * SECOND);
    assertThat(standby.status().tolerance()).isEqualTo(new Tolerance(0, 0));
    site.run(8 * SECOND);
    final RunningMember learner = standby.member().orElseThrow();
    // The time for the copying depends on the seed, and is not the autopilot's.
    site.await("the copy of the data", learner.ready()::isDone);
    site.run(2 * SECOND + SECOND / 5); // It may fail one trial, and must answer after the next.
    assertThat(standby.isVoter()).isTrue();
    site.run(SECOND);
    assertThat(standby.status().tolerance()).isEqualTo(new Tolerance(1, 1));
  }

  @Test
  void aLostMajorityEndsTheReadinessInTime() {
    deploy(4);
    final SimInstance standby = standbys().get(0);
    fleet.machines().stream().filter(SimInstance::isVoter).toList().forEach(one -> one.kill(true));

    site.run(5 * SECOND + SECOND / 5);
    assertThat(standby.isReady()).isFalse();
    assertThat(standby.status().tolerance()).isEqualTo(new Tolerance(-1, -1));
  }

  @Test
  void anInstanceThatWaitsForManyOthersCallsEachOnceASecond() {
    final List<String> all = IntStream.range(0, 40).mapToObj(i -> "http://h" + i + ":1").toList();
    final Fleet listed =
        new Fleet(
            site,
            new SimInstance.Settings("i", "", 3, any -> new Seeds(all, true), Optional.empty()));
    final SimInstance first = listed.add(all.get(0));
    first.start();
    site.run(5 * SECOND);
    calls.clear();
    site.run(10 * SECOND);

    assertThat(callsOf(first).stream().filter(url -> !url.equals(first.url())))
        .hasSizeBetween(350, 450);
    all.stream().skip(1).map(listed::add).forEach(SimInstance::start);
    site.await("all voters", listed::isWhole);
  }

  @Test
  void fortyInstancesRollAndLoseTheirLeader() {
    deploy(40);
    rollAndLoseTheLeader();
  }

  @Test
  @Tag("long")
  void fiveHundredInstancesRollAndLoseTheirLeader() {
    deploy(500);
    rollAndLoseTheLeader();
    checkIdleMinute();
  }

  @Test
  @Tag("long")
  void aHundredInstancesThatStartAtOnceFormOneCluster() {
    start(100);
    site.await("all voters", fleet::isWhole);
  }

  private Seeds seeds() {
    return new Seeds(site.machines().stream().map(SimInstance::url).toList(), false);
  }

  private void deploy(int count) {
    start(3);
    while (fleet.machines().size() < count) {
      start(Math.min(50, count - fleet.machines().size()));
    }
    site.run(5 * SECOND);
  }

  private void start(int count) {
    final List<SimInstance> fresh = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      fresh.add(fleet.add("http://h" + urls++ + ":1"));
    }
    fresh.forEach(SimInstance::start);
    site.await("readiness", () -> fresh.stream().allMatch(SimInstance::isReady));
  }

  /** Replaces a tenth at a time, with a surge. */
  private void rollAndLoseTheLeader() {
    final List<SimInstance> old = site.shuffled(fleet.machines());
    final int step = old.size() / 10;
    calls.clear();
    for (int i = 0; i < old.size(); i += step) {
      start(step);
      final List<SimInstance> leavers = old.subList(i, i + step);
      leavers.forEach(pod -> pod.leave(() -> fleet.machines().remove(pod)));
      site.await("the leavers", () -> leavers.stream().noneMatch(SimInstance::isUp));
    }
    site.await("all voters", fleet::isWhole);
    assertThat(calls.size() / old.size()).as("calls for each replaced instance").isLessThan(150);

    site.run(5 * SECOND);
    final SimInstance leader = fleet.leader().orElseThrow();
    leader.kill(true);
    fleet.machines().remove(leader);
    calls.clear();
    for (int i = 0; i < 20; i++) {
      site.run(SECOND);
      assertThat(fleet.machines()).allMatch(SimInstance::isReady);
    }
    assertThat(calls.size() / old.size()).as("calls of each instance in 20 s").isLessThan(60);
    assertThat(fleet.isWhole()).isTrue();
    final int holds = locks.holds();
    site.await("a lock", () -> locks.holds() > holds);
    fleet.checkWrites();
  }

  private void checkIdleMinute() {
    final String leader = fleet.leader().orElseThrow().url();
    site.setLatency(70 * SimEvents.MILLI);
    site.run(5 * SECOND);
    final long pulses = site.pulses();
    final Map<SimInstance, Long> firings = new HashMap<>();
    fleet.machines().forEach(one -> firings.put(one, one.timerFirings()));
    calls.clear();
    site.run(60 * SECOND);

    firings.forEach((one, before) -> {
      final List<Call> own = calls.stream().filter(call -> call.from().equals(one)).toList();
      final long toLeader = own.stream().filter(call -> call.url().equals(leader)).count();
      assertThat(toLeader).as("calls to the leader").isLessThanOrEqualTo(61);
      checkTenSecondsApart(own.stream().filter(call -> !call.url().equals(leader)).toList());
      final int ofLeader = standbys().isEmpty() ? 61 : 4 * 61;
      assertThat(one.timerFirings() - before)
          .as("timer firings")
          .isLessThanOrEqualTo(leads(one) ? ofLeader : 0);
    });
    assertThat(site.pulses() - pulses).as("pulses").isLessThanOrEqualTo(182L * standbys().size());
  }

  /** The caller's clock measures them. If it is fast, seven calls fit into a minute. */
  private static void checkTenSecondsApart(List<Call> calls) {
    for (int i = 1; i < calls.size(); i++) {
      assertThat(calls.get(i).nanos() - calls.get(i - 1).nanos())
          .as("time between other calls")
          .isGreaterThanOrEqualTo((long) (10 * SECOND / (1 + SimClock.DRIFT_MAX)));
    }
  }

  private List<String> callsOf(SimInstance one) {
    return calls.stream().filter(call -> call.from().equals(one)).map(Call::url).toList();
  }

  private static boolean leads(SimInstance one) {
    return one.member().stream().anyMatch(own -> own.raftStatus().role() == Role.LEADER);
  }

  private List<SimInstance> voters() {
    return fleet.machines().stream().filter(SimInstance::isVoter).toList();
  }

  private List<SimInstance> standbys() {
    return fleet.machines().stream().filter(one -> one.member().isEmpty()).toList();
  }
}
