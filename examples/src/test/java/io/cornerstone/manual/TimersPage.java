package io.cornerstone.manual;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerStatus;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The code of {@code docs/recipes/timers.md}. */
abstract class TimersPage extends Surroundings {
  abstract void remind(String key, String payload, Instant due);

  void first(Instant friday, ZoneId zone) throws InterruptedException {
    CoordinatedTimers<String> reminders = coordinator.timers("reminders", Codec.UTF8);
    reminders.set("order-7", Schedule.at(friday), "call back"); // Creates or moves it.
    reminders.set("tenant-3", Schedule.cron("0 6 * * *", zone), "report");
    reminders.cancel("order-7");
    reminders.onDue(4, timer -> remind(timer.key(), timer.payload(), timer.scheduledAt()));
  }

  void atStart(CoordinatedTimers<String> reminders, ZoneId zone) throws InterruptedException {
    coordinator.sessions().session().join();
    reminders.set("tenant-3", Schedule.cron("0 6 * * *", zone), "report");
  }

  void read(CoordinatedTimers<String> reminders) throws InterruptedException {
    Optional<Instant> next = reminders.get("order-7").flatMap(TimerStatus::nextRun);
    List<TimerStatus<String>> page = reminders.list("tenant-", "", 100);
    long paused = reminders.counts().paused();
    reload(next, page, paused);
  }

  void pause(CoordinatedTimers<String> reminders) throws InterruptedException {
    reminders.pause("tenant-3");
    reminders.runNow("tenant-3"); // One run, although the timer is paused.
    reminders.resume("tenant-3");
  }

  void replay(CoordinatedTimers<String> reminders) throws InterruptedException {
    for (TimerStatus<String> failed : reminders.deadLetters("", "", 100)) {
      failed.lastFailure().ifPresent(last -> IO.println(failed.key() + ": " + last.error()));
      reminders.replay(failed.key());
    }
  }
}
