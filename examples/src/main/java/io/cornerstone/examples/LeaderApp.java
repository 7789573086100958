package io.cornerstone.examples;

import io.cornerstone.recipes.Coordinator;
import java.util.concurrent.CountDownLatch;

/** Runs a task on the one instance that leads. */
public final class LeaderApp {
  private LeaderApp() {}

  /** Runs on the given endpoints until the process is terminated. */
  public static void main(String[] endpoints) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.connect(endpoints).closeOnShutdown()) {
      coordinator.lead(
          "leaders/scheduler",
          hold -> {
            System.out.println("leading");
            try {
              new CountDownLatch(1).await();
            } finally {
              System.out.println("stepped down");
            }
          });
      coordinator.awaitClose();
    }
  }
}
