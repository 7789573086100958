package io.cornerstone.it.client;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.LiveClientContract;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

  /** Waits for real TTLs, which {@link ClientConformanceIT} does in each build. */
  @Test
  @Tag("long")
  @Override
  protected void keepsALeaseAliveBeyondItsTtl() {
    super.keepsALeaseAliveBeyondItsTtl();
  }
}
