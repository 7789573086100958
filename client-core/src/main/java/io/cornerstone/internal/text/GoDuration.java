package io.cornerstone.internal.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations in the format of etcd's and etcdctl's flags: {@code 1h30m}, {@code 1.5s}, {@code
 * 100ms}, {@code 0}.
 */
public final class GoDuration {
  /** The longest text of a duration. The time to parse a number grows with its length squared. */
  public static final int LENGTH_MAX = 100;

  private static final Pattern PART =
      Pattern.compile("([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(ns|us|\u00b5s|\u03bcs|ms|s|m|h)");
  private static final Pattern WHOLE = Pattern.compile("[-+]?(?:" + PART.pattern() + ")++");
  private static final Map<String, Long> UNIT_NANOS =
      Map.of(
          "ns", 1L,
          "us", 1_000L,
          "\u00b5s", 1_000L,
          "\u03bcs", 1_000L,
          "ms", 1_000_000L,
          "s", 1_000_000_000L,
          "m", 60_000_000_000L,
          "h", 3_600_000_000_000L);

  private GoDuration() {}

  /**
   * Returns the duration; empty if the text is not a duration, is too long, or exceeds 292 years.
   */
  public static Optional<Duration> parse(String text) {
    if (text.equals("0")) {
      return Optional.of(Duration.ZERO);
    }
    if (text.length() > LENGTH_MAX || !WHOLE.matcher(text).matches()) {
      return Optional.empty();
    }
    BigDecimal nanos = BigDecimal.ZERO;
    Matcher parts = PART.matcher(text);
    while (parts.find()) {
      long unit = UNIT_NANOS.getOrDefault(parts.group(2), 0L);
      String number = parts.group(1);
      nanos = nanos.add(new BigDecimal(number).multiply(BigDecimal.valueOf(unit)));
    }
    if (nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      return Optional.empty();
    }
    Duration length = Duration.ofNanos(nanos.longValue());
    return Optional.of(text.startsWith("-") ? length.negated() : length);
  }

  /** Names the limit that a refused text exceeds, as the end of a message; empty if none. */
  public static String limitHint(String text) {
    if (text.length() > LENGTH_MAX) {
      return " (at most " + LENGTH_MAX + " characters)";
    }
    return WHOLE.matcher(text).matches() && parse(text).isEmpty() ? " (at most 292 years)" : "";
  }
}
