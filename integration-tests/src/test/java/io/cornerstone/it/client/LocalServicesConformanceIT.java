package io.cornerstone.it.client;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.LiveServicesContract;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.List;

/** Runs the tests of scans, locks and elections on a client without a socket. */
@WithCluster(isolation = Isolation.CLUSTER, backend = "jvm")
class LocalServicesConformanceIT extends LiveServicesContract {
  private final TestCluster cluster;

  LocalServicesConformanceIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  protected List<String> endpoints() {
    return cluster.endpoints();
  }

  @Override
  protected Client newClient(ClientConfig config) {
    return cluster.member(0).server().newClient(config);
  }
}
