package io.cornerstone.it.client;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.LiveClientContract;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.List;

/** Runs the tests of keys, watches and leases on a client without a socket. */
@WithCluster(isolation = Isolation.CLUSTER, backend = "jvm")
class LocalClientConformanceIT extends LiveClientContract {
  private final TestCluster cluster;

  LocalClientConformanceIT(TestCluster cluster) {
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
