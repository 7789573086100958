package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonValue;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.layout.schedule.Cron;
import io.cornerstone.recipes.internal.layout.schedule.QuartzSpelling;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleAccess;
import io.cornerstone.recipes.internal.layout.schedule.ScheduleText;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The due times of a {@linkplain Coordinator#schedule job} or a {@linkplain CoordinatedTimers
 * timer}. Immutable.
 */
public final class Schedule {
  private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");
  private static final Duration PERIOD_MAX = Duration.ofDays(36_600);
  private static final Schedule ON_DEMAND = new Schedule("on demand", after -> Optional.empty());

  /** An expression that lists every value of every field has less than 2,000 characters. */
  private static final int EXPRESSION_LENGTH_MAX = 10_000;

  static {
    ScheduleAccess.register(
        new ScheduleAccess() {
          @Override
          public Schedule cron(String expression, ZoneId zone) {
            return parseCron(expression, zone);
          }

          @Override
          public Schedule quartz(String expression, ZoneId zone) {
            return parseQuartz(expression, zone);
          }
        });
  }

  private final String text;
  private final Function<Instant, Optional<Instant>> times;

  private Schedule(String text, Function<Instant, Optional<Instant>> times) {
    this.text = text;
    this.times = times;
  }

  /**
   * No due times, for a job that runs only after {@link CoordinatedJob#runNow}. A timer cannot have
   * this schedule.
   */
  public static Schedule onDemand() {
    return ON_DEMAND;
  }

  /**
   * The times of a cron expression, such as {@code 0 2 * * MON-FRI}. It has five fields as in Unix
   * (minute, hour, day of month, month, day of week), or six as in Spring, with the second first.
   * Spring's {@code ?}, {@code L}, {@code W}, {@code #} and macros such as {@code @daily} work too.
   * Monday is 1; for an expression of Quartz, use {@link #quartz}.
   *
   * <p>On the day of a clock change, a fixed time is due exactly once: at the change if the clock
   * skips it, and in the first pass if the clock repeats it. An expression with all hours, all
   * minutes or a step of minutes keeps its pace, so it is due in both passes. A list such as {@code
   * 0,30} counts as fixed times.
   *
   * <p>If both the day of month and the day of week are restricted, an expression of five fields is
   * due when one of them matches: {@code 0 0 13 * FRI} is due on each 13th and on each Friday. Both
   * must match if there are six fields, or if one of the two starts with {@code *}. Kubernetes
   * differs in the last case.
   *
   * <p>A step starts again with each minute, hour or day. A step of 17 minutes means the minutes 0,
   * 17, 34 and 51. For equal gaps, use {@link #every(Duration)}.
   *
   * @param expression at most 10,000 characters
   * @throws IllegalArgumentException if the expression is wrong; the message names the field
   */
  public static Schedule cron(String expression, ZoneId zone) {
    return parseCron(requireShort(expression), zone);
  }

  private static Schedule parseCron(String expression, ZoneId zone) {
    String fields = fieldsOf(expression);
    Cron cron = Cron.parse(fields, requireNonNull(zone, "zone"));
    return new Schedule(fields + " (" + zone.getId() + ")", cron::next);
  }

  /**
   * The times of a cron expression of Quartz, such as {@code 0 0 9 ? * 2-6} for Monday to Friday.
   * It has six fields, with the second first, and can end with years from 1970 to 2199. Unlike in
   * {@link #cron}, Sunday is 1 and Saturday is 7 or {@code L}, and a range such as {@code 22-2}
   * wraps around. Clock changes are handled as in {@link #cron}, not as in Quartz.
   *
   * <p>A list with {@code #}, such as {@code MON#1,FRI}, is due on each of its days. Quartz differs
   * there, so it logs a warning. A single long name such as {@code MONDAY} means {@code MON}, and
   * {@code 0/0} means {@code 0}. {@code 31W} is not due in a month without a 31st.
   *
   * @param expression at most 10,000 characters
   * @throws IllegalArgumentException if the expression is wrong, or has a part that Quartz ignores:
   *     a step after a name, as in {@code MON/2}, or a range from a long name, as in {@code
   *     MONDAY-FRIDAY}
   */
  public static Schedule quartz(String expression, ZoneId zone) {
    return parseQuartz(requireShort(expression), zone);
  }

