package com.example;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;

/** One instance of the shop. */
class Main {
  /** The argument lists the addresses of all instances. */
  void main(String[] addresses) throws InterruptedException {
    try (ClusterInstance instance =
            ClusterInstance.start(JoinConfig.of(addresses)).closeOnShutdown();
        Client client = instance.newClient()) {
      instance.ready().join();
      try (Coordinator coordinator = Coordinator.of(client).closeOnShutdown()) {
        IO.println("the shop is open in process " + ProcessHandle.current().pid());
        Shop.open(coordinator, order -> IO.println("printed " + order));
        coordinator.lead(
            "leaders/manager",
            hold -> {
              IO.println("this instance is the manager");
              Thread.sleep(Long.MAX_VALUE); // It leads until the task ends.
            });
        coordinator.awaitClose();
      }
    }
  }
}
