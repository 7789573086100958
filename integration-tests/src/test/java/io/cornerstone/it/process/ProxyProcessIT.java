package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.testkit.cluster.Polling;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestPorts;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** {@code grpc-proxy start} as a process. */
class ProxyProcessIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final String address = "127.0.0.1:" + TestPorts.some(1).get(0);

  @Test
  void aClientLosesNoEventWhenItsProxyIsKilled() {
    List<String> seen = new CopyOnWriteArrayList<>();
    try (TestCluster cluster = TestCluster.start(1);
        Client direct = cluster.newClient();
        Client client =
            Client.connect(
                ClientConfig.DEFAULT.withEndpoints(List.of(address)).withCallTimeout(PATIENCE))) {
      LeaseId lease;
      try (RunningCommand killed = start(cluster)) {
        killed.awaitText("started gRPC proxy", PATIENCE);
        client.watch().prefix("k").listen(event -> seen.add(event.key().utf8())).created().join();
        lease = client.leases().grant(Duration.ofHours(1)).join().id();
        assertThat(client.leases().keepAliveOnce(lease).join().exists()).isTrue();
        client.kv().put("k1", "").join();
      }
      direct.kv().put("app/k2", "").join();

      try (RunningCommand next = start(cluster)) {
        next.awaitText("started gRPC proxy", PATIENCE);
        client.kv().put("k3", "").join();
        Polling.await(PATIENCE, "the last event", () -> seen.contains("k3"));

        assertThat(seen).containsExactly("k1", "k2", "k3");
        assertThat(client.leases().keepAliveOnce(lease).join().exists()).isTrue();
        RealEtcd.find()
            .ifPresent(etcd ->
                assertThat(new Etcdctl(etcd, URI.create("http://" + address)).out("member", "list"))
                    .contains(address));
        assertThat(next.stop(PATIENCE).exitCode()).isZero();
      }
    }
  }

  private RunningCommand start(TestCluster cluster) {
    return RunningCommand.start(
        Target.checkoutJar()
            .with(
                List.of(
                    "grpc-proxy",
                    "--endpoints",
                    cluster.endpoints().get(0),
                    "start",
                    "--listen-addr",
                    address,
                    "--namespace=app/")),
        Map.of(),
        "");
  }
}
