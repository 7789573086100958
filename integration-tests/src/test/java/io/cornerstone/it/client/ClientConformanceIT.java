package io.cornerstone.it.client;

import io.cornerstone.client.LiveClientContract;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.List;

/** Runs the client tests that also pass against a real etcd against three Cornerstone members. */
@WithCluster(members = 3, isolation = Isolation.CLUSTER)
class ClientConformanceIT extends LiveClientContract {
  private final TestCluster cluster;

  ClientConformanceIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  protected List<String> endpoints() {
    return cluster.endpoints();
  }
}
