package io.cornerstone.recipes.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.faults.Holder.Kind;
import io.cornerstone.testkit.cluster.Faults;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

@WithCluster
class ExpiryIT extends ExpiryContract {
  private static final int ROUNDS = Boolean.getBoolean("cornerstone.long") ? 300 : 30;

  /** A session that loses its lease revokes it, often before the fault does. */
  @Test
  void theClientMayRevokeTheLeaseFirst() {
    for (int round = 0; round < ROUNDS; round++) {
      try (TestCluster cluster = TestCluster.start(1);
          Holder holder = Holder.of(cluster)) {
        CoordinatedHold hold = holder.wants(Kind.LEADERSHIP, "a").awaitHold();
        LeaseId lease = holder.coordinator.sessions().current().orElseThrow().leaseId();
        switch (round % 3) {
          case 0 -> cluster.faults().expire(lease);
          case 1 -> cluster.faults().expire(hold.fencingToken());
          default -> cluster.faults().expire("a");
        }
        assertThat(holder.client().leases().timeToLive(lease).join().remaining()).isEmpty();
      }
    }
  }

  @Test
  void aLeaseThatNeverExistedFailsTheTest(Faults faults) {
    assertThatThrownBy(() -> faults.expire(new LeaseId(17)))
        .hasMessageContaining("requested lease not found");
  }

  @Test
  @WithCluster(members = 3)
  void theLeaderOfTheClusterMayHaveJustDied(TestCluster cluster) {
    try (Holder first = Holder.of(cluster);
        Holder second = Holder.of(cluster)) {
      first.wants(Kind.LOCK, "a").awaitHold();
      cluster.awaitAllApplied();
      cluster.awaitLeader().kill();

      cluster.faults().expire("a");

      assertThat(second.wants(Kind.LOCK, "a").awaitHold().isHeld()).isTrue();
    }
  }

  @Test
  void aNameUnderTwoPrefixesNeedsItsPrefix(TestCluster cluster) {
    try (Holder shop = Holder.of(cluster, "shop/", Holder.LONG_TTL);
        Holder bank = Holder.of(cluster, "bank/", Holder.LONG_TTL)) {
      shop.wants(Kind.LOCK, "a").awaitHold();
      bank.wants(Kind.LOCK, "a").awaitHold();

      assertThatIllegalStateException()
          .isThrownBy(() -> cluster.faults().expire("a"))
          .withMessageContaining("[bank/a, shop/a]");
      cluster.faults().expire("bank/a");

      assertThat(bank.awaitHold().isHeld()).isFalse();
      assertThat(shop.awaitHold().isHeld()).isTrue();
    }
  }

  @Test
  void aLockMayBeNamedLikeAPartOfAReadWriteLock(TestCluster cluster) {
    try (Holder part = Holder.of(cluster);
        Holder whole = Holder.of(cluster);
        Holder prefixed = Holder.of(cluster, "shop/", Holder.LONG_TTL)) {
      CoordinatedHold ofPart = part.wants(Kind.LOCK, "db/write").awaitHold();
      CoordinatedHold ofWhole = whole.wants(Kind.LOCK, "db").awaitHold();
      CoordinatedHold ofPrefixed = prefixed.wants(Kind.LOCK, "write").awaitHold();

      cluster.faults().expire("db");
      assertThat(ofWhole.isHeld()).isFalse();
      assertThat(ofPart.isHeld()).isTrue();

      cluster.faults().expire("db/write");
      cluster.faults().expire("write");
      assertThat(ofPart.isHeld()).isFalse();
      assertThat(ofPrefixed.isHeld()).isFalse();
    }
  }

  @Test
  void theLockOfAnotherProgramExpiresOnlyWithNotice(TestCluster cluster, Client client) {
    LeaseId lease = client.leases().grant(Duration.ofMinutes(10)).join().id();
    client.lockService().lock("foreign", lease).join();

    assertThatIllegalStateException()
        .isThrownBy(() -> cluster.faults().expireUnnoticed("foreign"))
        .withMessageContaining("must be a Cornerstone client in this JVM");
    cluster.faults().expire("foreign");

    assertThat(client.leases().timeToLive(lease).join().remaining()).isEmpty();
  }

  @Test
  void workThatDoesNotStopLosesItsLockAfterTheMargin(TestCluster cluster) throws Exception {
    CompletableFuture<Void> end = new CompletableFuture<>();
    try (Holder first = Holder.of(cluster);
        Holder second = Holder.of(cluster)) {
      first.coordinator.lead("deaf", hold -> end.join()).awaitLeadership(TestCluster.PATIENCE);
      second.wants(Holder.Kind.LEADERSHIP, "deaf");
      cluster.awaitCandidates("deaf", 2);

      cluster.faults().expire("deaf");

      assertThat(second.awaitHold().isHeld()).isTrue();
      end.complete(null);
    }
  }
}
