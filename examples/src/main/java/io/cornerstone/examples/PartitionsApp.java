package io.cornerstone.examples;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedRateLimiter;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.PartitionHold;
import java.time.Duration;

/** Shares eight partitions with its other instances. Each continues where its last owner ended. */
final class PartitionsApp {
  private final CoordinatedRateLimiter pace;

  private PartitionsApp(CoordinatedRateLimiter pace) {
    this.pace = pace;
  }

  /** Runs on the given endpoints until the process is terminated. */
  static void main(String[] endpoints) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.connect(endpoints).closeOnShutdown()) {
      var app = new PartitionsApp(coordinator.rateLimiter("tenants", 8, Duration.ofSeconds(1)));
      coordinator.partitions("tenants", 8, app::serve);
      coordinator.awaitClose();
    }
  }

  private void serve(int partition, PartitionHold hold) throws InterruptedException {
    long position = hold.checkpoint().map(Codec.DECIMAL::decode).orElse(0L);
    try {
      while (true) {
        position = processNext(partition, position);
      }
    } finally {
      hold.saveCheckpoint(Codec.DECIMAL.encode(position)); // The next owner starts here.
    }
  }

  private long processNext(int partition, long position) throws InterruptedException {
    pace.acquire(); // Eight steps a second, among all instances.
    IO.println("partition " + partition + " processed " + position);
    return position + 1;
  }
}
