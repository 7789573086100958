package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.host.Ports;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A test wants to restart the cluster under a client that stays open. */
class SamePortIT {
  @Test
  void theErrorAfterASecondClusterNamesBothWaysToRestart() {
    TestClusterConfig config = TestClusterConfig.DEFAULT.withClientPort(Ports.free());
    TestCluster first = TestCluster.start(config);
    try (first;
        Client client = first.newClient()) {
      client.kv().withTimeout(TestCluster.PATIENCE).put("a", "b").join();
      first.close();
      try (TestCluster second = TestCluster.start(config)) {
        assertThatThrownBy(client.kv().withTimeout(Duration.ofSeconds(2)).get("a")::join)
            .hasMessageContainingAll("restartAll()", "wipeAll()");
      }
    }
  }

  @Test
  void bothWaysKeepTheClientConnected() {
    assumeTrue(TestClusterConfig.DEFAULT.backend().capabilities().contains(Capability.DATA_DIR));
    try (TestCluster cluster = TestCluster.start(1);
        Client client = cluster.newClient()) {
      var kv = client.kv().withTimeout(TestCluster.PATIENCE);
      kv.put("a", "b").join();

      cluster.members().forEach(TestMember::stop);
      cluster.restartAll();
      assertThat(kv.get("a").join().kvs()).hasSize(1);

      cluster.faults().wipeAll();
      assertThat(kv.get("a").join().kvs()).isEmpty();
    }
  }
}
