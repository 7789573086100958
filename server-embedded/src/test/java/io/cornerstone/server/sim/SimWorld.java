package io.cornerstone.server.sim;

import com.google.errorprone.annotations.FormatMethod;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.wal.Wal;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimNetwork;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of real members on simulated time, network and disks. All random choices come from one
 * seed. The oracles check a member after each of its tasks.
 */
final class SimWorld {
  static final long MILLI = SimEvents.MILLI;
  static final long SECOND = SimEvents.SECOND;
  private static final int TRACE_MAX = 60;

  private final long seed;
  private final RandomGenerator random;
  private final SimEvents events = new SimEvents();
  private final SimNetwork network;
  private final List<SimMember> members = new ArrayList<>();
  private final Oracles oracles;
  private final Deque<String> trace = new ArrayDeque<>();
  private boolean isHealed;
  private @Nullable SimFailure failure;

  /** Creates a world whose seed follows {@code -Dcornerstone.seed}. */
  SimWorld(long seed, int size) {
    this(TestSeeds.toRepeat(seed), new Random(TestSeeds.vary(seed)), size);
  }

  private SimWorld(long seed, RandomGenerator random, int size) {
    this.seed = seed;
    this.random = random;
    this.network = new SimNetwork(events, random, this::heldUntil);
    this.oracles = new Oracles(this);
    network.observe(oracles::sent);
    final Map<String, List<String>> urls = new TreeMap<>();
    for (int i = 0; i < size; i++) {
      urls.put("m" + i, List.of("http://m" + i + ":1"));
    }
    for (String name : urls.keySet()) {
      final InitialCluster initial = InitialCluster.of(name, urls, "sim");
      members.add(new SimMember(name, initial, this));
      oracles.founded(initial.members());
    }
  }

  /** Creates a world with exactly this seed, whichever seed is chosen. */
  static SimWorld exactly(long seed, int size) {
    return new SimWorld(seed, new Random(seed), size);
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

  Oracles oracles() {
    return oracles;
  }

  Ledger ledger() {
    return oracles.ledger();
  }

  List<SimMember> members() {
    return members;
  }

  /** All members except removed ones that have stopped. */
  List<SimMember> present() {
    return members.stream().filter(member -> !member.isRetired()).toList();
  }

  SimMember anyMember() {
    final List<SimMember> present = present();
    return present.get(random.nextInt(present.size()));
  }

  /**
   * Starts a process for every member that {@code cluster} lists without a name and that has none
   * yet.
   */
  void startAdded(ClusterIntroduction cluster) {
    for (Member added : cluster.members()) {
      if (added.getName().isEmpty()
          && members.stream().noneMatch(known -> known.id() == added.getID())) {
        final Wal.Metadata identity = new Wal.Metadata(cluster.clusterId(), added.getID());
        final InitialCluster initial = new InitialCluster(identity, cluster.founders());
        final SimMember joining = new SimMember("m" + members.size(), initial, this);
        members.add(joining);
        joining.start();
      }
    }
  }

  /**
   * Picks a member with a running process for a client; null if there is none. After {@link #heal},
   * clients avoid removed members.
   */
  @Nullable SimMember anyRunning() {
    final List<SimMember> running =
        members.stream()
            .filter(member -> member.life() != null)
            .filter(member -> !isHealed || !oracles.isRemoved(member.id()))
            .toList();
    return running.isEmpty() ? null : running.get(random.nextInt(running.size()));
  }

  /** Advances simulated time. */
  void run(long nanos) {
    events.runUntil(events.now() + nanos);
    if (failure != null) {
      throw failure; // The code under test caught the failure.
    }
  }

  /** Ends all faults and starts the members that are down, except removed ones. */
  void heal() {
    trace("all faults end");
    isHealed = true;
    network.mend();
    for (SimMember member : present()) {
      final SimMember.Life life = member.life();
      member.disk().faults().clear();
      if (member.isDamaged()) {
        member.crash(false);
      }
      member.mustNotFail();
      if (member.life() == null) {
        member.start();
      } else if (life != null) {
        life.scheduler().resume();
      }
    }
  }

  /** Called after a task of this member has run. */
  void moved(SimMember member) {
    if (member.life() != null && !member.hasFailed() && !member.isTampered()) {
      oracles.check(member);
    }
  }

  /** Records an event for the failure report. */
  @FormatMethod
  void trace(String format, @Nullable Object... arguments) {
    if (trace.size() == TRACE_MAX) {
      trace.remove();
    }
    trace.add(String.format("%9.3f s  ", events.now() / 1e9) + String.format(format, arguments));
  }

  /** Marks the run as failed. Returns the first failure of the run. */
  SimFailure failure(String what, @Nullable Throwable cause) {
    if (failure == null) {
      failure = new SimFailure(seed, what, List.copyOf(trace), cause);
    }
    return failure;
  }

  /** Fails the run unless {@code holds}. */
  @FormatMethod
  void check(boolean holds, String format, @Nullable Object... arguments) {
    if (!holds) {
      throw failure(String.format(format, arguments), null);
    }
  }

  private long heldUntil(long id) {
    for (SimMember member : members) {
      final SimMember.Life life = member.life();
      if (life != null && member.id() == id) {
        return life.scheduler().pausedUntil();
      }
    }
    return 0;
  }
}
