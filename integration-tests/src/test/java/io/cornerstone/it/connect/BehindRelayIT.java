package io.cornerstone.it.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.fault.Direction;
import io.cornerstone.testkit.fault.FaultProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client behind a tunnel, a balancer or a NAT. */
@EnabledOnOs(OS.LINUX) // Other systems have only one address on loopback.
class BehindRelayIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static ClientConfig tlsTo(RoundRobinRelay relay, String serverName) {
    return ClientConfig.fromProperties(
        Map.of(
            "endpoints",
            "127.0.0.2:" + relay.port(),
            "trusted-ca-file",
            TestCertificates.trustedCa().toString(),
            "server-name",
            serverName,
            "call-timeout",
            "30s"));
  }

  @Test
  void theServerNameReplacesTheHostOfTheEndpoint() throws IOException {
    try (TestCluster cluster = TestCluster.start(TestClusterConfig.DEFAULT.withTls());
        RoundRobinRelay tunnel = new RoundRobinRelay(2, 0, cluster.endpoints())) {
      for (String right : List.of("localhost", "127.0.0.1")) {
        try (Client client = Client.connect(tlsTo(tunnel, right))) {
          assertThat(client.kv().get("key")).succeedsWithin(PATIENCE);
        }
      }
      for (String wrong : List.of("", "other.test")) {
        try (Client client = Client.connect(tlsTo(tunnel, wrong))) {
          var _ = client.kv().get("key");
          Eventually.holds(() ->
              client
                  .diagnose()
                  .join()
                  .endpoints()
                  .get(0)
                  .lastFailure()
                  .orElse("")
                  .contains("set server-name"));
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd:2379", "https://etcd", "a b", "*.example.com", "anna:secret@etcd"})
  void refusesAServerNameThatIsNoHost(String name) {
    assertThatThrownBy(() -> ClientConfig.fromProperties(Map.of("server-name", name)))
        .hasMessageContainingAll("server-name", "without a scheme or a port")
        .hasMessageNotContaining(name);
  }

  @Test
  @Tag("long")
  void aRedialUsesTlsAndLetsARunningWriteFinish() throws IOException {
    try (TestCluster cluster = TestCluster.start(TestClusterConfig.DEFAULT.withTls());
        FaultProxy slow = FaultProxy.before(cluster.endpoints().get(0));
        RoundRobinRelay balancer =
            new RoundRobinRelay(2, 0, List.of(slow.endpoint(), cluster.endpoints().get(0)));
        Client client =
            Client.connect(
                tlsTo(balancer, "localhost")
                    .withConnectTimeout(PATIENCE)
                    .withPing(PATIENCE, PATIENCE))) {
      client.kv().get("key").join();
      slow.stall(Direction.TO_SERVER);
      CompletableFuture<?> running = client.kv().put("key", "old connection");
      assertThat(client.kv().withTimeout(Duration.ofSeconds(4)).get("key")).failsWithin(PATIENCE);
      client.kv().put("key", "new connection").join();
      assertThat(running).isNotDone();
      slow.heal();
      assertThat(running).succeedsWithin(PATIENCE);
      Eventually.holds(() -> balancer.open() == 1);
      assertThat(balancer.accepted()).isEqualTo(2);
    }
  }

  /** The value takes 16 s, and the answers to all probes wait behind it. */
  @Test
  @Tag("long")
  @Timeout(value = 2, unit = TimeUnit.MINUTES)
  void aLargeEventOrAnswerOnASlowLinkCostsNoStream() throws IOException {
    Duration minute = Duration.ofMinutes(1);
    try (TestCluster cluster = TestCluster.start(TestClusterConfig.DEFAULT);
        Client direct = cluster.newClient();
        RoundRobinRelay link = new RoundRobinRelay(1, 0, cluster.endpoints());
        Client watching = Client.connect("127.0.0.1:" + link.port());
        Client reading = Client.connect("127.0.0.1:" + link.port())) {
      CompletableFuture<Object> seen = new CompletableFuture<>();
      watching.watch().key("large").listen(event -> seen.complete(event)).created().join();
      reading.watch().key("quiet").listen(event -> {}).created().join();
      long ofWatching = streamsOpened(watching);
      long ofReading = streamsOpened(reading);
      link.throttle(25_000);
      direct.kv().put("large", "x".repeat(400_000)).join();
      reading.kv().withTimeout(minute).get("large").join();
      assertThat(seen).succeedsWithin(PATIENCE);
      assertThat(streamsOpened(watching)).as("beside an event").isEqualTo(ofWatching);
      assertThat(streamsOpened(reading)).as("beside an answer").isEqualTo(ofReading);
    }
  }

  private static long streamsOpened(Client client) {
    return client.diagnose().join().watches().opened();
  }

  @Test
  @Tag("long")
  @Timeout(value = 2, unit = TimeUnit.MINUTES)
  void anIdleClientConnectsAgainAndAWatcherKeepsItsConnection() throws Exception {
    assumeTrue(RealEtcd.isAvailable(), "etcd and etcdctl are not installed");
    try (TestCluster cluster =
            TestCluster.start(TestClusterConfig.DEFAULT.withBackend(Backend.parse("etcd")));
        RoundRobinRelay nat = new RoundRobinRelay(1, 0, cluster.endpoints());
        Client idle = Client.connect("127.0.0.1:" + nat.port());
        Client watching = Client.connect("127.0.0.1:" + nat.port())) {
      CompletableFuture<Object> seen = new CompletableFuture<>();
      watching.watch().key("key").listen(event -> seen.complete(event)).created().join();
      idle.kv().get("key").join();
      Thread.sleep(RoundRobinRelay.IDLE_MAX.plusSeconds(2).toMillis());
      assertThat(idle.kv().put("key", "value")).succeedsWithin(PATIENCE);
      assertThat(seen).succeedsWithin(PATIENCE);
      assertThat(watching.diagnose().join().watches().opened()).isOne();
    }
  }
}
