package io.cornerstone.recipes.internal.layout.schedule;

import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Schedule;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads, shows and compares the texts of schedules, as jobs and timers store them. The stored text
 * itself never changes. This class is pure.
 *
 * <pre>
 * at INSTANT
 * every PERIOD
 * every PERIOD from INSTANT
 * FIELDS (ZONE)
 * quartz FIELDS (ZONE)
 * </pre>
 */
public final class ScheduleText {
  public static final String AT = "at ";
  public static final String EVERY = "every ";
  public static final String FROM = " from ";

  /** Precedes an expression in the dialect of Quartz. */
  public static final String QUARTZ = "quartz ";

  private static final Pattern CRON = Pattern.compile("(" + QUARTZ + ")?(.+) \\((.+)\\)");

  private sealed interface Form {
    Schedule schedule();
  }

  private record At(Instant time) implements Form {
    @Override
    public Schedule schedule() {
      return Schedule.at(time);
    }
  }

  private record Every(Duration period, Optional<Instant> start) implements Form {
    @Override
    public Schedule schedule() {
      return start
          .map(first -> Schedule.every(period, first))
          .orElseGet(() -> Schedule.every(period));
    }
  }

  private record Expression(boolean isQuartz, String fields, ZoneId zone) implements Form {
    @Override
    public Schedule schedule() {
      ScheduleAccess stored = ScheduleAccess.get();
      return isQuartz ? stored.quartz(fields, zone) : stored.cron(fields, zone);
    }

    Cron cron() {
      return isQuartz ? Cron.parseQuartz(fields, zone) : Cron.parse(fields, zone);
    }
  }

  private ScheduleText() {}

  /** The result is empty if this release does not know the form, or this JVM the zone. */
  private static Optional<Form> formOf(String text) {
    try {
      if (text.startsWith(AT)) {
        return Optional.of(new At(Instant.parse(text.substring(AT.length()))));
      } else if (text.startsWith(EVERY)) {
        String[] parts = text.substring(EVERY.length()).split(FROM, 2);
        Optional<Instant> start =
            parts.length == 2 ? Optional.of(Instant.parse(parts[1])) : Optional.empty();
        return Optional.of(new Every(Duration.parse(parts[0]), start));
      }
      Matcher cron = CRON.matcher(text);
      return cron.matches()
          ? Optional.of(
              new Expression(cron.group(1) != null, cron.group(2), ZoneId.of(cron.group(3))))
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static <F extends Form> Optional<F> as(Class<F> type, String text) {
    return formOf(text).filter(type::isInstance).map(type::cast);
  }

  /**
   * @throws IllegalArgumentException if this release or this JVM does not know the form or the zone
   */
  public static Schedule parse(String text) {
    String problem = "this instance cannot read the schedule " + text;
    Form form = formOf(text).orElseThrow(() -> new IllegalArgumentException(Printable.of(problem)));
    try {
      return form.schedule();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(Printable.of(problem), e);
    }
  }

  /** Returns the time of a {@link Schedule#at}, or nothing for a recurring schedule. */
  public static Optional<Instant> onlyTime(String text) {
    return as(At.class, text).map(At::time);
  }

  /** Returns the start of a period, or nothing if the schedule has no start. */
  public static Optional<Instant> start(String text) {
    return as(Every.class, text).flatMap(Every::start);
  }

  /** Whether two texts have the same period, and the second has a later start. */
  public static boolean hasLaterStart(String before, String after) {
    return as(Every.class, before)
            .map(Every::period)
            .equals(as(Every.class, after).map(Every::period))
        && start(before).flatMap(old -> start(after).filter(old::isBefore)).isPresent();
  }

  /**
   * Returns a text for people, such as {@code every 5 min} or {@code 0 2 * * * (UTC)}. An unknown
   * form stays as it is.
   */
  public static String display(String stored) {
    return as(Every.class, stored)
        .map(every ->
            EVERY
                + Durations.text(every.period())
                + every.start().map(start -> FROM + start).orElse(""))
        .orElseGet(() -> stored.replaceFirst("\\(Z\\)$", "(UTC)"));
  }

  /**
   * Returns the zone of a cron expression. The result is UTC for other schedules, and for a zone
   * that this JVM does not know.
   */
  public static ZoneId zone(String stored) {
    return as(Expression.class, stored).map(Expression::zone).orElse(ZoneOffset.UTC);
  }

  /** Whether two texts differ at most in spelling, as {@code Z} and {@code Etc/UTC} do. */
  public static boolean isSame(String one, String other) {
    return one.equals(other)
        || cronOf(one).flatMap(cron -> cronOf(other).filter(cron::hasSameTimes)).isPresent();
  }

  /**
   * Returns the cron expression. The result is empty for other schedules, and for an unknown form
   * or zone.
   */
  private static Optional<Cron> cronOf(String stored) {
    try {
      return as(Expression.class, stored).map(Expression::cron);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
