package io.cornerstone.recipes.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A client that outlives its cluster, whose port a later server gets. */
class ForgottenClientIT {
  private static final String WARNING = "is still open, although its test cluster is closed";
  private static final String PAGE = "docs/guide/quarkus.md";

  @Test
  void itIsNamedAndCannotReachALaterServer() {
    TestCluster cluster = TestCluster.start(1);
    String endpoint = cluster.endpoints().get(0);
    try (cluster;
        CapturedLog log = new CapturedLog();
        FaultProxy proxy = FaultProxy.before(endpoint);
        Client direct = cluster.newClient();
        Client byName = connect(endpoint.replace("127.0.0.1", "localhost"));
        Client byProxy = connect(proxy.endpoint())) {
      cluster.close();
      assertThat(log.lines(WARNING))
          .hasSize(3)
          .allMatch(line -> line.contains("ForgottenClientIT") && line.contains(PAGE));

      try (EmbeddedServer later = serverAt(endpoint);
          Client fresh = connect(endpoint)) {
        fresh.kv().put("a", "fresh").join();
        cluster.close(); // A second call does not concern the clients of the later server.
        var puts =
            Stream.of(direct, byName, byProxy)
                .map(forgotten -> forgotten.kv().withTimeout(Duration.ofSeconds(3)).put("b", ""))
                .toList();
        for (var put : puts) {
          assertThatThrownBy(put::join)
              .hasMessageContaining("the test cluster of this client is closed")
              .hasMessageContaining(PAGE);
        }
        assertThat(fresh.kv().get("b").join().kvs()).isEmpty();
      }
    }
  }

  @Test
  void clientsOfOtherClustersAndClosedClientsAreLeftAlone() {
    try (CapturedLog log = new CapturedLog();
        TestCluster other = TestCluster.start(1);
        Client ofOther = other.newClient()) {
      try (TestCluster cluster = TestCluster.start(1);
          Client client = cluster.newClient()) {
        client.kv().put("a", "b").join();
        cluster.faults().compact(); // The cluster's own client is open too.
      }
      ofOther.kv().put("a", "b").join();
      assertThat(log.lines(WARNING)).isEmpty();
    }
  }

  private static Client connect(String endpoint) {
    return Client.connect(ClientConfig.DEFAULT.withEndpoints(List.of(endpoint)));
  }

  private static EmbeddedServer serverAt(String endpoint) {
    ServerConfig config = ServerConfig.DEFAULT;
    return EmbeddedServer.start(
        config.withListeners(config.listeners().withClientUrls(List.of(URI.create(endpoint)))));
  }
}
