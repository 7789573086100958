package io.cornerstone.client.internal.flow;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The outstanding demand of a subscriber. Any thread may add to it; one thread at a time takes from
 * it.
 */
public final class Demand {
  private final AtomicLong left = new AtomicLong();
  private final AtomicReference<@Nullable IllegalArgumentException> misuse =
      new AtomicReference<>();

  /**
   * Adds to the demand. {@link Long#MAX_VALUE} means unlimited. A request that is not positive is
   * recorded as an error.
   */
  public void add(long n) {
    if (n <= 0) {
      misuse.compareAndSet(
          null,
          new IllegalArgumentException(
              "the number of requested items must be positive (Reactive Streams, rule 3.9): " + n));
    } else {
      left.accumulateAndGet(n, (a, b) -> a + b < 0 ? Long.MAX_VALUE : a + b);
    }
  }

  /** Whether there is demand. */
  public boolean isPositive() {
    return left.get() > 0;
  }

  /** Takes one item of the demand; returns false if there is none. */
  public boolean take() {
    long before = left.get();
    if (before > 0 && before != Long.MAX_VALUE) {
      left.decrementAndGet();
    }
    return before > 0;
  }

  /** The error to signal to a subscriber that made an invalid request; null if there is none. */
  public @Nullable IllegalArgumentException misuse() {
    return misuse.get();
  }
}
