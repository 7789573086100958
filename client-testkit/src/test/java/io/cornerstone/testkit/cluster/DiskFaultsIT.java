package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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

  @Test
  void aWriteWaitsForAHungDisk() {
    try (TestCluster cluster = TestCluster.start(1);
        Client client = cluster.newClient()) {
      CompletableFuture<?> put;
      try (Fault hung = cluster.faults().hungDisk(cluster.member(0))) {
        put = client.kv().withTimeout(PATIENCE).put("a", "late");
        awaitHangingThread(cluster);
        assertThat(put).isNotDone();
      }
      assertThat(put).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void aMemberWithAHungDiskCanBeEnded(TestCluster cluster, Client client) {
    for (Consumer<TestMember> end :
        List.<Consumer<TestMember>>of(
            TestMember::kill, TestMember::stop, m -> cluster.faults().kill(m).close())) {
      TestMember follower = cluster.awaitFollower();
      try (Fault hung = cluster.faults().hungDisk(follower)) {
        var _ = client.kv().put("a", "b");
        awaitHangingThread(cluster);
        end.accept(follower);
        assertThat(follower.isRunning()).isFalse();
        assertThatIllegalStateException()
            .isThrownBy(follower::restart)
            .withMessageContaining("its disk hangs");
      }
      assertThat(follower.isRunning()).isTrue();
      cluster.awaitReady();
      cluster.awaitAllApplied();
    }
  }

  @Test
  void aClusterWithAHungDiskCanBeClosed() {
    TestCluster cluster = TestCluster.start(1);
    try (cluster;
        Client client = cluster.newClient()) {
      var _ = cluster.faults().hungDisk(cluster.member(0));
      var _ = client.kv().put("a", "b");
      awaitHangingThread(cluster);
    }
    assertThat(cluster.member(0).isRunning()).isFalse();
  }

  private static void awaitHangingThread(TestCluster cluster) {
    cluster.await(
        "a thread that waits for the disk",
        () ->
            Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getMethodName().equals("awaitDisk")));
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
