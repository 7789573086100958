package io.cornerstone.server.sim;

import io.cornerstone.protocol.Member;
import io.cornerstone.protocol.PutRequest;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.autopilot.Report;
import io.cornerstone.server.autopilot.Seeds;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.raft.Role;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimNetwork;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The machines of a self-forming cluster with their network, a client that writes all the time, and
 * the oracles: one cluster, and no acknowledged write lost.
 */
final class Fleet {
  private static final int TRACE_MAX = 80;

  private final long seed;
  private final int voters;
  private final boolean isList;
  private final RandomGenerator random;
  private final SimEvents events = new SimEvents();
  private final SimNetwork network;
  private final List<SimInstance> machines = new ArrayList<>();
  private final Set<SimInstance> apart = new LinkedHashSet<>();
  private final Set<List<Long>> cuts = new HashSet<>();
  private final Map<Long, String> acknowledged = new TreeMap<>(); // Keys by revision.
  private final Deque<String> trace = new ArrayDeque<>();
  private long clusterId;
  private int names;
  private int writes;
  private @Nullable AssertionError failure;

  /**
   * @param isList whether the addresses are a fixed list; else a name has those of all machines
   */
  Fleet(long seed, RandomGenerator random, int voters, boolean isList) {
    this.seed = seed;
    this.random = random;
    this.voters = voters;
    this.isList = isList;
    this.network = new SimNetwork(events, random, id -> 0);
    events.after(0, this::route);
    events.after(0, this::write);
  }

  RandomGenerator random() {
    return random;
  }

  SimEvents events() {
    return events;
  }

  SimNetwork network() {
    return network;
  }

  int voters() {
    return voters;
  }

  boolean isList() {
    return isList;
  }

  List<SimInstance> machines() {
    return machines;
  }

  int acknowledgedWrites() {
    return acknowledged.size();
  }

  SimInstance add() {
    final SimInstance machine = new SimInstance("i" + names, newUrl(), this);
    machines.add(machine);
    return machine;
  }

  String newUrl() {
    return "http://h" + names++ + ":1";
  }

  Seeds seeds() {
    return new Seeds(machines.stream().map(SimInstance::url).sorted().toList(), isList);
  }

  /** Separates these machines from the others. */
  void partition(List<SimInstance> side) {
    trace("apart: " + side.stream().map(SimInstance::url).toList());
    apart.clear();
    apart.addAll(side);
  }

  boolean areConnected(SimInstance one, SimInstance other) {
    return apart.contains(one) == apart.contains(other);
  }

  /** Cuts the links between members that are apart, or that dial an old address. */
  private void route() {
    events.after(20 * SimEvents.MILLI, this::route);
    for (SimInstance from : machines) {
      for (SimInstance to : machines) {
        if (from.member().isPresent() && to.member().isPresent()) {
          final List<Long> link =
              List.of(from.member().get().memberId(), to.member().get().memberId());
          final boolean isCut = !areConnected(from, to) || !from.dials(link.get(1), to.url());
          if (isCut ? cuts.add(link) : cuts.remove(link)) {
            network.setCut(link.get(0), link.get(1), isCut);
          }
        }
      }
    }
  }

  CompletableFuture<Report> call(SimInstance from, String url, Report report, Duration timeout) {
    final CompletableFuture<Report> result = new CompletableFuture<>();
    events.after(timeout.toNanos(), () -> result.cancel(false));
    events.after(
        delay(),
        () -> {
          final Optional<SimInstance> to =
              machines.stream().filter(m -> m.isUp() && m.url().equals(url)).findFirst();
          if (to.isEmpty()) {
            result.cancel(false);
          } else if (areConnected(from, to.get())) {
            var unused =
                to.get()
                    .called(report)
                    .thenAccept(answer -> events.after(delay(), () -> result.complete(answer)));
          }
        });
    return result;
  }

  private long delay() {
    return random.nextLong((random.nextInt(200) == 0 ? 500 : 20) * SimEvents.MILLI);
  }

