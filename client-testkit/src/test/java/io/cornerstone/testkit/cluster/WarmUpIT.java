package io.cornerstone.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.junit.MachineBackends;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The first call of a test must not spend its timeout on loading the classes of gRPC. */
class WarmUpIT {
  @Test
  void aClusterOfProcessesHasAnsweredThisJvmWhenItsStartReturns() throws Exception {
    MachineBackends.assumeUsable("etcd");
    TestClusterConfig config = TestClusterConfig.DEFAULT.withBackend(Backend.parse("etcd"));

    try (TestCluster cluster = TestCluster.start(config);
        InputStream metrics =
            URI.create(cluster.member(0).ownEndpoint() + "/metrics").toURL().openStream()) {
      assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8).lines())
          .filteredOn(line -> line.startsWith("grpc_server_started_total{grpc_method=\"Status\""))
          .singleElement()
          .asString()
          .endsWith(" 1");
    }
  }
}
