package io.cornerstone.manual;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.junit.WithCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The code of {@code README.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ReadmePage extends Surroundings {
  void example1() throws Exception {
    try (Coordinator coordinator = Coordinator.connect("http://127.0.0.1:2379").closeOnShutdown()) {
      coordinator
          .lock("report")
          .run(Duration.ofSeconds(5), hold -> writeReport(hold.fencingToken()));
      coordinator.runEvery(
          "cleanup", Duration.ofMinutes(10), hold -> cleanUp()); // Once among all instances.
      coordinator.lead("scheduler", hold -> scheduleUntilInterrupted());
      CoordinatedConfig<Long> threads = coordinator.config("config/threads", Codec.DECIMAL, 4L);
      coordinator.service("services/orders", Codec.UTF8).register("10.0.0.7:8080");
      coordinator.queue("photos", Codec.UTF8).onItem(4, photo -> shrink(photo));
      coordinator.awaitClose();
    }
  }

  void example2() throws Exception {
    coordinator
        .lock("report")
        .run(Duration.ofSeconds(5), hold -> hold.write(Op.put("report/last", "done")));
  }

  void example3() throws Exception {
    client.kv().put("greeting", "hello").join();
    client.watch().prefix("config/").listen(event -> reload(event));
  }

  @WithCluster
  class OrdersTest {
    @Test
    void isPaid(Client client) {
      client.kv().put("orders/17", "paid").join(); // No other test sees this key.
    }
  }

  void example5() throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.singleMember(Path.of("data")))) {
      server.ready().join();
      URI endpoint = server.clientUrls().get(0);
    }
  }
}
