package io.cornerstone.it.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.Credentials;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An observation of an election outlives lost streams, but must not hide a refusal. */
class RefusedObserverIT {
  @ParameterizedTest
  @ValueSource(strings = {"jvm", "etcd"})
  void endsWithTheMissingPermission(String backend) {
    assumeTrue(
        backend.equals("jvm") || RealEtcd.isAvailable(), "etcd and etcdctl are not installed");
    TestClusterConfig config =
        TestClusterConfig.DEFAULT.withBackend(Backend.parse(backend)).withAccessControl();
    try (TestCluster cluster = TestCluster.start(config);
        Client root = cluster.newClient();
        Client anna =
            Client.connect(root.config().withCredentials(new Credentials("anna", "secret")))) {
      root.auth().userAdd("anna", "secret").join();
      assertThat(anna.electionService().observe("chief", leader -> {}))
          .failsWithin(Duration.ofSeconds(30))
          .withThrowableThat()
          .withMessageContaining("permission denied");
    }
  }
}
