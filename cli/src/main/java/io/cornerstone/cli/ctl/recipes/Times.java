package io.cornerstone.cli.ctl.recipes;

import io.cornerstone.cli.inspect.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/** Writes times and durations in their two greatest units. Pure. */
record Times(Instant now) {
  String ago(Optional<Instant> time) {
    return time.map(this::ago).orElse("");
  }

  /** The clock of another host can be ahead. */
  String ago(Instant time) {
    return of(time.isAfter(now) ? Duration.ZERO : Duration.between(time, now)) + " ago";
  }

  /** Such as {@code for 5m3s}, for a state that has begun at a time. */
  String lasting(Instant since) {
    return "for " + of(since.isAfter(now) ? Duration.ZERO : Duration.between(since, now));
  }

  /** For a time at which something should happen. */
  String due(Instant time) {
    return time.isAfter(now)
        ? "in " + of(Duration.between(now, time))
        : "due for " + of(Duration.between(time, now));
  }

  static String exact(Instant time, ZoneId zone) {
    return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
        time.truncatedTo(ChronoUnit.SECONDS).atZone(zone));
  }

  /** Such as {@code 2030-01-07T02:00:00+01:00 (Monday in Europe/Berlin)}. */
  static String withWeekday(Instant time, ZoneId zone) {
    String day = time.atZone(zone).getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
    return "%s (%s in %s)".formatted(exact(time, zone), day, Phrases.zone(zone));
  }

  /** As {@link #of}, with fractions of a second for a short time. */
  static String fine(Duration time) {
    if (time.toMinutes() > 0 || (time.toNanosPart() == 0 && !time.isNegative())) {
      return of(time);
    }
    return time.toSeconds() < 1
        ? Math.max(0, time.toMillis()) + "ms"
        : time.toMillis() / 1000.0 + "s";
  }

  private static String of(Duration time) {
    if (time.toDays() > 0) {
      return time.toDays() + "d" + time.toHoursPart() + "h";
    } else if (time.toHours() > 0) {
      return time.toHours() + "h" + time.toMinutesPart() + "m";
    }
    return (time.toMinutes() > 0 ? time.toMinutes() + "m" : "") + time.toSecondsPart() + "s";
  }
}
