package com.example;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;

/** One instance of the shop. */
public final class Main {
  private Main() {}

  /** The argument lists the addresses of all instances. */
  public static void main(String[] addresses) throws InterruptedException {
    try (ClusterInstance instance =
            ClusterInstance.start(JoinConfig.of(addresses)).closeOnShutdown();
        Client client = instance.newClient()) {
      instance.ready().join();
      try (Coordinator coordinator = Coordinator.of(client).closeOnShutdown()) {
        System.out.println("the shop is open in process " + ProcessHandle.current().pid());
        Shop.open(coordinator, order -> System.out.println("printed " + order));
        coordinator.lead(
            "leaders/manager",
            hold -> {
              System.out.println("this instance is the manager");
              Thread.sleep(Long.MAX_VALUE); // It leads until the task ends.
            });
        coordinator.awaitClose();
      }
    }
  }
}
