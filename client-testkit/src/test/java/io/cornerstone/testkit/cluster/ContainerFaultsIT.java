package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.ClusterExtension;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.MachineBackends;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The faults of members in containers, which also hold their data. */
class ContainerFaultsIT {
  @RegisterExtension
  static final ClusterExtension CLUSTER =
      ClusterExtension.of(
              TestClusterConfig.DEFAULT
                  .withMembers(3)
                  .withBackend(Backend.parse(MachineBackends.container())))
          .withIsolation(Isolation.CLUSTER)
          .withNeeds(Capability.PAUSE);

  @Test
  void aMemberThatLostItsDataIsReplaced(TestCluster cluster, Client client) {
    client.kv().withTimeout(TestCluster.PATIENCE).put("a", "survives").join();
    TestMember member = cluster.awaitFollower();

    cluster.faults().wipe(member).close();

    assertThat(cluster.members()).hasSize(3).contains(member);
    try (Client local = Client.connect(member.endpoint())) {
      assertThat(local.kv().withTimeout(TestCluster.PATIENCE).get("a").join().count()).isOne();
    }
  }

  @Test
  void theClusterGrowsAndShrinks(TestCluster cluster, Client client) {
    new FaultsContract() {}.theClusterGrowsAndShrinks(cluster, client);
  }

  @Test
  void aSuspendedLeaderIsReplaced(TestCluster cluster) {
    TestMember before = cluster.awaitLeader();
    try (Fault paused = cluster.faults().pause(before)) {
      assertThat(paused).isNotNull();
      assertThat(cluster.awaitLeader()).isNotEqualTo(before);
    }
    cluster.awaitAllApplied();
  }
}
