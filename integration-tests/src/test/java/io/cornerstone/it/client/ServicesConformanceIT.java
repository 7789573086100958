package io.cornerstone.it.client;

import io.cornerstone.client.LiveServicesContract;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.List;

/**
 * Runs the tests of scans, locks and elections that also pass against a real etcd against three
 * Cornerstone members.
 */
@WithCluster(members = 3, isolation = Isolation.CLUSTER)
class ServicesConformanceIT extends LiveServicesContract {
  private final TestCluster cluster;

  ServicesConformanceIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  protected List<String> endpoints() {
    return cluster.endpoints();
  }
}
