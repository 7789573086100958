package io.cornerstone.examples;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;

/** Sets timers that outlive this process, and handles those of all instances. */
final class RemindersApp {
  /** Runs on the given endpoints until the process is terminated. */
  void main(String[] endpoints) throws InterruptedException {
    try (Coordinator coordinator = Coordinator.connect(endpoints).closeOnShutdown()) {
      CoordinatedTimers<String> reminders = coordinator.timers("reminders", Codec.UTF8);
      reminders.set("order-7", Schedule.at(Instant.now().plusSeconds(5)), "call back");
      reminders.set("tenant-3", Schedule.every(Duration.ofSeconds(2)), "report");
      reminders.onDue(4, timer -> IO.println(timer.payload() + " " + timer.scheduledAt()));
      coordinator.awaitClose();
    }
  }
}
