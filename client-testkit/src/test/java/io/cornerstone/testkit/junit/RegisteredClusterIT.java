package io.cornerstone.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RegisteredClusterIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(31);
  private static final TestClusterConfig CONFIG =
      TestClusterConfig.DEFAULT
          .withBackend(new Backend.InJvm())
          .withClient(client -> client.withCallTimeout(TIMEOUT));

  private static final Set<TestCluster> OF_CLASS = new HashSet<>();
  private static final Set<TestCluster> OF_TESTS = new HashSet<>();

  @Nested
  class InAStaticField {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
        ClusterExtension.of(CONFIG).withIsolation(Isolation.CLUSTER).withNeeds(Capability.IN_JVM);

    @BeforeAll
    static void isProvidedToTheClass(TestCluster cluster) {
      OF_CLASS.add(cluster);
    }

    @RepeatedTest(2)
    void theClassHasOneCluster(TestCluster cluster, Client client) {
      OF_CLASS.add(cluster);
      assertThat(OF_CLASS).hasSize(1);
      assertThat(cluster.member(0).server().isLeader()).isTrue();
      assertThat(client.config().callTimeout()).isEqualTo(TIMEOUT);
      cluster.member(0).kill();
    }
  }

  @Nested
  class InAnInstanceField {
    @RegisterExtension
    final ClusterExtension cluster = ClusterExtension.of(CONFIG).withIsolation(Isolation.CLUSTER);

    @RepeatedTest(2)
    void eachTestHasItsOwn(TestCluster given, Client client) {
      assertThat(OF_TESTS.add(given)).isTrue();
      assertThat(client.cluster().memberList().join().members()).hasSize(1);
    }
  }

  @Nested
  class InAnInstanceFieldWithUnsupportedNeeds {
    @RegisterExtension
    final ClusterExtension cluster =
        ClusterExtension.of(CONFIG.withBackend(Backend.parse("endpoints:http://127.0.0.1:1")))
            .withNeeds(Capability.PAUSE);

    @Test
    void isSkipped() {
      throw new AssertionError("members of a running cluster cannot be suspended");
    }
  }
}
