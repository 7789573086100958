package io.cornerstone.internal.environment;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.internal.text.Durations;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Converts the durations that users pass, which can be as long as {@code ChronoUnit.FOREVER}. A
 * timeout, wait or back-off saturates. A value that cannot be stored is refused with its limit.
 */
public final class TimeLimits {
  /** The longest wait, 73 years. Its sum with a clock or with another wait does not overflow. */
  public static final long NANOS_MAX = Long.MAX_VALUE / 4;

  /** The longest TTL of a lease that etcd grants, 285 years. */
  public static final Duration TTL_MAX = Duration.ofSeconds(9_000_000_000L);

  private TimeLimits() {}

  /** Converts a wait, and saturates at {@link #NANOS_MAX}. The sign is kept. */
  public static long nanos(Duration wait) {
    return nanos(TimeUnit.NANOSECONDS.convert(wait));
  }

  /** As {@link #nanos(Duration)}, for a wait in nanoseconds. */
  public static long nanos(long waitNanos) {
    return Math.max(-NANOS_MAX, Math.min(waitNanos, NANOS_MAX));
  }

  /** Saturates at the limits of {@code long}, so the result must not be added to a clock. */
  public static long millis(Duration time) {
    return TimeUnit.MILLISECONDS.convert(time);
  }

  /** Returns the value, or throws {@link IllegalArgumentException} if it exceeds the limit. */
  @CanIgnoreReturnValue
  public static Duration requireAtMost(Duration value, Duration limit, String parameter) {
    if (value.compareTo(limit) > 0) {
      throw new IllegalArgumentException(refusal(value, limit, parameter));
    }
    return value;
  }

  /** The message for a value that exceeds its limit. */
  public static String refusal(Duration value, Duration limit, String parameter) {
    return parameter + " must be at most " + Durations.text(limit) + ": " + Durations.text(value);
  }
}
