package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.junit.MachineBackends;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clusters with TLS on all backends that support it. */
class TlsClusterIT {
  private static final TestClusterConfig ENCRYPTED =
      TestClusterConfig.DEFAULT
          .withTls()
          .withClient(client -> client.withCallTimeout(Duration.ofSeconds(30)));

  static List<String> backends() {
    return MachineBackends.all();
  }

  @ParameterizedTest
  @MethodSource("backends")
  void membersAndClientsConnectByTls(String backend) throws IOException {
    assumeFalse(backend.startsWith("container"), "containers do not support TLS");
    // Each process of the program is a JVM, which is slow to start.
    int members = backend.startsWith("process") && !Boolean.getBoolean("cornerstone.long") ? 1 : 3;
    TestClusterConfig plain = ENCRYPTED.withMembers(members).withBackend(Backend.parse(backend));
    TestClusterConfig config = backend.equals("jvm") ? plain : plain.withFlags("--log-level=debug");
    List<String> key = Files.readAllLines(TestCertificates.member().key().orElseThrow());
    try (TestCluster cluster = TestCluster.start(config);
        Client client = cluster.newClient()) {
      assertThat(cluster.endpoints()).hasSize(members).allMatch(url -> url.startsWith("https://"));
      client.kv().put("k", "v").join();
      cluster.awaitAllApplied(); // The member list of etcd 3.4 is not linearizable.
      assertThat(client.cluster().memberList().join().members())
          .hasSize(members)
          .allMatch(member -> member.peerUrls().get(0).startsWith("https://"))
          .allMatch(member -> member.clientUrls().get(0).startsWith("https://"));
      for (TestMember member : cluster.members()) {
        assertThat(String.join("\n", member.lastOutput(Integer.MAX_VALUE)))
            .doesNotContain(key.get(1));
      }
    }
  }

  @Test
  @WithCluster(tls = true)
  void aSharedClusterMayHaveTlsToo(TestNamespace keys, Client client) {
    client.kv().put("k", "v").join();

    assertThat(keys.endpoints()).allMatch(url -> url.startsWith("https://"));
    assertThat(client.kv().get("k").join().count()).isEqualTo(1);
  }
}