  private static Schedule parseQuartz(String expression, ZoneId zone) {
    String fields = QuartzSpelling.plain(fieldsOf(expression));
    Cron cron = Cron.parseQuartz(fields, requireNonNull(zone, "zone"));
    QuartzSpelling.warnIfDifferent(fields);
    return new Schedule(ScheduleText.QUARTZ + fields + " (" + zone.getId() + ")", cron::next);
  }

  private static String requireShort(String expression) {
    if (requireNonNull(expression, "expression").length() > EXPRESSION_LENGTH_MAX) {
      throw new IllegalArgumentException("the cron expression has more than 10,000 characters");
    }
    return expression;
  }

  private static String fieldsOf(String expression) {
    return expression.strip().replaceAll("\\s+", " ");
  }

  /**
   * The multiples of a period since 1970-01-01T00:00Z. For one hour, these are the full hours of
   * UTC; the first run is at the next of them. For a period that begins at a time of your choice,
   * use {@link #every(Duration, Instant)}.
   *
   * @param period positive, in whole milliseconds, and at most 100 years
   */
  public static Schedule every(Duration period) {
    long millis = millisOf(period);
    return new Schedule(
        ScheduleText.EVERY + period,
        after -> Optional.of(nextMultiple(Instant.EPOCH, millis, after)));
  }

  /**
   * A start, and then each period after it. The start is rounded up to a millisecond.
   *
   * <p>A new job or timer runs at once for a start within the last minute, such as {@code
   * Instant.now()}. After an older start, its first run is the next one to come. A job with {@link
   * JobOptions#withCatchUp withCatchUp(0)} counts any start before its scheduling as missed.
   *
   * <p>The start is part of the schedule, so it must be the same whenever the application starts.
   * Take it from your data or from a constant.
   *
   * @param period positive, in whole milliseconds, and at most 100 years
   * @throws IllegalArgumentException unless the start is in the years 0 to 9999
   */
  public static Schedule every(Duration period, Instant start) {
    long millis = millisOf(period);
    Instant first = roundedUp(start, "start");
    return new Schedule(
        ScheduleText.EVERY + period + ScheduleText.FROM + first,
        after -> Optional.of(after.isBefore(first) ? first : nextMultiple(first, millis, after)));
  }

  private static long millisOf(Duration period) {
    Arguments.requirePositive(period, "period");
    if (period.compareTo(PERIOD_MAX) > 0 || period.getNano() % 1_000_000 != 0) {
      throw new IllegalArgumentException(
          "period must be in whole milliseconds, and at most 100 years: " + Durations.text(period));
    }
    return period.toMillis();
  }

  private static Instant nextMultiple(Instant origin, long periodMillis, Instant after) {
    long periods = Math.floorDiv(after.toEpochMilli() - origin.toEpochMilli(), periodMillis) + 1;
    return origin.plusMillis(periods * periodMillis);
  }

  private static Instant roundedUp(Instant time, String name) {
    if (requireNonNull(time, name).isBefore(FIRST) || time.isAfter(LAST)) {
      throw new IllegalArgumentException(name + " must be in the years 0 to 9999: " + time);
    }
    return time.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS);
  }

  /**
   * One time, for a {@linkplain CoordinatedTimers timer}. It is rounded up to a millisecond.
   *
   * @throws IllegalArgumentException unless the time is in the years 0 to 9999
   */
  public static Schedule at(Instant time) {
    Instant due = roundedUp(time, "time");
    return new Schedule(ScheduleText.AT + due, after -> Optional.of(due).filter(after::isBefore));
  }

  /**
   * The first due time that is later than an instant. Empty if there is none until the year 9999,
   * as for February 30.
   */
  public Optional<Instant> next(Instant after) {
    if (requireNonNull(after, "after").isAfter(LAST)) {
      return Optional.empty();
    }
    return times.apply(after.isBefore(FIRST) ? FIRST : after).filter(due -> !due.isAfter(LAST));
  }

  /** Throws if the schedule has no time at all, not even in the past. */
  void requireAnyTime(String remedy) {
    if (times.apply(FIRST.minusMillis(1)).isEmpty()) {
      throw new IllegalArgumentException(
          Printable.of(
              "the schedule %s is never due, since no date matches it; correct it, or %s"
                  .formatted(ScheduleText.display(text), remedy)));
    }
  }

  /** Schedules are equal if their {@linkplain #toString texts} are. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Schedule that && text.equals(that.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  /**
   * Such as {@code 0 2 * * MON-FRI (Europe/Berlin)} or {@code every PT5M}. Jackson writes this
   * text.
   */
  @JsonValue
  @Override
  public String toString() {
    return text; // Stored with the job.
  }
}
