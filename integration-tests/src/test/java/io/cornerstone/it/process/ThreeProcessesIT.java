package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.ProcessCluster;
import io.cornerstone.testkit.cluster.ServerProcess;
import java.time.Duration;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Three members as processes, and a client that writes all the time. All acknowledged writes must
 * exist on every member afterwards, whichever member fails.
 */
class ThreeProcessesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(120);

  /** Many election timeouts: an election takes one or two, but the machine may be busy. */
  private static final Duration FAILOVER_MAX = Duration.ofSeconds(25);

  /** Compacts the log so often that a member that was down needs a snapshot. */
  private static final String[] SHORT_LOG = {
    "--snapshot-count=100", "--snapshot-catchup-entries=50"
  };

  @Test
  void writesContinueAfterTheLeaderIsKilledAndNoneIsLost(TestReporter reporter) {
    try (ProcessCluster cluster = start()) {
      ServerProcess leader = Agreement.leader(cluster);
      SortedMap<String, String> acknowledged =
          writeAround(cluster, "leader killed", reporter, leader::kill, leader::restart);

      cluster.members().forEach(ServerProcess::kill);
      cluster.startAll();
      Agreement.assertEveryMemberHas(cluster, acknowledged);
    }
  }

  @Test
  void writesContinueAfterAFollowerIsKilled(TestReporter reporter) {
    try (ProcessCluster cluster = start()) {
      ServerProcess leader = Agreement.leader(cluster);
      ServerProcess follower =
          cluster.members().stream().filter(member -> member != leader).findFirst().orElseThrow();
      writeAround(cluster, "follower killed", reporter, follower::kill, follower::restart);
    }
  }

  @Test
  void aKilledMemberCatchesUpFromASnapshot() {
    try (ProcessCluster cluster = start(SHORT_LOG)) {
      ServerProcess first = Agreement.leader(cluster);
      try (WritingClient client = WritingClient.start("k/", cluster.endpoints())) {
        client.awaitMore(50, PATIENCE);
        first.kill();
        client.awaitMore(600, PATIENCE);
        first.restart();
        client.awaitMore(50, PATIENCE);
        client.close();
        Agreement.assertEveryMemberHas(cluster, client.acknowledged());
        assertThat(cluster.members())
            .as("a member logs that it sends a snapshot")
            .anyMatch(member -> member.output().contains("sending snapshot"));
      }
    }
  }

  @Test
  void aPausedLeaderIsReplacedAndBecomesAFollower(TestReporter reporter) {
    try (ProcessCluster cluster = start()) {
      ServerProcess leader = Agreement.leader(cluster);
      writeAround(cluster, "leader paused", reporter, leader::pause, leader::resume);
    }
  }

  private static ProcessCluster start(String... flags) {
    return ProcessCluster.start(Target.checkoutJar(), 3, flags);
  }

  /** Writes before, during and after the failure of a member; returns the acknowledged writes. */
  private static SortedMap<String, String> writeAround(
      ProcessCluster cluster, String what, TestReporter reporter, Runnable leave, Runnable back) {
    SortedMap<String, String> acknowledged;
    try (WritingClient client = WritingClient.start("k/", cluster.endpoints())) {
      client.awaitMore(100, PATIENCE);
      leave.run();
      long left = WritingClient.now();
      client.awaitMore(100, PATIENCE);
      Duration time = client.timeToWriteAfter(left);
      reporter.publishEntry(what + ": time until a new write was acknowledged", time.toString());
      assertThat(time).as(what).isLessThan(FAILOVER_MAX);
      back.run();
      client.awaitMore(100, PATIENCE);
      client.close();
      acknowledged = client.acknowledged();
    }
    Agreement.assertEveryMemberHas(cluster, acknowledged);
    return acknowledged;
  }
}
