package io.cornerstone.manual;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.Semaphore;
import java.time.Duration;

/** The code of {@code docs/recipes/locks.md}. */
@SuppressWarnings("UnusedVariable")
abstract class LocksPage extends Surroundings {
  void example() throws Exception {
    try (Hold hold = new Mutex(session, "locks/report").acquire(Duration.ofSeconds(5)).join()) {
      hold.call(() -> writeReport(hold.fencingToken()));
    }
    try (Hold two = new Semaphore(session, "limits/uploads", 5).acquire(2).join()) {
      upload(files);
    }
  }
}
