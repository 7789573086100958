package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.fault.FaultProxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * The clocks and time of members in this JVM. After an election, the lifetimes of all leases start
 * again, so the members wait long for their leader.
 */
class JvmFaultsIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration HOUR = Duration.ofHours(1);

  private final TestCluster cluster =
      TestCluster.start(
          3,
          config ->
              config
                  .withMaintenance(config.maintenance().withHistoryKept(HOUR))
                  .withRaft(
                      config.raft().withTiming(Duration.ofMillis(100), Duration.ofSeconds(10))));
  private final Client client = cluster.newClient();
  private final Kv kv = client.kv().withTimeout(PATIENCE);

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private LeaseId leased(String key, Duration ttl) {
    LeaseId lease = client.leases().withTimeout(PATIENCE).grant(ttl).join().id();
    kv.put(key, "", PutOptions.DEFAULT.withLease(lease)).join();
    return lease;
  }

  private boolean exists(String key) {
    return kv.get(key).join().count() == 1;
  }

  @Test
  void leasesExpireAtOnceUnlessAClientRenewsThem() {
    leased("hour", HOUR);
    leased("day", Duration.ofDays(1));
    KeepAlive session =
        client.leases().withTimeout(PATIENCE).grantAndKeepAlive(Duration.ofSeconds(10)).join();
    kv.put("session", "", PutOptions.DEFAULT.withLease(session.id())).join();
    TestMember leader = cluster.awaitLeader();
    long old = kv.put("a", "old").join().revision();
    kv.put("a", "new").join();
    try (FaultProxy cable = FaultProxy.before(leader.endpoint());
        Client other = Client.connect(cable.endpoint())) {
      KeepAlive cutOff =
          other.leases().withTimeout(PATIENCE).grantAndKeepAlive(Duration.ofMinutes(1)).join();
      kv.put("cut off", "", PutOptions.DEFAULT.withLease(cutOff.id())).join();
      cable.refuse();

      cluster.time().advance(HOUR);

      assertThat(exists("hour")).isFalse();
      assertThat(exists("day")).isTrue();
      assertThat(exists("session")).isTrue();
      assertThat(session.state()).isEqualTo(new LeaseState.Active());
      assertThat(exists("cut off")).isFalse();
      assertThat(cutOff.ended()).succeedsWithin(PATIENCE);
    }
    cluster.time().advance(Duration.ofHours(23));
    assertThat(exists("day")).isFalse();
    assertThat(exists("session")).isTrue();
    assertThat(cluster.awaitLeader()).as("no election").isEqualTo(leader);
    cluster.await(
        "the old history to be compacted",
        () ->
            kv.get("a", GetOptions.DEFAULT.withRevision(old)).handle((got, e) -> e).join()
                instanceof CompactedException);
  }

  @Test
  void aClientMayRenewItsLeaseWhileTheTimeMoves() {
    LeaseId lease = leased("minute", Duration.ofMinutes(1));
    JvmMember leader = (JvmMember) cluster.awaitLeader();
    Runnable advance =
        () -> {
          cluster.faults().jumpClock(leader, HOUR);
          assertThat(client.leases().withTimeout(PATIENCE).keepAliveOnce(lease).join().exists())
              .isTrue();
        };
    leader.run().member().renewDuring(advance, List.of(lease.value())).join();
    assertThat(exists("minute")).isTrue();
  }

  @Test
  void aJumpOfTheLeadersClockEndsLeases() {
    leased("hour", HOUR);
    cluster.faults().jumpClock(cluster.awaitLeader(), HOUR);
    cluster.await("the lease to expire", () -> !exists("hour"));
    assertThatThrownBy(() -> cluster.time().advance(Duration.ofHours(-1)))
        .hasMessageContaining("does not go back");
  }

  @Test
  void timePassesWhileAMemberIsAway() {
    leased("hour", HOUR);
    TestMember leader = cluster.awaitLeader();
    try (Fault cut = cluster.faults().isolate(cluster.awaitFollower())) {
      cluster.time().advance(HOUR);
    }
    assertThat(exists("hour")).isFalse();
    try (Fault paused = cluster.faults().pause(leader)) {
      assertThat(cluster.leader()).isNotEqualTo(Optional.of(leader));
    }
  }

  @Test
  void theLeadershipMovesPastAnIsolatedMember() {
    // In this JVM, whatever the chosen backend, and with the usual election timeout.
    try (TestCluster three = TestCluster.start(3, config -> config)) {
      TestMember former = three.awaitLeader();
      TestMember follower = three.awaitFollower();
      three.faults().isolate(follower);
      assertThat(three.faults().moveLeader())
          .isNotIn(former, follower)
          .isEqualTo(three.awaitLeader());
    }
  }
}
