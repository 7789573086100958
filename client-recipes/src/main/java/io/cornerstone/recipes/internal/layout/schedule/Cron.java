package io.cornerstone.recipes.internal.layout.schedule;

import io.cornerstone.internal.text.Printable;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.BitSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cron expression in a time zone. Immutable.
 *
 * <p>The search goes from one clock change to the next. Between two of them the offset is fixed, so
 * local times and instants correspond. At a change:
 *
 * <ul>
 *   <li>Times that the clock skips are due once, at the change, unless the expression has all
 *       hours.
 *   <li>Times that the clock repeats are due only in the first pass, unless the expression has all
 *       hours, all minutes, or a step of minutes.
 * </ul>
 */
public final class Cron {
  /** The longest wait for a date, such as a Monday on February 29, is 40 years. */
  private static final int YEARS_MAX = 41;

  private static final Pattern ZONE_PREFIX = Pattern.compile("(?i)(?:CRON_)?TZ=(\\S+) (.*)");
  private static final String USE_QUARTZ =
      "if it comes from Quartz, use Schedule.quartz, since Quartz numbers the weekdays differently";

  /** Spring's expression for a job that is never due. */
  private static final String DISABLED = "-";

  private static final String USE_ON_DEMAND =
      "for a job without due times, write Schedule.onDemand()";

  private static final long ALL_HOURS = (1L << 24) - 1;
  private static final long ALL_MINUTES = (1L << 60) - 1;
  private static final Map<String, String> MACROS =
      Map.of(
          "@YEARLY", "0 0 1 1 *",
          "@ANNUALLY", "0 0 1 1 *",
          "@MONTHLY", "0 0 1 * *",
          "@WEEKLY", "0 0 * * 0",
          "@DAILY", "0 0 * * *",
          "@MIDNIGHT", "0 0 * * *",
          "@HOURLY", "0 * * * *");

  // A bit for each value.
  private final long seconds;
  private final long minutes;
  private final long hours;
  private final long months;
  private final BitSet years; // Empty for all years.

  private final Predicate<LocalDate> days;
  private final boolean runsInRepeatedHour;
  private final ZoneId zone;
  private final ZoneRules rules;

  private Cron(String[] fields, BitSet years, ZoneId zone) {
    boolean isUnix = fields.length == 5;
    int minute = isUnix ? 0 : 1;
    this.seconds = CronField.SECOND.parse(isUnix ? "0" : fields[0]);
    this.minutes = CronField.MINUTE.parse(fields[minute]);
    this.hours = CronField.HOUR.parse(fields[minute + 1]);
    this.months = CronField.MONTH.parse(fields[minute + 3]);
    this.days = CronDays.parse(fields[minute + 2], fields[minute + 4], isUnix);
    boolean hasStep = fields[minute].contains("/") && Long.bitCount(minutes) > 1;
    this.runsInRepeatedHour = hours == ALL_HOURS || minutes == ALL_MINUTES || hasStep;
    this.years = years;
    this.zone = zone;
    this.rules = zone.normalized().getRules();
  }

  /**
   * @param expression with single spaces between its fields
   * @throws IllegalArgumentException which names the wrong field
   */
  public static Cron parse(String expression, ZoneId zone) {
    String upper = expression.toUpperCase(Locale.ROOT);
    String[] fields = MACROS.getOrDefault(upper, upper).split(" ", -1);
    String wrong = "wrong cron expression \"" + expression + "\": ";
    Optional<String> hint = hintFor(expression, fields.length);
    if (hint.isPresent()) {
      throw new IllegalArgumentException(Printable.of(wrong + hint.get()));
    }
    try {
      return new Cron(fields, new BitSet(), zone);
    } catch (IllegalArgumentException e) {
      boolean mayBeQuartz = fields.length == 6 && expression.contains("?");
      throw new IllegalArgumentException(
          Printable.of(wrong + e.getMessage() + (mayBeQuartz ? "; " + USE_QUARTZ : "")));
    }
  }

  /**
   * Suggests what to write instead, if the expression has the form of another scheduler or a wrong
   * number of fields.
   */
  private static Optional<String> hintFor(String expression, int fields) {
    Matcher zoned = ZONE_PREFIX.matcher(expression);
    if (zoned.matches()) {
      return Optional.of(
          "the zone is given separately; write Schedule.cron(\"%s\", ZoneId.of(\"%s\"))"
              .formatted(zoned.group(2), zoned.group(1)));
    } else if (expression.toUpperCase(Locale.ROOT).startsWith("@EVERY")) {
      return Optional.of(
          "for a fixed period, write Schedule.every(Duration.ofMinutes(90)) or the like");
    } else if (expression.equals(DISABLED)) {
      return Optional.of(USE_ON_DEMAND);
    } else if (fields == 5 || fields == 6) {
      return Optional.empty();
    }
    return Optional.of(
        "it needs five fields (minute, hour, day of month, month, day of week), or six with the second first"
            + (fields == 7 ? "; " + USE_QUARTZ : ""));
  }

