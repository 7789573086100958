package io.cornerstone.testkit.cluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.LeaseWork;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.testkit.cluster.Holds.Place;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.seam.RunningTime;
import io.cornerstone.testkit.tap.ClientTap;
import io.cornerstone.testkit.tap.HeldReplies;
import io.cornerstone.testkit.tap.HeldReplies.Secret;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** The faults that end a lease, with or without the knowledge of its client. */
final class Expiries {
  /** An application takes its leadership in the background, so a test may be a little early. */
  private static final Duration HOLDER_PATIENCE = Duration.ofSeconds(2);

  private static final Duration LOOK_INTERVAL = Duration.ofMillis(20);

  private final TestCluster cluster;

  Expiries(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** The holds of the store, and the clients of this JVM by the leases that they keep alive. */
  private record Survey(Holds holds, Map<LeaseId, GrpcClient> keepers) {}

  void expire(LeaseId lease) {
    cluster.faults().note("lease " + lease + " expires");
    boolean isKept = keepers().containsKey(lease);
    tellClients(lease);
    awaitStop(lease);
    if (!revoke(lease) && !isKept) {
      // Throws the cluster's own refusal: the test has named a lease that did not exist.
      Waiting.join(leases().revoke(lease));
    }
  }

  void expire(long fencingToken) {
    expire(
        keys(GetOptions.DEFAULT.withCreateRevision(fencingToken, fencingToken)).stream()
            .map(KeyValue::lease)
            .filter(id -> !id.isNone())
            .findFirst()
            .orElseThrow(
                () -> new IllegalStateException("no key has the fencing token " + fencingToken)));
  }

  void expire(String name) {
    LeaseId lease = awaitHolder(name).holds().holder(name).orElseThrow().lease();
    cluster.faults().note("the holder of " + name + " loses its lease " + lease);
    tellClients(lease);
    awaitStop(lease);
    revoke(lease);
  }

  Fault expireUnnoticed(String name) {
    Survey survey = awaitHolder(name);
    Place holder = survey.holds().holder(name).orElseThrow();
    LeaseId lease = holder.lease();
    GrpcClient client = survey.keepers().get(lease);
    HeldReplies replies =
        Optional.ofNullable(client)
            .flatMap(ClientTap::of)
            .orElseThrow(() -> outOfReach(name))
            .replies();
    Duration ttl = Waiting.join(leases().timeToLive(lease)).granted();
    Secret secret = new Secret(lease, ttl, name, holder.keys());
    if (survey.holds().rivalsOf(holder).stream()
        .anyMatch(rival -> survey.keepers().get(rival) == client)) {
      throw new IllegalStateException(secret.sharedClient());
    }
    Fault fault =
        cluster
            .faults()
            .begin(
                "the holder of %s has lost its lease %s, and its client gets no answers"
                    .formatted(name, lease),
                () -> replies.begin(secret),
                () -> {
                  tellClients(lease);
                  replies.end(secret);
                });
    try {
      revoke(lease);
      return fault;
    } catch (RuntimeException e) {
      fault.close();
      throw e;
    }
  }

  private static IllegalStateException outOfReach(String name) {
    return new IllegalStateException(
        "the holder of %s cannot be kept unaware: it must be a Cornerstone client in this JVM that"
                .formatted(name)
            + " was created after the cluster, and that still renews its session");
  }

  private Survey awaitHolder(String name) {
    long until = RunningTime.jvmNanos() + HOLDER_PATIENCE.toNanos();
    while (true) {
      Survey survey = survey();
      if (survey.holds().holder(name).isPresent()) {
        return survey;
      }
      if (RunningTime.jvmNanos() - until > 0) {
        throw new IllegalStateException(name + " has no holder; " + survey.holds().describe());
      }
      LockSupport.parkNanos(LOOK_INTERVAL.toNanos());
    }
  }

  void awaitCandidates(String name, int count) {
    cluster.await(
        count + " candidates for " + name, () -> survey().holds().countSessions(name) >= count);
  }

  private Survey survey() {
    List<KeyValue> store = keys(GetOptions.DEFAULT);
    Map<LeaseId, GrpcClient> keepers = keepers(); // Second: a session is older than its keys.
    return new Survey(
        new Holds(
            store,
            lease ->
                Optional.ofNullable(keepers.get(lease))
                    .map(client -> client.config().keyPrefix())
                    .orElse("")),
        keepers);
  }

  /** Reads whole keys, because etcd 3.7 omits the lease otherwise. */
  private List<KeyValue> keys(GetOptions options) {
    var kv = cluster.admin().kv().withTimeout(TestCluster.PATIENCE);
    return Waiting.join(kv.get(KeyRange.all(), options)).kvs();
  }

  private static Map<LeaseId, GrpcClient> keepers() {
    Map<LeaseId, GrpcClient> keepers = new HashMap<>();
    for (GrpcClient client : GrpcClient.running()) {
      Waiting.join(client.keptLeases()).forEach(lease -> keepers.put(lease, client));
    }
    return keepers;
  }

  private static void tellClients(LeaseId lease) {
    GrpcClient.running().forEach(client -> Waiting.join(client.expire(List.of(lease))));
  }

  /** Gives the holder's work the time that it would have in an outage. */
  private static void awaitStop(LeaseId lease) {
    for (GrpcClient client : GrpcClient.running()) {
      LeaseWork work = Environment.of(client).leaseWork();
      // The client's own timer does not fire if the client is closed meanwhile.
      Waiting.awaitUninterruptibly(
          work.stopped(lease.value()), work.margin(lease.value()).toNanos());
    }
  }

  /**
   * Returns when the lease is gone. A session that has lost its lease revokes it too, and may be
   * first.
   *
   * @return false if the lease was gone before the first request
   */
  @CanIgnoreReturnValue
  private boolean revoke(LeaseId lease) {
    AtomicInteger attempts = new AtomicInteger();
    AtomicBoolean wasGone = new AtomicBoolean();
    cluster.await(
        "the end of lease " + lease,
        () -> {
          boolean isFirst = attempts.incrementAndGet() == 1;
          try {
            Waiting.join(leases().revoke(lease));
            return true;
          } catch (CompletionException e) {
            if (!(e.getCause() instanceof EtcdException failure)) {
              throw e;
            }
            if (failure.error().equals(Optional.of(EtcdError.LEASE_NOT_FOUND))) {
              wasGone.set(isFirst);
              return true;
            }
            if (failure instanceof IndeterminateException || failure.isTransient()) {
              return false;
            }
            throw e;
          }
        });
    return !wasGone.get();
  }

  private Leases leases() {
    return cluster.admin().leases().withTimeout(TestCluster.PATIENCE);
  }
}
