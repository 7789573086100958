package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.Unstarted;
import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.time.Duration;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

/**
 * Three members as processes, and a client that writes all the time. All acknowledged writes must
 * exist on every member afterwards, whichever member fails.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class ThreeProcessesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(120);

  /** Many election timeouts: an election takes one or two, but the machine may be busy. */
  private static final Duration FAILOVER_MAX = Duration.ofSeconds(25);

  /** Compacts the log so often that a member that was down needs a snapshot. */
  private static final String[] SHORT_LOG = {
    "--snapshot-count=100", "--snapshot-catchup-entries=50"
  };

  private static final ProcessCluster CLUSTER =
      Unstarted.cluster(Target.checkoutJar(), 3, SHORT_LOG);

  @BeforeAll
  static void start() {
    CLUSTER.startAll();
  }

  @AfterAll
  static void stop() {
    CLUSTER.close();
  }

  @Test
  void writesContinueAfterTheLeaderIsKilledAndNoneIsLost(TestReporter reporter) {
    ServerProcess leader = Agreement.leader(CLUSTER);
    writeAround("leader killed", 100, reporter, leader::kill, leader::restart);
  }

  @Test
  @Order(1) // No other test has caused a snapshot yet.
  void writesContinueAfterAFollowerIsKilledAndItCatchesUpFromASnapshot(TestReporter reporter) {
    ServerProcess leader = Agreement.leader(CLUSTER);
    ServerProcess follower =
        CLUSTER.members().stream().filter(member -> member != leader).findFirst().orElseThrow();
    writeAround("follower killed", 600, reporter, follower::kill, follower::restart);
    assertThat(CLUSTER.members())
        .as("a member logs that it sends a snapshot")
        .anyMatch(member -> member.output().contains("sending snapshot"));
  }

  @Test
  void aPausedLeaderIsReplacedAndBecomesAFollower(TestReporter reporter) {
    ServerProcess leader = Agreement.leader(CLUSTER);
    writeAround("leader paused", 100, reporter, leader::pause, leader::resume);
  }

  /** Writes before, during and after the failure of a member. */
  private static void writeAround(
      String what, int writesMeanwhile, TestReporter reporter, Runnable leave, Runnable back) {
    SortedMap<String, String> acknowledged;
    try (WritingClient client = WritingClient.start("k/" + what, CLUSTER.endpoints())) {
      client.awaitMore(30, PATIENCE);
      leave.run();
      long left = WritingClient.now();
      client.awaitMore(writesMeanwhile, PATIENCE);
      Duration time = client.timeToWriteAfter(left);
      reporter.publishEntry(what + ": time until a new write was acknowledged", time.toString());
      assertThat(time).as(what).isLessThan(FAILOVER_MAX);
      back.run();
      client.awaitMore(30, PATIENCE);
      client.close();
      acknowledged = client.acknowledged();
    }
    Agreement.assertEveryMemberHas(CLUSTER, acknowledged);
  }
}
