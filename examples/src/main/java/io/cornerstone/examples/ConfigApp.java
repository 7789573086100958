package io.cornerstone.examples;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.Coordinator;

/** Follows a configuration, which has a default. */
final class ConfigApp {
  /** Runs on the given endpoints until the process is terminated. */
  void main(String[] endpoints) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.connect(endpoints).closeOnShutdown()) {
      CoordinatedConfig<Long> threads = coordinator.config("config/threads", Codec.DECIMAL, 4L);
      threads.follow(count -> IO.println("threads: " + count));
      coordinator.awaitClose();
    }
  }
}
