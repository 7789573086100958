package io.cornerstone.examples;

import io.cornerstone.recipes.Coordinator;
import java.time.Duration;

/** Runs a job once per second among all instances. */
public final class JobApp {
  private JobApp() {}

  /** Runs on the given endpoints until the process is terminated. */
  public static void main(String[] endpoints) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.connect(endpoints).closeOnShutdown()) {
      coordinator.runEvery(
          "jobs/cleanup", Duration.ofSeconds(1), hold -> System.out.println("cleaned up"));
      coordinator.awaitClose();
    }
  }
}
