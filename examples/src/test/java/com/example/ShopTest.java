package com.example;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

@WithCluster
class ShopTest {
  @Test
  void anotherInstancePrintsTheOrderOfADeadOne(TestCluster cluster) throws Exception {
    CompletableFuture<String> begun = new CompletableFuture<>();
    CompletableFuture<String> printed = new CompletableFuture<>();
    Client connection = cluster.newClient();
    CoordinatorOptions options = CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofSeconds(2));

    try (Coordinator first = Coordinator.of(connection, options);
        Client secondConnection = cluster.newClient();
        Coordinator second = Coordinator.of(secondConnection)) {
      first.queue("orders", Codec.UTF8).put("a lamp");
      Shop.open(
          first,
          order -> {
            begun.complete(order);
            new CountDownLatch(1).await(); // This instance never finishes.
          });
      assertEquals("a lamp", begun.get(30, SECONDS));

      connection.close(); // For the cluster, this is the same as a crash.
      Shop.open(
          second,
          order -> {
            if (order.equals("a lamp")) {
              printed.complete(order);
            }
          });

      assertEquals("a lamp", printed.get(30, SECONDS));
    }
  }
}
