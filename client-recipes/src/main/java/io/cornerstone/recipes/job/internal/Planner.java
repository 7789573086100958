package io.cornerstone.recipes.job.internal;

import static com.google.common.collect.Comparators.max;
import static com.google.common.collect.Comparators.min;
import static io.cornerstone.recipes.internal.layout.schedule.DueTimes.isFarAhead;

import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.schedule.DueTimes;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.JobState.Attempt;
import io.cornerstone.recipes.job.internal.layout.JobState.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides what an instance does next with a job that no instance is running. This class is pure.
 *
 * <p>The planner first records an attempt that has lost its instance. It then replaces a stored
 * schedule that differs from its own. Finally it starts the first of these that exists: a repeat or
 * a retry, a requested run, or the run for a due time.
 */
record Planner(Schedule schedule, JobOptions options, String instance) {
  /**
   * @param position replaces the stored one, which a wrong clock may have written
   */
  record Situation(
      JobState state,
      Position position,
      boolean isPaused,
      boolean isRequested,
      Availability availability,
      Instant now) {}

  /** No instance could start the runs that were due before {@code since}. The reason says why. */
  record Availability(Instant since, String reason) {
    static final Availability ALWAYS = new Availability(Instant.EPOCH, "");
  }

  sealed interface Plan {}

  /** Nothing is to be done until this time, or until the job changes. */
  record Wait(Optional<Instant> until) implements Plan {}

  /** If the change {@linkplain Change#isRunning begins an attempt}, this instance runs it. */
  record Write(Change change, boolean takesRequest) implements Plan {}

  /** Returns the position of a job that has no missed times. */
  Position startAt(Instant now) {
    return new Position(schedule.toString(), now, true, DueTimes.first(schedule, now));
  }

  Plan plan(Situation job) {
    // A replaced position that is far in the future comes from a wrong clock. It is dropped here,
    // because it would otherwise make the job skip a run when that time comes.
    Optional<Position> replaced =
        job.state().replaced().filter(old -> !isFarAhead(old.last(), job.now()));
    Change stored = Change.from(job.state().withReplaced(replaced));
    boolean isTrusted = job.position().equals(job.state().position());
    Change before = isTrusted ? stored : stored.keepPosition().moveTo(job.position());
    Change settled = adoptSchedule(settleAttempt(before, job.now()), job.now());
    Plan plan = settled.state().attempt().isPresent() ? again(settled, job) : anew(settled, job);
    return plan instanceof Wait && !settled.equals(before) ? new Write(settled, false) : plan;
  }

  private Change settleAttempt(Change job, Instant now) {
    return job.isRunning()
        ? job.end(Outcome.CUT_OFF, "the instance has died or lost its session", options, now)
        : job;
  }

  private Plan again(Change job, Situation situation) {
    Attempt last = job.attempt();
    Instant now = situation.now();
    Instant retryAt = last.retryAt().orElseThrow();
    boolean isHeldBack = situation.isPaused() && !last.isManual();
    boolean isDue =
        job.state().lastOutcome().equals(Optional.of(Outcome.CUT_OFF))
            || !retryAt.isAfter(now)
            || isFarAhead(retryAt, now.plus(options.retryDelay()));
    if (isDue && !isHeldBack) {
      return new Write(job.beginAgain(instance, now), false);
    }
    return situation.isRequested()
        ? new Write(job.beginAgain(instance, now), true)
        : new Wait(isHeldBack ? Optional.empty() : Optional.of(retryAt));
  }

  private Plan anew(Change job, Situation situation) {
    Instant now = situation.now();
    if (situation.isRequested()) {
      return new Write(job.begin(now, true, instance, now), true);
    }
    Optional<Instant> next = job.state().position().next().filter(due -> !situation.isPaused());
    if (next.isEmpty() || next.get().isAfter(now)) {
      return new Wait(next);
    }
    // Only the latest of the due times run. The time just before them is read too, because it is
    // the last one in the line that records the missed times.
    int runs = Math.max(1, options.catchUp());
    List<Instant> times = latestTimes(next.get(), now, runs + 1);
    Instant latest = times.getLast();
    if (options.catchUp() == 0 && latest.isBefore(situation.availability().since())) {
      return new Write(
          miss(job, next.get(), latest, situation).moveTo(after(latest, job, situation)), false);
    }
    Instant due = times.get(Math.max(0, times.size() - runs));
    Change caughtUp = times.size() > runs ? miss(job, next.get(), times.get(0), situation) : job;
    return new Write(
        caughtUp.moveTo(after(due, job, situation)).begin(due, false, instance, now), false);
  }

