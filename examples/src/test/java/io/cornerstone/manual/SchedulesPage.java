package io.cornerstone.manual;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/** The code of {@code docs/recipes/schedules.md}. */
abstract class SchedulesPage extends Surroundings {
  abstract String bill(Instant until);

  void first() {
    coordinator.schedule(
        "invoices",
        Schedule.cron("0 2 * * MON-FRI", ZoneId.of("Europe/Berlin")),
        run -> bill(run.scheduledAt()));
  }

  void options() {
    Schedule nightly = Schedule.cron("0 2 * * *", ZoneId.of("Europe/Berlin"));
    JobOptions options =
        JobOptions.DEFAULT.withTimeout(Duration.ofHours(1)).withRetries(3, Duration.ofMinutes(5));
    coordinator.schedule("invoices", nightly, options, run -> bill(run.scheduledAt()));
  }

  void complete(Schedule nightly) {
    coordinator.schedule(
        "invoices",
        nightly,
        run -> run.complete(Op.put("totals/" + run.scheduledAt(), bill(run.scheduledAt()))));
  }

  void control() throws InterruptedException {
    CoordinatedJob job = coordinator.job("invoices");
    job.runNow();
    for (JobRecord line : job.history()) {
      IO.println(line.scheduledAt() + " " + line.outcome() + " " + line.detail());
    }
  }
}
