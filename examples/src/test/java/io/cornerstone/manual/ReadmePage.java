package io.cornerstone.manual;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.Coordinator;
import java.time.Duration;

/** The code of {@code README.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ReadmePage extends Surroundings {
  void example() throws Exception {
    try (Coordinator coordinator = Coordinator.connect("http://127.0.0.1:2379").closeOnShutdown()) {
      coordinator
          .lock("locks/report")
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
}
