package io.cornerstone.recipes.job.internal;

import static com.google.common.collect.Comparators.min;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Runs steps at times of the wall clock, with one timer. A timer follows the monotonic clock, so
 * this class also checks each second whether the wall clock has jumped. Only the steps of the
 * scheduler may call it.
 */
final class Alarms implements Registration {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private record Alarm(Instant time, long number, Runnable step) {}

  private final Client client;
  private final SerialExecutor steps;
  private final NavigableSet<Alarm> alarms =
      new TreeSet<>(Comparator.comparing(Alarm::time).thenComparingLong(Alarm::number));
  private final Slot timer = new Slot();
  private long count;
  private Instant lastCheck = Instant.MIN;

  Alarms(Client client, SerialExecutor steps) {
    this.client = client;
    this.steps = steps;
  }

  /**
   * Runs a step at a time. If the clock is set back, the step runs at once, so that its owner can
   * plan again.
   */
  Registration at(Instant time, Runnable step) {
    Alarm alarm = new Alarm(time, count++, step);
    alarms.add(alarm);
    if (alarms.first().equals(alarm)) {
      setTimer();
    }
    return () -> alarms.remove(alarm);
  }

  /** Runs the steps that are due. */
  void check() {
    Instant now = JobClock.now(client);
    boolean isSetBack = now.isBefore(lastCheck);
    lastCheck = now;
    List<Alarm> due = new ArrayList<>();
    while (!alarms.isEmpty() && (isSetBack || !alarms.first().time().isAfter(now))) {
      due.add(alarms.pollFirst());
    }
    due.forEach(alarm -> steps.execute(alarm.step()));
    if (!alarms.isEmpty()) {
      setTimer();
    }
  }

  private void setTimer() {
    Instant now = JobClock.now(client);
    lastCheck = now.isAfter(lastCheck) ? now : lastCheck;
    Duration left = Duration.between(now, alarms.first().time());
    timer.put(
        steps.schedule(left.isNegative() ? Duration.ZERO : min(left, CHECK_INTERVAL), this::check));
  }

  @Override
  public void close() {
    timer.close();
  }
}
