package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The application of the manifests in {@code deploy/kubernetes}: one of its replicas leads. */
final class DeployedApp {
  void main() throws InterruptedException {
    JoinConfig join =
        JoinConfig.of(variable("PEERS"))
            .withClusterName(variable("CLUSTER_NAME"))
            .withSecret(variable("JOIN_SECRET"))
            .withAcceptedSecret(System.getenv().getOrDefault("ACCEPTED_SECRET", ""))
            .withHost(variable("NODE"))
            .withZone(variable("ZONE"));
    ServerConfig server =
        ServerConfig.DEFAULT
            .withStorage(StorageConfig.DEFAULT.withDataDir(Path.of(variable("DATA_DIR"))))
            .withListeners(
                ListenerConfig.DEFAULT.withMetricsUrls(List.of(URI.create(variable("PROBE_URL")))));
    try (ClusterInstance instance = ClusterInstance.start(join, server).closeOnShutdown();
        Client client = instance.newClient();
        Coordinator coordinator = Coordinator.of(client).closeOnShutdown()) {
      instance.ready().join();
      coordinator.lead(
          "leaders/scheduler",
          hold -> {
            IO.println("leading with token " + hold.fencingToken());
            hold.lost().get();
          });
      coordinator.awaitClose();
    }
  }

  private static String variable(String name) {
    return Objects.requireNonNull(System.getenv(name), "the variable " + name + " is not set");
  }
}
