package io.cornerstone.testkit.cluster;

import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.testkit.host.MemberAddress;
import io.cornerstone.testkit.seam.MemberFaults.World;
import io.cornerstone.testkit.seam.MovableTime;
import io.cornerstone.testkit.wire.Effect;
import io.cornerstone.testkit.wire.Lanes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The time of a {@link TestCluster} whose members run in this JVM. */
public final class ClusterTime {
  /** A client that cannot renew a lease within this time counts as cut off. */
  private static final Duration RENEWAL_MAX = Duration.ofSeconds(5);

  private final TestCluster cluster;
  private final @Nullable World world;
  private final Set<String> movedEndpoints = ConcurrentHashMap.newKeySet();
  private volatile Duration ahead = Duration.ZERO;

  /**
   * @param world null if the members do not run in this JVM
   */
  ClusterTime(TestCluster cluster, @Nullable World world) {
    this.cluster = cluster;
    this.world = world;
  }

  /**
   * Lets time pass at once. When the method returns, the leases that have expired are gone, and so
   * are their keys, on all members that the leader reaches. Automatic compaction runs as often as
   * it would have. Needs {@link Capability#TIME}.
   *
   * <p><b>Leases that a client keeps alive</b> stay alive, as if the client had renewed them all
   * the time. This concerns all clients of this library in this JVM. A client that is cut off from
   * the cluster loses its leases first, as it would after that time. Leases of other processes and
   * libraries expire, even if they are kept alive.
   *
   * <p><b>Scheduled jobs, timers, rate limiters and the delays and back-offs of queues</b> of
   * clients in this JVM that use the endpoints of this cluster see the new time. Those that are due
   * start, and this method does not wait for them.
   *
   * <p>Elections, timeouts and calls in progress use the real time, and notice nothing. The other
   * clocks of this JVM and of its clients do not change.
   *
   * @throws IllegalArgumentException if the time is negative, or all advances together exceed about
   *     292 years
   */
  public void advance(Duration by) {
    if (world == null) {
      throw TestMember.cannot("the backend " + cluster.config().backend(), Capability.TIME);
    }
    if (by.isNegative()) {
      throw new IllegalArgumentException("time does not go back: " + Durations.text(by));
    }
    TimeLimits.requireAtMost(by, Duration.ofNanos(Long.MAX_VALUE).minus(ahead), "the advance");
    cluster.faults().note("the time moves ahead by " + Durations.text(by));
    MovableTime time = world.time();
    Lanes lanes = world.lanes();
    RunningMember leader = leader();
    Set<Long> kept = renewed(leader);
    // If another member takes over, it starts all lifetimes again, as in etcd.
    var _ =
        Waiting.join(
            leader
                .renewDuring(() -> time.advance(by), kept)
                .handle((done, failure) -> failure == null));
    time.runDue();
    cluster.await("expired leases to be revoked", () -> !hasExpired(leader()));
    TestMember leading = cluster.awaitLeader();
    cluster.awaitApplied(member -> reaches(lanes, leading, member));
    Duration total = ahead.plus(by);
    ahead = total;
    cluster.endpoints().forEach(url -> movedEndpoints.addAll(MemberAddress.spellingsOf(url)));
    JobClock.setAhead(movedEndpoints, total);
  }

  /**
   * The present time of jobs, timers and delayed items: that of the JVM, plus all calls of {@link
   * #advance}. Compute due times from it, since an earlier test may have moved the time.
   */
  public Instant now() {
    return Instant.now().plus(ahead);
  }

  /** Another cluster may get the same ports. */
  void close() {
    JobClock.setAhead(movedEndpoints, Duration.ZERO);
  }

  /** A member that is suspended or cut off learns later what the leader commits. */
  static boolean reaches(Lanes lanes, TestMember leader, TestMember member) {
    return member.isRunning()
        && !member.isDown()
        && Stream.of(
                lanes.lane(leader.name(), member.name()), lanes.lane(member.name(), leader.name()))
            .noneMatch(lane -> lane.has(Effect.Kind.CUT) || lane.has(Effect.Kind.DROP));
  }

  private RunningMember leader() {
    return ((JvmMember) cluster.awaitLeader()).run().member();
  }

  /** Returns the leases that clients of this JVM keep alive, and can still renew. */
  private static Set<Long> renewed(RunningMember leader) {
    Set<Long> existing = leases(leader, ttl -> true);
    Map<GrpcClient, Map<LeaseId, CompletableFuture<Boolean>>> answers = new HashMap<>();
    for (GrpcClient client : GrpcClient.running()) {
      Map<LeaseId, CompletableFuture<Boolean>> ofClient = new HashMap<>();
      for (LeaseId lease : Waiting.join(client.keptLeases())) {
        if (existing.contains(lease.value())) { // Otherwise it belongs to another cluster.
          ofClient.put(lease, renew(client, lease));
        }
      }
      answers.put(client, ofClient);
    }
    Set<Long> renewed = new HashSet<>();
    answers.forEach((client, ofClient) -> {
      List<LeaseId> lost = new ArrayList<>();
      ofClient.forEach((lease, answer) -> {
        if (Waiting.join(answer)) {
          renewed.add(lease.value());
        } else {
          lost.add(lease);
        }
      });
      Waiting.join(client.expire(lost)); // Before the cluster ends them.
    });
    return renewed;
  }

  private static CompletableFuture<Boolean> renew(GrpcClient client, LeaseId lease) {
    CompletableFuture<Boolean> renewed =
        client
            .leases()
            .withTimeout(RENEWAL_MAX)
            .keepAliveOnce(lease)
            .handle((answer, failure) -> failure == null);
    // The test may not run the callbacks of its client.
    return TimerThread.completeOnTimeout(renewed, false, RENEWAL_MAX.multipliedBy(2));
  }

  private static boolean hasExpired(RunningMember leader) {
    try {
      return !leases(leader, ttl -> ttl == 0).isEmpty();
    } catch (CompletionException e) {
      return true; // Another member takes over, and must be asked.
    }
  }

  /**
   * Starts the clocks of leases that a leader has just granted. Otherwise it does so within half a
   * second, and a jump before that would not shorten them.
   */
  static void startClocks(JvmMember member) {
    if (member.isRunning() && !member.isDown() && member.server().isLeader()) {
      var _ = leases(member.run().member(), ttl -> true);
    }
  }

  /**
   * Returns the leases whose remaining TTL, in seconds, matches the predicate. The query also
   * starts the clocks of leases that were just granted.
   */
  private static Set<Long> leases(RunningMember leader, Predicate<Long> ttl) {
    Collection<Long> all = Waiting.join(leader.leases(Identity.SERVER));
    List<CompletableFuture<Long>> found =
        all.stream()
            .map(lease ->
                leader
                    .timeToLive(lease, false)
                    .thenApply(answer -> ttl.test(answer.getTTL()) ? lease : null))
            .toList();
    Set<Long> leases = new HashSet<>();
    for (CompletableFuture<Long> lease : found) {
      Long matching = Waiting.join(lease);
      if (matching != null) {
        leases.add(matching);
      }
    }
    return leases;
  }
}
