package io.cornerstone.examples;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Partitions;
import java.util.function.IntFunction;

/** Handles orders on all instances, and those of one customer in order. */
final class OrdersApp {
  /** Runs on the given endpoints until the process is terminated. */
  void main(String[] endpoints) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.connect(endpoints).closeOnShutdown()) {
      IntFunction<CoordinatedQueue<String>> orders =
          partition -> coordinator.queue("orders/" + partition, Codec.UTF8);
      coordinator.partitions(
          "orders",
          16,
          (partition, hold) -> orders.apply(partition).handleInOrder(OrdersApp::ship));
      orders.apply(Partitions.partitionOf("customer 7", 16)).put("a book for customer 7");
      coordinator.awaitClose();
    }
  }

  private static void ship(String order) {
    IO.println("shipped " + order);
  }
}
