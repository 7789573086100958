package io.cornerstone.recipes.internal.layout.schedule;

import io.cornerstone.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Jobs and timers share these rules for due times. This class is pure. */
public final class DueTimes {
  /** A stored time that is further ahead than this comes from a wrong clock. */
  public static final Duration SKEW_MAX = Duration.ofMinutes(15);

  /** A zone that changes its rules moves its times by at most this much. */
  public static final Duration ZONE_SHIFT_MAX = Duration.ofDays(1);

  /**
   * A user can pass {@code Instant.now()} as the start of a schedule. That time has passed when it
   * is stored, so a start that is younger than this is still due.
   */
  private static final Duration START_AGE_MAX = Duration.ofMinutes(1);

  private DueTimes() {}

  public static boolean isFarAhead(Instant stored, Instant now) {
    return stored.isAfter(now.plus(SKEW_MAX));
  }

  /** Returns the first due time of a job or a timer that is new. */
  public static Optional<Instant> first(Schedule schedule, Instant now) {
    String text = schedule.toString();
    return ScheduleText.onlyTime(text)
        .or(() -> ScheduleText.start(text).filter(start -> start.isAfter(now.minus(START_AGE_MAX))))
        .or(() -> schedule.next(now));
  }

  /**
   * Returns the latest due time that is covered by the run for a stored time. That is usually the
   * stored time itself.
   *
   * <p>Another JVM may have computed the stored time with other rules for the zone. Suppose that it
   * has stored 01:00 UTC, and the same run is due at 02:00 UTC by our rules. The run at 01:00 then
   * covers 02:00, which must not get a second run.
   */
  public static Instant lastCovered(Schedule schedule, Instant stored) {
    if (ScheduleText.zone(schedule.toString()).getRules().isFixedOffset()) {
      return stored;
    }
    Instant next = schedule.next(stored.minusMillis(1)).orElse(stored);
    Duration distance = Duration.between(stored, next);
    if (distance.isZero() || distance.compareTo(ZONE_SHIFT_MAX) > 0) {
      return stored;
    }
    boolean isEarlierAsNear =
        schedule.next(stored.minus(distance).minusMillis(1)).filter(stored::isAfter).isPresent();
    return isEarlierAsNear ? stored : next;
  }
}
