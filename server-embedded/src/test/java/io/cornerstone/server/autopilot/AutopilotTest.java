package io.cornerstone.server.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.autopilot.Report.Condition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Single decisions. {@code SelfFormingSimulationTest} has them all together, with real members. */
class AutopilotTest {
  private static final Timing TIMING = new Timing(1000);
  private static final List<String> URLS = List.of("a", "b", "c");

  private final Map<String, Instance> reachable = new TreeMap<>();
  private final Deque<Runnable> calls = new ArrayDeque<>();
  private Seeds seeds = new Seeds(URLS, true);
  private long now;

  private final class Instance implements Effects {
    final Autopilot autopilot;
    final List<String> warnings = new ArrayList<>();
    InstanceState state;

    Instance(String url, boolean mayForm, InstanceState state) {
      this.state = state;
      final Profile profile = new Profile(url.hashCode(), url, url, 3, mayForm);
      this.autopilot = new Autopilot(profile, state, TIMING, new Random(url.hashCode()), this, now);
      autopilot.resolved(seeds);
      reachable.put(url, this);
    }

    @Override
    public void save(InstanceState next) {
      state = next;
    }

    @Override
    public void ask(String url, Report report) {
      final Instance called = reachable.get(url);
      calls.add(
          () ->
              autopilot.answered(
                  url, report, called == null ? null : called.autopilot.called(report, now), now));
    }

    @Override
    public void create(long memberId, BootstrapConfig bootstrap) {}

    @Override
    public void run() {}

    @Override
    public void discard() {}

    @Override
    public void inform(String line) {}

    @Override
    public void warn(String line) {
      warnings.add(line);
    }
  }

  private Instance empty(String url, boolean mayForm) {
    return new Instance(url, mayForm, InstanceState.blank(new Random(url.hashCode())));
  }

  private void pass(int elections) {
    for (int i = 0; i < 10 * elections; i++) {
      now += TIMING.tick();
      reachable.values().forEach(instance -> instance.autopilot.tick(now));
      while (!calls.isEmpty()) {
        calls.remove().run();
      }
    }
  }

  private Set<Long> clusters() {
    return reachable.values().stream()
        .map(instance -> instance.state.cluster().clusterId())
        .collect(Collectors.toSet());
  }

  private static List<MemberInfo> members() {
    return IntStream.range(0, 3)
        .mapToObj(i -> new MemberInfo(i + 1, URLS.get(i), List.of(URLS.get(i)), List.of(), false))
        .toList();
  }

  @Test
  void formingWaitsForTheExpectedNumberAndSaysSoOnce() {
    final Instance first = empty("a", true);
    empty("b", true);
    pass(30);
    assertThat(clusters()).containsExactly(0L);
    assertThat(first.warnings).singleElement().asString().contains("2 of 3", "[c]");

    empty("c", true);
    pass(1);
    assertThat(clusters()).hasSize(1).doesNotContain(0L);
  }

  @Test
  void foundersWhoseMembersStartSlowlyDoNotAdviseAForcedStart() {
    final Instance first = empty("a", true);
    empty("b", true);
    empty("c", true);
    pass(30);
    assertThat(first.warnings).singleElement().asString().contains("no first leader yet");
  }

  @Test
  void everyAddressOfANameMustAgree() {
    seeds = new Seeds(List.of("a", "b", "c", "d"), false);
    URLS.forEach(url -> empty(url, true));
    pass(30);
    assertThat(clusters()).containsExactly(0L);

    final Instance last = empty("d", true);
    pass(10);
    assertThat(clusters()).hasSize(1);
    assertThat(last.state.cluster().founders()).hasSize(3);
  }

  @Test
  void instancesThatOnlyJoinNeverForm() {
    URLS.forEach(url -> empty(url, false));
    pass(30);
    assertThat(clusters()).containsExactly(0L);
  }

  @Test
  void anInstanceWithDataPreventsForming() {
    seeds = new Seeds(List.of("a", "b", "c", "d"), true);
    URLS.forEach(url -> empty(url, true));
    new Instance("d", true, InstanceState.ofMember(7, 1));
    pass(10);
    assertThat(clusters()).containsExactly(7L);
  }

  @Test
  void anAcceptedBootstrapConfigIsKept() {
    final PaxosRequest accepted =
        new PaxosRequest(new Ballot(1, 1), new BootstrapConfig(7, members()));
    new Instance(
        "a", true, new InstanceState(1, false, BootstrapConfig.NONE, accepted.ballot(), accepted));
    empty("b", true);
    empty("c", true);
    pass(10);
    assertThat(clusters()).containsExactly(7L);
  }

  @Test
  void twoClustersAreReportedAndStayApart() {
    final Instance one = new Instance("a", true, InstanceState.ofMember(7, 1));
    new Instance("b", true, InstanceState.ofMember(8, 2));
    pass(3);
    assertThat(clusters()).containsExactlyInAnyOrder(7L, 8L);
    assertThat(one.warnings).singleElement().asString().contains("belongs to 7, but b to 8");
  }

  @Test
  void twoVotersThatWereBothForcedKeepTheirData() {
    final List<Instance> both =
        List.of(
            new Instance("a", true, InstanceState.ofMember(7, 1)),
            new Instance("b", true, InstanceState.ofMember(7, 2)));
    for (int round = 0; round < 20; round++) {
      for (int i = 0; i < 2; i++) {
        final List<MemberInfo> alone = List.of(members().get(i));
        final LeaderView view =
            new LeaderView(2, 1, alone, members(), Set.of(2L - i, 3L), Map.of());
        both.get(i).autopilot.memberIs(Condition.SERVING, true, alone);
        assertThat(both.get(i).autopilot.leads(view, now)).isEmpty();
      }
      pass(1);
    }
    assertThat(both).map(instance -> instance.state.id()).containsExactly(1L, 2L);
    assertThat(both.get(0).warnings).singleElement().asString().contains("b leads another one");
  }

  @Test
  void aLostMajorityIsOneLineWithTheMissingVotersAndTheRemedy() {
    final Instance left = new Instance("a", true, InstanceState.ofMember(7, 1));
    left.autopilot.memberIs(Condition.SERVING, false, members());
    pass(60);
    assertThat(left.warnings)
        .singleElement()
        .asString()
        .hasLineCount(1)
        .contains("[b (2), c (3)] are missing", "--force-new-cluster");
    assertThat(left.autopilot.obstacle(now)).isEqualTo("the cluster has no leader");
  }

  @Test
  void aSilentVoterWithoutASuccessorKeepsItsVoteUnlessItsMemberIsBroken() {
    final List<Instance> all = new ArrayList<>();
    for (MemberInfo member : members()) {
      all.add(new Instance(member.name(), true, InstanceState.ofMember(7, member.id())));
    }
    final Autopilot leader = all.get(0).autopilot;
    leader.memberIs(Condition.SERVING, true, members());
    all.get(1).autopilot.memberIs(Condition.SERVING, false, members());
    final LeaderView view = new LeaderView(1, 1, members(), members(), Set.of(), Map.of(2L, 1L));
    for (int i = 0; i < 30; i++) {
      pass(1);
      assertThat(leader.leads(view, now)).isEmpty();
    }

    all.get(2).autopilot.memberIs(Condition.BROKEN, false, List.of());
    pass(1);
    assertThat(leader.leads(view, now)).contains(new Change(Change.Kind.REMOVE, 3, List.of()));
  }
}
