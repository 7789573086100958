package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.testkit.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** The faults that work on every backend that starts clusters. */
abstract class FaultsContract {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static Kv patient(Client client) {
    return client.kv().withTimeout(PATIENCE);
  }

  /** Whether one member serves a linearizable read soon. */
  private static boolean answers(TestMember member, Duration timeout) {
    try (Client client = Client.connect(member.endpoint())) {
      return client.kv().withTimeout(timeout).get("a").handle((got, e) -> e == null).join();
    }
  }

  /** A write is lost if its member still forwards it to a former leader. */
  private static void awaitAllFollowTheLeader(TestCluster cluster) {
    assertThat(cluster.members()).allMatch(member -> answers(member, PATIENCE));
  }

  @Test
  void membersRunAgainWhenTheirFaultEnds(TestCluster cluster, Client client) {
    Faults faults = cluster.faults();
    TestMember leader = cluster.awaitLeader();
    try (Fault killed = faults.kill(leader)) {
      assertThat(leader.isRunning()).isFalse();
      assertThat(cluster.awaitLeader()).isNotEqualTo(leader);
      patient(client).put("a", "while it is down").join();
    }
    assertThat(leader.isRunning()).isTrue();

    TestMember follower = cluster.awaitFollower();
    try (Fault paused = faults.pause(follower)) {
      assertThat(answers(follower, Duration.ofMillis(300))).isFalse();
    }
    cluster.awaitReady();
    assertThat(answers(follower, PATIENCE)).isTrue();
    assertThat(faults.log())
        .anyMatch(line -> line.endsWith("  " + leader.name() + " is killed"))
        .anyMatch(line -> line.endsWith("  " + follower.name() + " is suspended"));
  }

  @Test
  void theEndOfAFaultDoesNotEndOthers(TestCluster cluster) {
    Faults faults = cluster.faults();
    TestMember member = cluster.awaitFollower();
    try (Fault paused = faults.pause(member)) {
      faults.slow(member).close();
      assertThat(answers(member, Duration.ofMillis(300))).isFalse();
    }
    faults.wipe(member);
    faults.kill(member).close();
    assertThat(member.isRunning()).as("runs without its data").isFalse();
    faults.heal();
    assertThat(answers(member, PATIENCE)).isTrue();
  }

  @Test
  void aMemberThatLostItsDataIsReplaced(TestCluster cluster, Client client) {
    awaitAllFollowTheLeader(cluster);
    patient(client).put("a", "survives").join();
    TestMember member = cluster.awaitFollower();
    long before = id(cluster, member);
    try (Fault lost = cluster.faults().wipe(member)) {
      assertThat(member.dataDir()).doesNotExist();
    }
    assertThat(id(cluster, member)).isNotEqualTo(before);
    assertThat(cluster.members()).hasSize(3);
    try (Client local = Client.connect(member.endpoint())) {
      assertThat(patient(local).get("a").join().kvs()).hasSize(1);
    }
  }

  private static long id(TestCluster cluster, TestMember member) {
    return cluster
        .admin()
        .maintenance()
        .withTimeout(PATIENCE)
        .status(member.ownEndpoint())
        .join()
        .header()
        .memberId();
  }

  @Test
  void theClusterGrowsAndShrinks(TestCluster cluster, Client client) {
    Faults faults = cluster.faults();
    TestMember added = faults.grow();
    assertThat(cluster.members()).hasSize(4).endsWith(added);
    assertThat(answers(added, PATIENCE)).isTrue();

    TestMember removed = cluster.member(0);
    faults.moveLeader(removed);
    try (Fault without = faults.shrink(removed)) {
      assertThat(cluster.members()).hasSize(3).doesNotContain(removed);
    }
    assertThat(cluster.members()).hasSize(4).startsWith(removed);

    faults.heal();
    assertThat(cluster.members()).hasSize(3).doesNotContain(added);
    assertThat(client.cluster().withTimeout(PATIENCE).memberList().join().members()).hasSize(3);
  }

  @Test
  void theLeadershipMovesToAMemberThatCanTakeIt(TestCluster cluster) {
    TestMember leader = cluster.awaitLeader();
    TestMember follower = cluster.awaitFollower();
    try (Fault paused = cluster.faults().pause(follower)) {
      assertThat(cluster.faults().moveLeader())
          .isNotIn(leader, follower)
          .isEqualTo(cluster.awaitLeader());
    }
    awaitAllFollowTheLeader(cluster);
  }

  @Test
  void healingGoesOnAfterAFailedAssertion(TestCluster cluster) {
    AssertionError first = new AssertionError("first");
    RuntimeException second = new IllegalStateException("second");
    cluster
        .faults()
        .begin(
            "one",
            () -> {},
            () -> {
              throw first;
            });
    cluster
        .faults()
        .begin(
            "two",
            () -> {},
            () -> {
              throw second;
            });
    cluster.faults().pause(cluster.awaitFollower());

    assertThatThrownBy(cluster.faults()::heal).isSameAs(first).hasSuppressedException(second);
    awaitAllFollowTheLeader(cluster);
  }

