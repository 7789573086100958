package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import java.io.PrintStream;
import java.time.ZoneId;
import java.util.concurrent.CountDownLatch;

/** Shows a job that every instance schedules, and that runs on one of them at 02:00. */
final class ScheduledJob {
  private static final Schedule NIGHTLY =
      Schedule.cron("0 2 * * MON-FRI", ZoneId.of("Europe/Berlin"));

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(ScheduledJob::run, endpoints);
  }

  static void run(Client client, PrintStream out) throws Exception {
    CountDownLatch billed = new CountDownLatch(1);
    // A run that a crash cuts off is repeated, so the work must be safe to repeat.
    JobRun.Work bill =
        run -> {
          out.println("billed until " + run.scheduledAt());
          billed.countDown();
        };
    try (Coordinator anna = Coordinator.of(client);
        Coordinator bert = Coordinator.of(client)) {
      CoordinatedJob invoices = anna.schedule("invoices", NIGHTLY, bill);
      bert.schedule("invoices", NIGHTLY, bill);

      invoices.runNow(); // So that you need not wait for the night.
      billed.await();
    }
  }
}
