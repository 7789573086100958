package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.gateway.Gateway;
import io.cornerstone.cli.gateway.GatewayConfig;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows a client that knows only the address of a gateway, and outlives its member. */
@WithCluster(members = 3)
class GatewayInATest {
  @Test
  void oneAddressLeadsToAnyLiveMember(TestCluster cluster) throws IOException {
    GatewayConfig config =
        GatewayConfig.DEFAULT
            .withListenAddress("127.0.0.1:0")
            .withEndpoints(cluster.endpoints())
            .withDialTimeout(Duration.ofMinutes(1));
    ClientConfig patient = ClientConfig.DEFAULT.withCallTimeout(Duration.ofMinutes(1));
    try (Gateway gateway = Gateway.start(config);
        Client client = Client.connect(patient.withEndpoints(List.of(gateway.endpoint())))) {
      long first = client.kv().get("greeting").join().header().memberId();

      cluster.member(0).stop(); // The first connection went to the first endpoint.

      assertThat(client.kv().get("greeting").join().header().memberId()).isNotEqualTo(first);
    }
  }
}
