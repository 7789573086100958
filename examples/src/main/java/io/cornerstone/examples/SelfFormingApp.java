package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;

/** Three processes of this program are a cluster, and one of them leads. There is no server. */
final class SelfFormingApp {
  /** Start it three times, each with {@code 127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003}. */
  void main(String[] addresses) throws InterruptedException {
    try (ClusterInstance instance =
            ClusterInstance.start(JoinConfig.of(addresses)).closeOnShutdown();
        Client client = instance.newClient();
        Coordinator coordinator = Coordinator.of(client).closeOnShutdown()) {
      instance.ready().join();
      coordinator.lead(
          "leaders/scheduler",
          hold -> {
            IO.println("leading");
            hold.lost().get();
          });
      coordinator.awaitClose();
    }
  }
}
