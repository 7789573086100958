package io.cornerstone.recipes.internal.plumbing;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Durations;
import java.time.Duration;

/** Checks what users pass. Each check returns its argument, or throws with the parameter's name. */
public final class Arguments {
  private Arguments() {}

  @CanIgnoreReturnValue
  public static String requireName(String name) {
    checkArgument(!requireNonNull(name, "name").isEmpty(), "name must not be empty");
    return name;
  }

  @CanIgnoreReturnValue
  public static int requireInRange(int number, int min, int max, String parameter) {
    checkArgument(
        number >= min && number <= max,
        "%s must be from %s to %s: %s",
        parameter,
        min,
        max,
        number);
    return number;
  }

  @CanIgnoreReturnValue
  public static <N extends Number> N requirePositive(N number, String parameter) {
    checkArgument(number.longValue() > 0, "%s must be positive: %s", parameter, number);
    return number;
  }

  @CanIgnoreReturnValue
  public static Duration requirePositive(Duration duration, String parameter) {
    boolean isPositive = requireNonNull(duration, parameter).compareTo(Duration.ZERO) > 0;
    if (!isPositive) {
      throw new IllegalArgumentException(
          parameter + " must be positive: " + Durations.text(duration));
    }
    return duration;
  }

  /** For a duration that becomes the TTL of a lease. */
  @CanIgnoreReturnValue
  public static Duration requireTtl(Duration ttl, String parameter) {
    return TimeLimits.requireAtMost(requirePositive(ttl, parameter), TimeLimits.TTL_MAX, parameter);
  }

  /** For a limit on work, on a call or on closing, which nothing could meet if it were zero. */
  @CanIgnoreReturnValue
  public static Duration requireTimeout(Duration timeout) {
    return requirePositive(timeout, "timeout");
  }

  /** For a delay, which counts as zero if it is negative. */
  public static Duration atLeastZero(Duration delay) {
    return requireNonNull(delay, "delay").isNegative() ? Duration.ZERO : delay;
  }

  /** For the timeout of a wait. Zero is the shortest one, and is returned as it is. */
  @CanIgnoreReturnValue
  public static Duration requireWait(Duration timeout) {
    return requireNotNegative(timeout, "timeout");
  }

  @CanIgnoreReturnValue
  public static <N extends Number> N requireNotNegative(N number, String parameter) {
    checkArgument(number.longValue() >= 0, "%s must not be negative: %s", parameter, number);
    return number;
  }

  @CanIgnoreReturnValue
  public static Duration requireNotNegative(Duration duration, String parameter) {
    boolean isNegative = requireNonNull(duration, parameter).isNegative();
    if (isNegative) {
      throw new IllegalArgumentException(
          parameter + " must not be negative: " + Durations.text(duration));
    }
    return duration;
  }
}
