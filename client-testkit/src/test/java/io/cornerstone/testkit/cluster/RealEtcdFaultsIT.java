package io.cornerstone.testkit.cluster;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.junit.WithCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * The faults that depend most on the backend, on a real etcd. All others run there with {@code
 * -Dtest=FaultsIT -Dcornerstone.backend=etcd}.
 */
@EnabledIf("io.cornerstone.testkit.cluster.RealEtcd#isAvailable")
@WithCluster(members = 3, backend = "etcd", needs = Capability.LINKS)
class RealEtcdFaultsIT {
  private final FaultsContract contract = new FaultsContract() {};

  @Test
  void aMemberThatLostItsDataIsReplaced(TestCluster cluster, Client client) {
    contract.aMemberThatLostItsDataIsReplaced(cluster, client);
  }

  @Test
  void anIsolatedMemberHasNoMajority(TestCluster cluster) {
    contract.anIsolatedMemberHasNoMajority(cluster);
  }
}
