package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The disks of members in this JVM. */
@WithCluster(members = 3, needs = Capability.DISK)
class DiskFaultsIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @Test
  void slowDisksDelayWrites(TestCluster cluster, Client client) {
    Duration sync = Duration.ofMillis(300);
    try (Fault one = cluster.faults().slowDisk(cluster.member(0), sync);
        Fault two = cluster.faults().slowDisk(cluster.member(1), sync);
        Fault three = cluster.faults().slowDisk(cluster.member(2), sync)) {
      long start = System.nanoTime();
      client.kv().withTimeout(PATIENCE).put("a", "slow").join();
      assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(sync.toNanos());
    }
  }

  /** The member has noticed the fault, but may still run when the fault ends. */
  @Test
  void aMemberWithABrokenDiskIsRestarted(TestCluster cluster, Client client) {
    TestMember leader = cluster.awaitLeader();
    try (Fault broken = cluster.faults().brokenDisk(leader)) {
      assertThat(client.kv().put("a", "lost").handle((put, e) -> true)).succeedsWithin(PATIENCE);
    }
    cluster.awaitReady();
    cluster.awaitAllApplied();
    assertThat(cluster.members()).allMatch(TestMember::isRunning);
  }

  @Test
  void aMemberWithAFullDiskStopsAndIsRestarted(TestCluster cluster, Client client) {
    TestMember follower = cluster.awaitFollower();
    String value = "v".repeat(100_000);
    try (Fault full = cluster.faults().fullDisk(follower)) {
      cluster.await(
          "the member to stop",
          () -> {
            // Some writes have an unknown outcome if the leader changes.
            CompletableFuture.allOf(
                    IntStream.range(0, 20)
                        .mapToObj(i -> client.kv().put("big", value).handle((put, e) -> e == null))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
            return !follower.isRunning();
          });
      assertThat(cluster.describe())
          .contains(follower.name() + " at " + follower.endpoint() + ": has stopped by itself: ")
          .contains("No space left on device");
      assertThat(String.join("\n", follower.lastOutput(50)))
          .containsPattern("ERROR member stops: .*No space left on device");
    }
    cluster.awaitReady();
    cluster.awaitAllApplied();
    assertThat(cluster.members()).allMatch(TestMember::isRunning);
  }
}
