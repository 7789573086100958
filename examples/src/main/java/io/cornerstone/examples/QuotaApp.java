package io.cornerstone.examples;

import io.cornerstone.recipes.CoordinatedRateLimiter;
import io.cornerstone.recipes.Coordinator;
import java.time.Duration;

/** Registers with a partner once, and then makes ten calls within a quota of all instances. */
final class QuotaApp {
  /** Runs on the given endpoints. */
  void main(String[] endpoints) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.connect(endpoints)) {
      coordinator.once("partner-api/register", hold -> IO.println("registered"));
      CoordinatedRateLimiter quota =
          coordinator.rateLimiter("partner-api", 5, Duration.ofSeconds(1));
      for (int call = 1; call <= 10; call++) {
        quota.acquire();
        IO.println("call " + call);
      }
    }
  }
}
