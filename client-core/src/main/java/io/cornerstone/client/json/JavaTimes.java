package io.cornerstone.client.json;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the types of {@code java.time} in each form that one of the libraries writes: ISO text, the
 * numbers and arrays of Jackson, and the objects of Gson. A JSON value is a {@code String}, {@code
 * Number}, {@code List} or {@code Map}. Pure.
 */
final class JavaTimes {
  private static final int SECONDS_DIGITS_MAX = 19;
  private static final int NANO_DIGITS = 9;

  private static final Map<Class<?>, Function<Object, Object>> READERS =
      Map.ofEntries(
          Map.entry(Instant.class, JavaTimes::instant),
          Map.entry(Duration.class, JavaTimes::duration),
          Map.entry(LocalDate.class, JavaTimes::date),
          Map.entry(LocalTime.class, JavaTimes::time),
          Map.entry(LocalDateTime.class, JavaTimes::dateTime),
          Map.entry(OffsetDateTime.class, JavaTimes::offsetDateTime),
          Map.entry(OffsetTime.class, JavaTimes::offsetTime),
          Map.entry(ZonedDateTime.class, JavaTimes::zonedDateTime),
          Map.entry(ZoneId.class, JavaTimes::zone),
          Map.entry(ZoneOffset.class, JavaTimes::offset),
          Map.entry(Period.class, JavaTimes::period),
          Map.entry(Year.class, JavaTimes::year),
          Map.entry(YearMonth.class, JavaTimes::yearMonth),
          Map.entry(MonthDay.class, JavaTimes::monthDay),
          Map.entry(Month.class, JavaTimes::month));

  private JavaTimes() {}

  static Set<Class<?>> types() {
    return READERS.keySet();
  }

  /** Throws a {@link RuntimeException} if the value has none of the forms of the type. */
  static <T> T read(Class<T> type, Object json) {
    return type.cast(requireNonNull(READERS.get(type)).apply(json));
  }

  private static Instant instant(Object json) {
    return json instanceof String text ? Instant.parse(text) : Instant.EPOCH.plus(duration(json));
  }

  private static Duration duration(Object json) {
    if (json instanceof String text) {
      return Duration.parse(text);
    }
    // Jackson writes seconds with a fraction by default, and whole milliseconds as an option.
    if (json instanceof Number && decimal(json).scale() == 0 && decimal(json).signum() != 0) {
      throw new DateTimeException("the whole number " + json + " can be seconds or milliseconds");
    }
    return json instanceof Number
        ? Duration.ofSeconds(decimal(json).toBigInteger().longValueExact(), nanos(decimal(json)))
        : Duration.ofSeconds(
            decimal(field(json, "seconds")).longValueExact(), number(json, "nanos"));
  }

  private static LocalDate date(Object json) {
    return json instanceof String text
        ? LocalDate.parse(text)
        : LocalDate.of(part(json, 0, "year"), part(json, 1, "month"), part(json, 2, "day"));
  }

  private static LocalTime time(Object json) {
    if (json instanceof String text) {
      return LocalTime.parse(text);
    }
    int parts = json instanceof List<?> list ? list.size() : 4;
    return LocalTime.of(
        part(json, 0, "hour"),
        part(json, 1, "minute"),
        parts > 2 ? part(json, 2, "second") : 0,
        parts > 3 ? part(json, 3, "nano") : 0);
  }

  private static LocalDateTime dateTime(Object json) {
    if (json instanceof String text) {
      return LocalDateTime.parse(text);
    }
    return json instanceof List<?> list
        ? date(list).atTime(time(list.subList(3, list.size())))
        : date(field(json, "date")).atTime(time(field(json, "time")));
  }

  private static OffsetDateTime offsetDateTime(Object json) {
    if (json instanceof String text) {
      return OffsetDateTime.parse(text);
    }
    return json instanceof Number
        ? instant(json).atOffset(ZoneOffset.UTC)
        : dateTime(field(json, "dateTime")).atOffset(offset(field(json, "offset")));
  }

  private static OffsetTime offsetTime(Object json) {
    if (json instanceof String text) {
      return OffsetTime.parse(text);
    }
    return json instanceof List<?> list
        ? time(list.subList(0, list.size() - 1)).atOffset(offset(list.getLast()))
        : time(field(json, "time")).atOffset(offset(field(json, "offset")));
  }

  private static ZonedDateTime zonedDateTime(Object json) {
    if (json instanceof String text) {
      return ZonedDateTime.parse(text);
    }
    return offsetDateTime(json)
        .atZoneSameInstant(json instanceof Number ? ZoneOffset.UTC : zone(field(json, "zone")));
  }

  private static ZoneId zone(Object json) {
    Object id = json instanceof Map<?, ?> fields ? fields.get("id") : json;
    return id instanceof String text ? ZoneId.of(text) : offset(json);
  }

  private static ZoneOffset offset(Object json) {
    return json instanceof String text
        ? ZoneOffset.of(text)
        : ZoneOffset.ofTotalSeconds(number(json, "totalSeconds"));
  }

  private static Period period(Object json) {
    return json instanceof String text
        ? Period.parse(text)
        : Period.of(number(json, "years"), number(json, "months"), number(json, "days"));
  }

  private static Year year(Object json) {
    return Year.of(json instanceof Map ? number(json, "year") : decimal(json).intValueExact());
  }

  private static YearMonth yearMonth(Object json) {
    return json instanceof String text
        ? YearMonth.parse(text)
        : YearMonth.of(part(json, 0, "year"), part(json, 1, "month"));
  }

  private static MonthDay monthDay(Object json) {
    return json instanceof String text
        ? MonthDay.parse(text)
        : MonthDay.of(part(json, 0, "month"), part(json, 1, "day"));
  }

  private static Month month(Object json) {
    return json instanceof String text && !text.matches("\\d+")
        ? Month.valueOf(text)
        : Month.of(decimal(json).intValueExact());
  }

  /** An element of Jackson's array, or a field of Gson's object. */
  private static int part(Object json, int index, String name) {
    return json instanceof List<?> list
        ? decimal(list.get(index)).intValueExact()
        : number(json, name);
  }

  private static int number(Object json, String name) {
    return decimal(field(json, name)).intValueExact();
  }

  private static Object field(Object json, String name) {
    Object value = json instanceof Map<?, ?> fields ? fields.get(name) : null;
    if (value == null) {
      throw new DateTimeException("the time has no field " + name);
    }
    return value;
  }

  /** Refuses a large exponent, with which any calculation would take very long. */
  private static BigDecimal decimal(Object json) {
    BigDecimal value = new BigDecimal(String.valueOf(json));
    if (value.scale() > NANO_DIGITS
        || (long) value.precision() - value.scale() > SECONDS_DIGITS_MAX) {
      throw new DateTimeException("the number is no time: " + json);
    }
    return value;
  }

  private static int nanos(BigDecimal seconds) {
    return seconds.remainder(BigDecimal.ONE).movePointRight(NANO_DIGITS).intValueExact();
  }
}