  private void write() {
    events.after(random.nextLong(500 * SimEvents.MILLI), this::write);
    if (machines.isEmpty()) {
      return;
    }
    final String key = "k" + writes++;
    final PutRequest put = PutRequest.newBuilder().setKey(KvClient.bytes(key)).build();
    machines
        .get(random.nextInt(machines.size()))
        .member()
        .ifPresent(
            member ->
                member
                    .propose(CommandKind.PUT, put, Identity.SERVER)
                    .thenAccept(outcome -> acknowledge(outcome.revision(), key)));
  }

  private void acknowledge(long revision, String key) {
    check(acknowledged.put(revision, key) == null, "two writes have the revision " + revision);
  }

  void started(RunningMember member) {
    check(clusterId == 0 || clusterId == member.clusterId(), "there are two clusters");
    clusterId = member.clusterId();
  }

  /** Returns the machine that leads in the highest term of all running members. */
  Optional<SimInstance> leader() {
    final long term =
        machines.stream()
            .flatMap(machine -> machine.member().stream())
            .mapToLong(member -> member.raftStatus().term())
            .max()
            .orElse(0);
    return machines.stream()
        .filter(
            machine ->
                machine
                    .member()
                    .map(RunningMember::raftStatus)
                    .filter(status -> status.role() == Role.LEADER && status.term() == term)
                    .isPresent())
        .findFirst();
  }

  Optional<SimInstance> running(long memberId) {
    return machines.stream()
        .filter(m -> m.member().filter(member -> member.memberId() == memberId).isPresent())
        .findFirst();
  }

  /** Whether all expected voters run at their registered addresses, and all machines are ready. */
  boolean isWhole() {
    final List<Member> members =
        leader().flatMap(SimInstance::member).map(RunningMember::members).orElse(List.of());
    return members.size() == voters
        && members.stream().allMatch(this::isRunningVoter)
        && machines.stream().allMatch(SimInstance::isReady)
        && machines.stream().filter(machine -> machine.member().isPresent()).count() == voters;
  }

  private boolean isRunningVoter(Member member) {
    return !member.getIsLearner()
        && running(member.getID())
            .filter(machine -> member.getPeerURLsList().equals(List.of(machine.url())))
            .isPresent();
  }

  void checkWrites() {
    final Map<Long, String> expected = new TreeMap<>(acknowledged);
    final RangeRequest all =
        RangeRequest.newBuilder()
            .setKey(KvClient.bytes("k"))
            .setRangeEnd(KvClient.bytes("l"))
            .build();
    for (SimInstance machine : machines) {
      if (machine.member().isPresent()) {
        final CompletableFuture<RangeResult> read =
            machine.member().get().range(all, Identity.SERVER);
        await("a read", read::isDone);
        final Map<Long, String> found = new TreeMap<>();
        read.join().kvs().forEach(kv -> found.put(kv.getModRevision(), kv.getKey().toStringUtf8()));
        check(found.entrySet().containsAll(expected.entrySet()), "an acknowledged write is lost");
      }
    }
  }

  void run(long nanos) {
    events.runUntil(events.now() + nanos);
    if (failure != null) {
      throw failure; // The code under test caught the failure.
    }
  }

  void await(String what, BooleanSupplier condition) {
    final long until = events.now() + 90 * SimEvents.SECOND;
    while (!condition.getAsBoolean()) {
      check(events.now() < until, "waited in vain for " + what);
      run(10 * SimEvents.MILLI);
    }
  }

  void trace(String line) {
    if (trace.size() == TRACE_MAX) {
      trace.remove();
    }
    trace.add("%9.3f s  %s".formatted(events.now() / 1e9, line));
  }

  List<String> lastEvents() {
    return List.copyOf(trace);
  }

  void check(boolean holds, String what) {
    if (!holds) {
      throw failure(what, null);
    }
  }

  /** Marks the run as failed. Returns the first failure of the run. */
  AssertionError failure(String what, @Nullable Throwable cause) {
    if (failure == null) {
      failure =
          new AssertionError(
              "%s\nreplay with -Dtest=SelfFormingSimulationTest -Dcornerstone.seeds=%d-%d\n  %s"
                  .formatted(what, seed, seed, String.join("\n  ", trace)),
              cause);
    }
    return failure;
  }
}
