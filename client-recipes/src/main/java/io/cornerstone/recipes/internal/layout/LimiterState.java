package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/**
 * The value of the key {@code <name>!limiter}. Pure. Times are nanoseconds since the epoch. Values
 * sort by {@code spentNanos}, so that a transaction can compare it.
 *
 * @param spentNanos the time up to which permits are handed out; in the future while callers wait
 * @param writtenNanos the time of the last writer
 * @param rate the limit of the last writer
 */
public record LimiterState(long spentNanos, long writtenNanos, Rate rate) {
  private static final String SUFFIX = "!limiter";

  /** In the year 2200. */
  private static final long NANOS_MAX = 7_258_118_400_000_000_000L;

  /** Throws {@link IllegalArgumentException} for a time that no clock shows. */
  public LimiterState {
    if (Math.min(spentNanos, writtenNanos) < 0 || Math.max(spentNanos, writtenNanos) > NANOS_MAX) {
      throw new IllegalArgumentException("a time of a rate limiter is not within 1970 to 2200");
    }
  }

  public static Bytes key(String name) {
    return Bytes.of(name + SUFFIX);
  }

  /** The name of the limiter, if a key has the form of one. */
  public static Optional<String> nameOf(Bytes key) {
    return KeyParts.nameBefore(key, SUFFIX);
  }

  /** Empty for a value of another version, or of something else. */
  public static Optional<LimiterState> decode(Bytes value) {
    return Fields.decodeVersioned(
        value,
        fields ->
            new LimiterState(
                fields.number("spent"),
                fields.number("written"),
                new Rate(
                    fields.count("permits"),
                    Duration.ofNanos(fields.number("period")),
                    fields.count("burst"))));
  }

  /** Sorts after the values that have spent at most this time, and before all others. */
  public static Bytes above(long spentNanos) {
    return start(spentNanos + 1).encodeVersioned();
  }

  public static long nanosOf(Instant time) {
    return ChronoUnit.NANOS.between(Instant.EPOCH, time);
  }

  public Bytes encode() {
    return start(spentNanos)
        .with("written", writtenNanos)
        .with("permits", rate.permits())
        .with("period", rate.period().toNanos())
        .with("burst", rate.burst())
        .encodeVersioned();
  }

  /** How many permits are free at a time. A negative number of them is reserved ahead. */
  public long available(Instant now) {
    return Math.min(rate.burst(), Math.floorDiv(nanosOf(now) - spentNanos, rate.intervalNanos()));
  }

  private static Fields start(long spentNanos) {
    return new Fields().with("spent", String.format(Locale.ROOT, "%019d", spentNanos));
  }
}
