package io.cornerstone.recipes.job.internal;

import static com.google.common.collect.Comparators.max;
import static io.cornerstone.recipes.internal.layout.schedule.DueTimes.isFarAhead;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.internal.layout.schedule.DueTimes;
import io.cornerstone.recipes.job.internal.Planner.Availability;
import io.cornerstone.recipes.job.internal.layout.JobState;
import io.cornerstone.recipes.job.internal.layout.JobState.Position;
import io.cornerstone.recipes.job.internal.layout.LiveKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which of the stored times of one job this instance believes. Usually it believes all of
 * them. It ignores the times that are {@linkplain DueTimes#isFarAhead far ahead} of its clock, even
 * if it has stored them itself before its clock was corrected.
 *
 * <p>The instance cannot know whose clock is wrong, so it writes no correction. Two instances would
 * otherwise undo each other's corrections for ever. Each instance continues from its own position,
 * and writes that position with its next run. The state keeps the replaced position for the other
 * instances.
 *
 * <p>Suppose that an hourly job has run at 10:00, and the clock of instance A then jumps to 15:00.
 *
 * <ol>
 *   <li>A runs the job for 15:00 and stores that position. The state keeps 10:00 as the replaced
 *       one.
 *   <li>Instance B has the right time, so it ignores 15:00 and continues from 10:00. At 11:00 it
 *       runs the job, and stores that position.
 *   <li>A remembers that it has come further. So it does not go back to 11:00, and does not repeat
 *       its run for 15:00.
 * </ol>
 *
 * <p>The job thus runs by both clocks until one of them is corrected. A wrong clock can make a time
 * run twice, but does not stop the job for hours.
 */
final class TrustedTimes {
  private static final Log LOG = Log.of(TrustedTimes.class);

  /**
   * Each look at the position finds a wrong clock again, so the warning is limited. It is repeated
   * at this interval, so that a lasting fault stays visible in the log.
   */
  private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

  private final String name;
  private final Planner planner;

  /** The time at which this instance has scheduled the job. */
  private final Instant scheduledAt;

  /**
   * The position that this instance has chosen last. It keeps the job from going back when an
   * instance with a slower clock stores an earlier one.
   */
  private Optional<Position> furthest = Optional.empty();

  /** The last time of a success that this instance has believed; see {@link #sinceSuccess}. */
  private Instant success;

  /** The job has been free to start since the end of its last run, pause or reset. */
  private Availability free = Availability.ALWAYS;

  private Instant lastWarning = Instant.MIN;

  TrustedTimes(String name, Planner planner, Instant scheduledAt) {
    this.name = name;
    this.planner = planner;
    this.scheduledAt = scheduledAt;
    this.success = scheduledAt;
  }

  /** Notes a change of the job's keys, which can end a run or a pause, or move the position. */
  void onChange(LiveKeys before, LiveKeys after, Instant now) {
    // The revision goes back when the state is deleted, or when the cluster is restored.
    boolean isReset = after.stateRevision() < before.stateRevision();
    if (isReset) {
      furthest = Optional.empty();
    }
    if (isReset) {
      free = new Availability(now, "the state of the job was restored or deleted");
    } else if (before.isPaused()) {
      free = new Availability(now, "the job was paused");
    } else if (before.runningOn().isPresent()) {
      free = new Availability(now, "an earlier run had not ended");
    }
    after.state().ifPresent(state -> position(state, now));
  }

  /** Returns the position at which the job starts if it has no state. */
  Position firstPosition() {
    return planner.startAt(max(scheduledAt, free.since()));
  }

  /**
   * Returns the position from which this instance continues, and remembers it. That is the latest
   * of the stored, the replaced and the remembered position that is not far ahead of its clock. If
   * all are far ahead, the job starts anew from now. Warns if the stored position is far ahead.
   */
  @CanIgnoreReturnValue
  Position position(JobState state, Instant now) {
    Position stored = state.position();
    boolean isTrusted = !isFarAhead(stored.last(), now);
    if (!isTrusted) {
      warn(stored, now);
    }
    // A replaced position in the future comes from a fast clock, and must not delay the job.
    Optional<Position> replaced = state.replaced().filter(old -> !old.last().isAfter(now));
    Position chosen =
        Stream.of(Optional.of(stored), replaced, furthest)
            .flatMap(Optional::stream)
            .filter(one -> !isFarAhead(one.last(), now))
            // A new position has handled no due time, and only says when it was made. So it must
            // not displace a stored position that this instance believes.
            .filter(one -> !isTrusted || !one.isNew() || one.equals(stored))
            .reduce((first, other) -> other.last().isAfter(first.last()) ? other : first)
            .orElseGet(() -> planner.startAt(now));
    furthest = Optional.of(chosen);
    return chosen;
  }

  /** Returns the time since which some instance could have started a due run. */
  Availability availability(LiveKeys live, Instant now) {
    Optional<Availability> declared =
        live.instances()
            .earliestSince()
            .map(since -> new Availability(since, "no instance was up and connected"));
    return Stream.concat(declared.stream(), Stream.of(free))
        .filter(one -> !isFarAhead(one.since(), now))
        .max(Comparator.comparing(Availability::since))
        .orElse(Availability.ALWAYS);
  }

  /**
   * Returns the age of the last success. For a job that has never succeeded, that is the time since
   * it was first scheduled.
   */
  Duration sinceSuccess(LiveKeys live, Instant now) {
    success =
        live.state()
            .map(state -> state.lastSuccess().orElse(state.created()))
            .filter(stored -> !isFarAhead(stored, now))
            .orElse(isFarAhead(success, now) ? now : success);
    return max(Duration.ZERO, Duration.between(success, now));
  }

  /**
   * Returns the time since the first due time that no success has followed, or zero if there is no
   * such time. Suppose that an hourly job succeeds at 09:00, and fails at 10:00 and 11:00. At 11:30
   * it is overdue by 90 minutes, although its position is 11:00.
   */
  Duration overdue(LiveKeys live, Instant now) {
    Instant succeeded = now.minus(sinceSuccess(live, now));
    Position reached =
        live.state()
            .map(JobState::position)
            .filter(stored -> !isFarAhead(stored.last(), now))
            .orElseGet(() -> planner.startAt(succeeded));
    // The position moves on after a failed or missed run too, so the schedule must tell which was
    // the first. Otherwise the position knows better, since the schedule may have changed.
    boolean isBehind = !reached.isNew() && reached.last().isAfter(succeeded);
    Instant due =
        isBehind
            ? planner
                .schedule()
                .next(succeeded)
                .filter(reached.last()::isAfter)
                .filter(earlier -> live.state().filter(TrustedTimes::runsAfterSuccess).isEmpty())
                .orElse(reached.last())
            : reached.next().orElse(now);
    return max(Duration.ZERO, Duration.between(due, now));
  }

  /**
   * Whether an attempt is under way, and the attempt before it has not ended badly. Such a run is
   * overdue only since its own due time. After a change of the schedule, the new one can have
   * earlier times, which were never due.
   */
  private static boolean runsAfterSuccess(JobState state) {
    return state.attempt().isPresent()
        && state.lastOutcome().orElse(Outcome.SUCCEEDED) == Outcome.SUCCEEDED;
  }

  private void warn(Position stored, Instant now) {
    // The first condition holds after the clock was set back.
    if (now.isBefore(lastWarning) || now.isAfter(lastWarning.plus(WARNING_INTERVAL))) {
      lastWarning = now;
      LOG.warn(
          "the job {} has come as far as {}, which is far ahead of this instance's clock ({}). One"
              + " of the clocks is wrong. This instance goes by its own, so times may run again",
          name,
          stored.last(),
          now);
    }
  }
}