  @Test
  void leasesEndAndTheLeaderMovesAtOnce(TestCluster cluster, Client client) {
    Faults faults = cluster.faults();
    assertThat(faults.moveLeader()).isEqualTo(cluster.awaitLeader());
    awaitAllFollowTheLeader(cluster);

    KeepAlive kept =
        client.leases().withTimeout(PATIENCE).grantAndKeepAlive(Duration.ofHours(1)).join();
    LeaseId lease = kept.id();
    Kv kv = patient(client);
    PutOptions leased = PutOptions.DEFAULT.withLease(lease);
    long token = kv.put("lock", "mine", leased).join().revision();
    faults.expire(token);
    assertThat(kv.get("lock").join().kvs()).isEmpty();
    assertThat(kept.ended()).succeedsWithin(PATIENCE);
    assertThatThrownBy(() -> faults.expire(token)).hasMessageContaining("no key has the fencing");

    kv.put("b", "later").join();
    faults.compact();
    faults.compact(); // There is nothing to do.
    assertThatThrownBy(() -> kv.get("lock", GetOptions.DEFAULT.withRevision(token)).join())
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(CompactedException.class);
  }

  @Test
  void anIsolatedMemberHasNoMajority(TestCluster cluster) {
    TestMember leader = cluster.awaitLeader();
    try (Fault cut = cluster.faults().isolate(leader)) {
      cluster.await("another leader", () -> cluster.leader().filter(l -> l != leader).isPresent());
      assertThat(answers(cluster.awaitLeader(), PATIENCE)).isTrue();
      assertThat(answers(leader, Duration.ofMillis(500))).isFalse();
    }
    assertThat(answers(leader, PATIENCE)).isTrue();
  }

  @Test
  void aHalfOpenLinkLosesOneDirection(TestCluster cluster) {
    TestMember leader = cluster.awaitLeader();
    TestMember follower = cluster.awaitFollower();
    try (Fault deaf = cluster.faults().oneWay(leader, follower).drop()) {
      // The leader's confirmation of the read does not arrive.
      assertThat(answers(follower, Duration.ofMillis(500))).isFalse();
    }
    assertThat(answers(follower, PATIENCE)).isTrue();
  }

  @Test
  void linksToClientsLoseRepliesAndAreSlow(TestCluster cluster) {
    TestMember member = cluster.awaitFollower();
    Faults faults = cluster.faults();
    try (Client client = Client.connect(member.endpoint())) {
      patient(client).get("a").join();
      CompletableFuture<?> put;
      try (Fault dropped = faults.replies(member).drop()) {
        put = patient(client).put("lost", "reply");
        Kv direct = patient(cluster.admin());
        cluster.await("the request to arrive", () -> direct.get("lost").join().count() == 1);
      }
      assertThat(put).failsWithin(PATIENCE);
      try (Fault cut = faults.clients(member).cut()) {
        assertThat(client.kv().withTimeout(Duration.ofMillis(200)).get("a")).failsWithin(PATIENCE);
      }
      patient(client).get("a").join();
      try (Fault late = faults.requests(member).delay(Duration.ofMillis(300));
          Fault lossy = faults.replies(member).lose(0.5)) {
        long start = System.nanoTime();
        patient(client).get("a").join();
        assertThat(Duration.ofNanos(System.nanoTime() - start))
            .isGreaterThan(Duration.ofMillis(290));
      }
    }
  }

  @Test
  void aConnectionThatHangsIsNeverServed(TestCluster cluster) {
    TestMember member = cluster.awaitFollower();
    ClientConfig waiting =
        ClientConfig.DEFAULT
            .withEndpoints(List.of(member.endpoint()))
            .withConnectTimeout(Duration.ofMinutes(10))
            .withCallTimeout(Duration.ofMillis(500));
    try (Client client = Client.connect(waiting)) {
      try (Fault hung = cluster.faults().clients(member).hang()) {
        assertThat(client.kv().get("a")).failsWithin(PATIENCE);
      }
      assertThat(answers(member, PATIENCE)).isTrue();
      assertThat(client.kv().get("a")).failsWithin(PATIENCE);
    }
  }

  @Test
  void allFaultsEndWithTheTest(TestCluster cluster) {
    assertThat(cluster.members()).extracting(TestMember::name).startsWith("m1", "m2", "m3");
    cluster.faults().clients(cluster.member(0)).cut();
    cluster.faults().slow(cluster.member(1));
    cluster.faults().isolate(cluster.member(0), cluster.member(1));
    cluster.restartAll();
    assertThat(List.copyOf(cluster.members())).allMatch(member -> answers(member, PATIENCE));
  }
}
