package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.ServerLog;
import org.junit.jupiter.api.Test;

/** The log of members in this JVM. */
class JvmMemberIT {
  private static final ServerLog LOG = ServerLog.of(JvmMemberIT.class);

  @Test
  void theMembersShareTheDefaultMemoryBudget() {
    try (TestCluster cluster = TestCluster.start(2, config -> config)) {
      assertThat(String.join("\n", cluster.member(0).lastOutput(1000)))
          .contains("memory-budget-bytes=" + MemoryBudget.ofHeap().totalBytes() / 2);
    }
  }

  @Test
  void eachClusterReportsTheLinesOfItsOwnMembers() {
    try (TestCluster one = TestCluster.start(1, config -> config);
        TestCluster other = TestCluster.start(1, config -> config)) {
      JvmMember member = (JvmMember) one.member(0);
      String id = Long.toHexString(member.server().memberId());
      assertThat(one.describe()).contains("last output of m1:", " INFO ", id);

      member.run().loops().onEachThread(() -> () -> LOG.info("on an event loop"));
      one.await("the line", () -> one.describe().contains("on an event loop"));
      member.kill();
      member.restart();
      LOG.info("on the thread of the test");

      assertThat(String.join("\n", member.lastOutput(50)))
          .contains("on an event loop")
          .doesNotContain("of the test");
      assertThat(other.describe())
          .contains("last output of m1:")
          .doesNotContain(id, "on an event loop", "of the test");
    }
  }
}
