package io.cornerstone.examples;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.Coordinator;

/** Registers an instance of a service, and follows all instances. */
final class DiscoveryApp {
  /** Runs on the given endpoints until the process is terminated. */
  void main(String[] endpoints) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.connect(endpoints).closeOnShutdown()) {
      CoordinatedService<String> orders = coordinator.service("services/orders", Codec.UTF8);
      orders.follow(instances -> IO.println("instances: " + instances));
      orders.register("orders-1:8080");
      coordinator.awaitClose();
    }
  }
}
