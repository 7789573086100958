package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.TimeLimits;
import java.time.Duration;
import java.util.Locale;

/** The bounds of the durations in a {@link ClientConfig}. */
enum DurationBounds {
  CALL_TIMEOUT("callTimeout", Duration.ofMillis(1), Duration.ofDays(1)),
  CONNECT_TIMEOUT("connectTimeout", Duration.ofMillis(1), Duration.ofHours(1)),
  PING_INTERVAL("pingInterval", Duration.ofSeconds(1), Duration.ofDays(1)),
  PING_TIMEOUT("pingTimeout", Duration.ofMillis(1), Duration.ofHours(1)),
  BACKOFF_FIRST("first", Duration.ofMillis(1), Duration.ofMinutes(10)),
  BACKOFF_MAX("max", Duration.ofMillis(1), Duration.ofMinutes(10)),
  MEMBER_SYNC_INTERVAL("memberSyncInterval", Duration.ofSeconds(1), Duration.ofDays(1)),
  TOKEN_TTL("tokenTtl", Duration.ofSeconds(2), Duration.ofDays(365));

  private final String property;
  private final Duration min;
  private final Duration max;

  DurationBounds(String property, Duration min, Duration max) {
    this.property = property;
    this.min = min;
    this.max = max;
  }

  /** The name of the setting in files. */
  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Checks an argument of the API, and returns it. */
  Duration check(Duration value) {
    check(requireNonNull(value, property), property);
    return value;
  }

  /** Checks a value; the message calls it by this name. */
  void check(Duration value, String name) {
    boolean isOff = this == MEMBER_SYNC_INTERVAL && value.isZero();
    if (!isOff && (value.compareTo(min) < 0 || value.compareTo(max) > 0)) {
      throw new IllegalArgumentException(
          "%s must be %sfrom %s to %s, not %s"
              .formatted(
                  name,
                  this == MEMBER_SYNC_INTERVAL ? "0s for off, or " : "",
                  text(min),
                  text(max),
                  text(value)));
    }
  }

  /** The value in the format of files. */
  private static String text(Duration value) {
    long millis = TimeLimits.millis(value);
    boolean fitsMillis = millis != Long.MAX_VALUE && millis != Long.MIN_VALUE;
    if (fitsMillis && (millis % 1000 != 0 || value.isZero())) {
      return millis + "ms";
    }
    return value.toSeconds() % 3600 == 0 ? value.toHours() + "h" : value.toSeconds() + "s";
  }
}