  /** As {@link #parse}, for the dialect of Quartz. */
  public static Cron parseQuartz(String expression, ZoneId zone) {
    String[] fields = expression.toUpperCase(Locale.ROOT).split(" ", -1);
    try {
      if (expression.equals(DISABLED)) {
        throw new IllegalArgumentException(USE_ON_DEMAND);
      }
      if (fields.length != 6 && fields.length != 7) {
        throw new IllegalArgumentException(
            "it needs six fields (second, minute, hour, day of month, month, day of week), and can end with the year; for five fields, use Schedule.cron");
      }
      return new Cron(
          QuartzFields.translate(fields),
          QuartzFields.years(fields.length == 7 ? fields[6] : "*"),
          zone);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          Printable.of("wrong Quartz expression \"" + expression + "\": " + e.getMessage()));
    }
  }

  /** Whether the fields have the same values, and the zones the same rules. */
  public boolean hasSameTimes(Cron other) {
    return seconds == other.seconds
        && minutes == other.minutes
        && hours == other.hours
        && months == other.months
        && years.equals(other.years)
        && rules.equals(other.rules)
        && (runsInRepeatedHour == other.runsInRepeatedHour || rules.isFixedOffset())
        && CronDays.areSame(days, other.days);
  }

  /** The first due time after an instant; empty if the expression names no further date. */
  public Optional<Instant> next(Instant after) {
    Optional<Instant> due = nextInAnyYear(after);
    while (due.isPresent() && !years.isEmpty()) {
      int year = Math.max(0, LocalDate.ofInstant(due.get(), zone).getYear());
      int wanted = years.nextSetBit(year);
      if (wanted == year) {
        break;
      }
      due =
          wanted < 0
              ? Optional.empty()
              : nextInAnyYear(
                  LocalDate.of(wanted, 1, 1).atStartOfDay(zone).toInstant().minusSeconds(1));
    }
    return due;
  }

  private Optional<Instant> nextInAnyYear(Instant after) {
    Instant from = after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    Instant until = from.plus(YEARS_MAX * 366L, ChronoUnit.DAYS);
    while (from.isBefore(until)) {
      ZoneOffset offset = rules.getOffset(from);
      Optional<LocalDateTime> match = firstFrom(searchStart(from, offset));
      if (match.isEmpty()) {
        break;
      }
      Instant due = match.get().toInstant(offset);
      ZoneOffsetTransition change = rules.nextTransition(from);
      if (change == null || due.isBefore(change.getInstant())) {
        return Optional.of(due.isBefore(from) ? from : due);
      }
      from = change.getInstant();
    }
    return Optional.empty();
  }

  /** The local time of an instant, moved to include skipped times or to exclude repeated ones. */
  private LocalDateTime searchStart(Instant from, ZoneOffset offset) {
    LocalDateTime local = LocalDateTime.ofInstant(from, offset);
    ZoneOffsetTransition last = rules.previousTransition(from.plusSeconds(1));
    if (last == null) {
      return local;
    }
    boolean isMoved =
        last.isGap()
            ? hours != ALL_HOURS && last.getInstant().equals(from)
            : !runsInRepeatedHour && local.isBefore(last.getDateTimeBefore());
    return isMoved ? last.getDateTimeBefore() : local;
  }

  private Optional<LocalDateTime> firstFrom(LocalDateTime start) {
    LocalTime earliest = start.toLocalTime();
    for (LocalDate date = start.toLocalDate();
        date.getYear() <= start.getYear() + YEARS_MAX;
        date = date.plusDays(1)) {
      if ((months & (1L << date.getMonthValue())) != 0 && days.test(date)) {
        Optional<LocalTime> time = firstFrom(earliest);
        if (time.isPresent()) {
          return Optional.of(date.atTime(time.get()));
        }
      }
      earliest = LocalTime.MIDNIGHT;
    }
    return Optional.empty();
  }

  private Optional<LocalTime> firstFrom(LocalTime start) {
    for (int hour = firstBit(hours, start.getHour()); hour < 24; hour = firstBit(hours, hour + 1)) {
      boolean isFirstHour = hour == start.getHour();
      for (int minute = firstBit(minutes, isFirstHour ? start.getMinute() : 0);
          minute < 60;
          minute = firstBit(minutes, minute + 1)) {
        boolean isFirstMinute = isFirstHour && minute == start.getMinute();
        int second = firstBit(seconds, isFirstMinute ? start.getSecond() : 0);
        if (second < 60) {
          return Optional.of(LocalTime.of(hour, minute, second));
        }
      }
    }
    return Optional.empty();
  }

  /** The lowest bit from a position on; 64 if there is none. */
  private static int firstBit(long bits, int from) {
    return Long.numberOfTrailingZeros(bits & (-1L << from));
  }
}