  private Change miss(Change job, Instant first, Instant last, Situation situation) {
    Instant now = situation.now();
    String reason =
        first.isBefore(situation.availability().since())
            ? situation.availability().reason()
            : "the job waited for a retry, or the instances were busy or had no connection";
    Instant from = job.state().position().last();
    boolean mayBeWrongClock =
        isFarAhead(last, first)
            && job.state().replaced().filter(kept -> kept.last().isAfter(from)).isEmpty();
    return (mayBeWrongClock ? job.keepPosition() : job).miss(first, last, reason, instance, now);
  }

  /**
   * Returns the position after a due time. It keeps the stored spelling of the schedule, which can
   * differ from ours.
   */
  private Position after(Instant due, Change job, Situation situation) {
    // A time from a replaced schedule need not match ours, and that says nothing about the zone.
    boolean isInherited =
        !ScheduleText.isSame(situation.position().schedule(), schedule.toString());
    Instant covered = isInherited ? due : DueTimes.lastCovered(schedule, due);
    return new Position(job.state().position().schedule(), due, false, schedule.next(covered));
  }

  /**
   * Returns the latest {@code count} due times from {@code first} until now, oldest first. There
   * may be fewer. The search looks back twice as far in each round, so a long outage costs little.
   */
  private List<Instant> latestTimes(Instant first, Instant now, int count) {
    for (Duration window = Duration.ofMillis(128); ; window = window.multipliedBy(2)) {
      Instant from = max(first, now.minus(window));
      Deque<Instant> times = new ArrayDeque<>(from.equals(first) ? List.of(first) : List.of());
      for (Optional<Instant> due = schedule.next(from);
          due.isPresent() && !due.get().isAfter(now);
          due = schedule.next(due.get())) {
        times.add(due.get());
        if (times.size() > count) {
          times.remove();
        }
      }
      if (times.size() == count || from.equals(first)) {
        return List.copyOf(times);
      }
    }
  }

  /**
   * Replaces a stored schedule that differs from ours. An old and a new time stand for the same run
   * if they are closer than half the interval of either schedule. So a nightly job that moves by an
   * hour runs once in the night of the deployment. Suppose that it moves from 03:00 to 02:00, and
   * is deployed at 02:30. The new time has passed, so the job runs at 03:00 once more.
   */
  private Change adoptSchedule(Change job, Instant now) {
    Position old = job.state().position();
    if (ScheduleText.isSame(old.schedule(), schedule.toString())) {
      return job;
    }
    if (schedule.equals(Schedule.onDemand())) { // Not even an overdue time runs.
      return job.moveTo(
          new Position(schedule.toString(), old.last(), old.isNew(), Optional.empty()));
    }
    Instant from = max(now, old.last());
    Optional<Instant> upcoming = schedule.next(from);
    Optional<Instant> next = upcoming;
    Duration reach = Duration.ZERO;
    if (old.next().isPresent()) {
      Instant pending = old.next().get();
      // On average, a job is created in the middle of an interval.
      Duration oldInterval =
          Duration.between(old.last(), pending).multipliedBy(old.isNew() ? 2 : 1);
      reach = min(oldInterval, interval(from)).dividedBy(2);
      Instant afterLast = old.isNew() ? from : max(from, old.last().plus(reach));
      next = schedule.next(max(old.last(), min(afterLast, pending.minus(reach).minusMillis(1))));
      if (pending.isAfter(now) && isWithin(next, now)) {
        next = Optional.of(min(pending, upcoming.orElse(pending))); // A deployment starts no run.
      }
    }
    Optional<Instant> overdue = old.next().filter(pending -> !pending.isAfter(now));
    if (overdue.isPresent() && !isWithin(next, overdue.get().plus(reach))) {
      next = overdue; // No time of the new schedule stands for the overdue run.
    }
    Change moved = job.moveTo(new Position(schedule.toString(), old.last(), old.isNew(), next));
    if (upcoming.isEmpty() || isWithin(next, upcoming.get())) {
      return moved;
    }
    String reason = "the schedule has changed, and the run for " + old.last() + " counts for it";
    return moved.miss(upcoming.get(), upcoming.get(), reason, instance, now);
  }

  private static boolean isWithin(Optional<Instant> time, Instant limit) {
    return time.isPresent() && !time.get().isAfter(limit);
  }

  /**
   * Returns the shortest distance between the next three due times, or zero if there are not two.
   */
  Duration interval(Instant now) {
    List<Instant> times =
        Stream.iterate(schedule.next(now), Optional::isPresent, due -> due.flatMap(schedule::next))
            .limit(3)
            .map(Optional::orElseThrow)
            .toList();
    return IntStream.range(1, times.size())
        .mapToObj(i -> Duration.between(times.get(i - 1), times.get(i)))
        .min(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }
}
