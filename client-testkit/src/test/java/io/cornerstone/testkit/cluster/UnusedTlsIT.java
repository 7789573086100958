package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.TlsFiles;
import org.junit.jupiter.api.Test;

/** A test may give the kit's clients the TLS settings of production. */
class UnusedTlsIT {
  @Test
  void theClientsOfTheKitAndOfTheUserConnect() {
    TlsFiles tls = TlsFiles.DEFAULT.withSharedSecret("0123456789abcdef");
    TestClusterConfig config =
        TestClusterConfig.DEFAULT
            .withBackend(new Backend.InJvm())
            .withClient(client -> client.withTls(tls));
    try (TestCluster cluster = TestCluster.start(config);
        Client client = cluster.newClient();
        Client own = Client.connect(client.config())) {
      client.kv().put("key", "value").join();
      assertThat(own.kv().withTimeout(TestCluster.PATIENCE).get("key").join().count()).isOne();
    }
  }
}
