package io.cornerstone.examples;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;

/** Handles the items of a queue. */
final class QueueApp {
  /** Runs on the given endpoints until the process is terminated. */
  void main(String[] endpoints) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.connect(endpoints).closeOnShutdown()) {
      CoordinatedQueue<String> photos = coordinator.queue("queues/photos", Codec.UTF8);
      photos.onItem(4, photo -> IO.println("shrunk " + photo));
      coordinator.awaitClose();
    }
  }
}
