package io.cornerstone.recipes.internal.coordinator;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The end of a wait, on the monotonic clock. */
public record Deadline(long startNanos, Duration timeout) {
  /** A deadline that never passes. */
  public static Deadline never() {
    return after(Duration.ofNanos(Long.MAX_VALUE));
  }

  public static Deadline after(Duration timeout) {
    return new Deadline(System.nanoTime(), timeout);
  }

  public long leftNanos() {
    return Math.max(0, TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - startNanos));
  }
}
