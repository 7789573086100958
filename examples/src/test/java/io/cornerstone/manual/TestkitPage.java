package io.cornerstone.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.testkit.cluster.TestCertificates;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.cluster.WatchedEvents;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.ClusterExtension;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import io.cornerstone.testkit.nemesis.Nemesis;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The code of {@code docs/reference/testkit.md}. */
@SuppressWarnings("UnusedVariable")
abstract class TestkitPage extends Surroundings {
  @WithCluster
  class OrdersTest {
    @Test
    void isPaid(Client client) {
      client.kv().put("orders/17", "paid").join(); // No other test sees this key.
    }
  }

  @WithCluster(members = 3)
  class OutageTest {
    @Test
    void survivesTheLeader(TestCluster cluster, Client client) {
      cluster.awaitLeader().kill();
      cluster.awaitLeader(); // Before the election, a put can have an unknown outcome.
      client.kv().withTimeout(Duration.ofSeconds(20)).put("a", "b").join();
    }
  }

  void example3() throws Exception {
    TestMember former = cluster.awaitLeader();
    try (Fault cut = cluster.faults().isolate(former)) {
      cluster.await(
          "its successor", () -> cluster.awaitLeader() != former); // It leads for a moment.
    }
    cluster.faults().replies(member).drop(); // Until the end of the test; needs Capability.LINKS.
  }

  void example4() throws Exception {
    try (Fault storm = Nemesis.random().start(cluster)) {
      // Use the cluster. Then check what the clients have seen.
    }
  }

  void example5() throws Exception {
    cluster.time().advance(Duration.ofHours(1)); // All leases of an hour expire now.
  }

  void example6() throws Exception {
    TestCertificates.trustedCa(); // The path of the CA certificate, in PEM.
    TestCertificates.client("anna"); // The files of a client with this common name.
  }

  @Test
  @WithCluster(accessControl = true)
  void readersCannotWrite(TestCluster cluster) {
    try (Client reader = cluster.newClient("reader", Permission.read(KeyRange.prefix("orders/")))) {
      // Its reads succeed, and its writes fail.
    }
  }

  @RegisterExtension
  static final ClusterExtension CLUSTER =
      ClusterExtension.of(
              TestClusterConfig.DEFAULT
                  .withMembers(3)
                  .withClient(client -> client.withCallTimeout(Duration.ofSeconds(20))))
          .withIsolation(Isolation.CLUSTER);

  void example9() throws Exception {
    try (TestCluster cluster = TestCluster.start(3); // Or start(TestClusterConfig).
        Client client = cluster.newClient()) {
      // Use the client.
    }

    try (TestNamespace keys = TestNamespace.open()) { // On the shared cluster.
      Client client = keys.newClient();
      // Use the client.
    }
  }

  void example10() throws Exception {
    WatchedEvents orders = new WatchedEvents();
    client.watch().prefix("orders/").listen(orders).created().join();
    service.pay(17);
    orders.await(
        client
            .kv()
            .put("orders/last", "")
            .join()
            .revision()); // All earlier events have arrived, too.
    assertThat(orders.events()).hasSize(2);
  }
}
