package io.cornerstone.server.autopilot;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.local.Effects;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.local.RecoveryResult;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.report.Report.Condition;
import io.cornerstone.server.autopilot.state.BootstrapConfig;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.Lineage;
import io.cornerstone.server.autopilot.state.Origin;
import io.cornerstone.server.autopilot.state.Stored;
import io.cornerstone.server.autopilot.voters.Change;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Autopilots without members, whose calls take no time. */
abstract class Instances {
  static final Timing TIMING = new Timing(1000);
  static final List<String> URLS = List.of("a", "b", "c");

  final Map<String, Instance> reachable = new TreeMap<>();
  Seeds seeds = new Seeds(URLS, true); // Of the instances that are created next.
  String clusterName = ""; // Likewise.
  final Map<String, Location> locations = new TreeMap<>(); // By URL; else a host of its own.
  final Set<String> refusing = new TreeSet<>(); // The other URLs without an instance are silent.
  long now;
  boolean holdsCalls; // They wait for deliver().

  private final Deque<Runnable> calls = new ArrayDeque<>();
  private final List<Runnable> waiting = new ArrayList<>(); // For the news of a leader.
  private final Random random = new Random(TestSeeds.vary(1));

  final class Instance implements Effects {
    final Autopilot autopilot;
    final List<String> warnings = new ArrayList<>();
    final List<String> infos = new ArrayList<>();
    final List<String> actions = new ArrayList<>();
    final List<RecoveryResult> recoveries = new ArrayList<>();
    final List<Change> changes = new ArrayList<>(); // Those that it has decided on at ticks.
    InstanceState state;
    boolean dropsCalls; // It can call the others, but they cannot call it.
    boolean hasOtherSecret;
    String cannotCall = ""; // A URL.
    private @Nullable LeaderView view;

    Instance(String url, boolean mayForm, InstanceState state) {
      this.state = state;
      final Profile profile =
          new Profile(
              random.nextLong(),
              url,
              url,
              3,
              mayForm,
              clusterName,
              locations.getOrDefault(url, new Location(url, "", false)),
              true);
      this.autopilot =
          new Autopilot(profile, new Stored(state, Lineage.UNKNOWN, ""), TIMING, random, this, now);
      autopilot.resolved(seeds, now);
      reachable.put(url, this);
    }

    long clusterId() {
      return state.cluster().clusterId();
    }

    /** Its member runs without a leader. */
    Instance runs(List<MemberInfo> members, LogEnd log, long ttl) {
      view = null;
      autopilot.memberIs(new MemberStatus(Condition.SERVING, false, members, log, ttl, false), now);
      return this;
    }

    /** Its member leads from now on. */
    Instance leads(LeaderView next) {
      view = next;
      autopilot.memberIs(
          new MemberStatus(Condition.SERVING, true, next.members(), LogEnd.UNKNOWN, 0, false), now);
      return this;
    }

    /** No quorum confirms its leadership any more, which it does not know yet. */
    void losesItsQuorum() {
      view = null;
    }

    Optional<Change> change() {
      return view == null ? Optional.empty() : autopilot.leads(view, 1, now);
    }

    @Override
    public void save(InstanceState next) {
      state = next;
    }

    @Override
    public void ask(String url, Report report) {
      final Instance called = url.equals(cannotCall) ? null : reachable.get(url);
      if (called != null && called.hasOtherSecret != hasOtherSecret) {
        calls.add(() -> {
          autopilot.refused(url, now);
          autopilot.answered(url, report, null, now);
        });
        return;
      }
      if (refusing.contains(url) && !reachable.containsKey(url)) {
        calls.add(() -> autopilot.portRefused(url, now));
      }
      calls.add(() -> call(url, called == null || called.dropsCalls ? null : called, report));
    }

    private void call(String url, @Nullable Instance called, Report report) {
      final Report answer = called == null ? null : called.autopilot.called(report, now);
      if (called != null && answer != null && answer.isNoNewsTo(report)) {
        waiting.add(() -> awaitNews(url, called, report));
      } else {
        autopilot.answered(url, report, answer, now);
      }
    }

    private void awaitNews(String url, Instance called, Report report) {
      if (!reachable.containsValue(this)) {
        return; // Its process has ended.
      }
      if (!called.equals(reachable.get(url))) {
        autopilot.answered(url, report, null, now);
      } else if (called.autopilot.news() == report.news()) {
        if (report.needsPulses()) {
          autopilot.pulsed(url, now);
        }
        waiting.add(() -> awaitNews(url, called, report));
      } else {
        autopilot.answered(url, report, called.autopilot.answer(report, now), now);
      }
    }

    @Override
    public Optional<Origin> origin() {
      return Optional.of(new Origin(1000, ""));
    }

    @Override
    public void create(InstanceState member, BootstrapConfig bootstrap) {
      actions.add("create");
      state = member;
      calls.add(() -> autopilot.created(member.id(), true));
    }

    @Override
    public void run() {
      actions.add("run");
    }

    @Override
    public void stop(InstanceState stopped, String reason) {
      actions.add("stop");
    }

    @Override
    public void saveLineage(long clusterId, Lineage lineage) {}

    @Override
    public boolean isDataTemporary() {
      return false;
    }

    @Override
    public long wallMillis() {
      return now;
    }

    @Override
    public void discard(InstanceState next, boolean keepsData) {
      state = next;
      actions.addAll(keepsData ? List.of("keep", "discard") : List.of("discard"));
    }

    @Override
    public void recover(long memberId) {
      actions.add("recover");
    }

    @Override
    public void recoveryEnded(RecoveryResult result) {
      recoveries.add(result);
    }

    @Override
    public void inform(String line) {
      infos.add(line);
    }

    @Override
    public void warn(String line) {
      warnings.add(line);
    }
  }

  Instance empty(String url) {
    return new Instance(url, true, InstanceState.blank(random));
  }

  Instance member(String url, long clusterId, long id) {
    return new Instance(url, true, InstanceState.ofMember(clusterId, id));
  }

  Instance standby(String url, long clusterId) {
    return new Instance(url, true, InstanceState.ofMember(clusterId, 1).renewed(random));
  }

  /** Returns the only voter of a cluster. */
  Instance leader(String url, long clusterId) {
    final List<MemberInfo> alone = List.of(voter(clusterId, url));
    return member(url, clusterId, clusterId)
        .leads(new LeaderView(1, 1, alone, alone, Set.of(), Map.of()));
  }

  void pass(int elections) {
    for (int i = 0; i < 10 * elections; i++) {
      now += TIMING.tick();
      for (Instance instance : reachable.values()) {
        instance.change().ifPresent(instance.changes::add);
        instance.autopilot.tick(now);
      }
      if (!holdsCalls) {
        deliver();
      }
    }
  }

  void deliver() {
    calls.addAll(waiting);
    waiting.clear();
    while (!calls.isEmpty()) {
      calls.remove().run();
    }
  }

  Set<Long> clusters() {
    return reachable.values().stream().map(Instance::clusterId).collect(Collectors.toSet());
  }

  static MemberInfo voter(long id, String url) {
    return new MemberInfo(id, url, List.of(url), List.of(), false);
  }

  /** Returns the voters 1 to 3 at the three URLs. */
  static List<MemberInfo> members() {
    return IntStream.range(0, 3).mapToObj(i -> voter(i + 1, URLS.get(i))).toList();
  }
}
