package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.text.Durations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Options of optimistic transactions. Immutable; start from {@link #DEFAULT}. */
public final class StmOptions {
  /** {@link Isolation#SERIALIZABLE_SNAPSHOT}, 64 attempts, pauses of up to 2 ms to 250 ms. */
  public static final StmOptions DEFAULT =
      new StmOptions(
          Isolation.SERIALIZABLE_SNAPSHOT, 64, Duration.ofMillis(2), Duration.ofMillis(250));

  private final Isolation isolation;
  private final int attemptsMax;
  private final Duration backoffFirst;
  private final Duration backoffMax;

  private StmOptions(Isolation isolation, int attemptsMax, Duration first, Duration max) {
    if (attemptsMax < 1) {
      throw new IllegalArgumentException("attemptsMax must be positive: " + attemptsMax);
    }
    requireNonNull(first, "first");
    requireNonNull(max, "max");
    if (first.isNegative() || first.isZero() || max.compareTo(first) < 0) {
      throw new IllegalArgumentException(
          "first must be positive and not above max: "
              + Durations.text(first)
              + ", "
              + Durations.text(max));
    }
    this.isolation = requireNonNull(isolation, "isolation");
    this.attemptsMax = attemptsMax;
    this.backoffFirst = first;
    this.backoffMax = max;
  }

  /** Sets the isolation. */
  public StmOptions withIsolation(Isolation isolation) {
    return new StmOptions(isolation, attemptsMax, backoffFirst, backoffMax);
  }

  /**
   * Sets how often the body may run before the transaction fails with {@link ContendedException}.
   *
   * @throws IllegalArgumentException if the number is not positive
   */
  public StmOptions withAttemptsMax(int attemptsMax) {
    return new StmOptions(isolation, attemptsMax, backoffFirst, backoffMax);
  }

  /**
   * Sets the upper bound of the random pause between attempts.
   *
   * @param first the bound after the first conflict; it doubles with each further one
   * @param max the greatest bound
   * @throws IllegalArgumentException if {@code first} is not positive or above {@code max}
   */
  public StmOptions withBackoff(Duration first, Duration max) {
    return new StmOptions(isolation, attemptsMax, first, max);
  }

  /** The isolation. */
  public Isolation isolation() {
    return isolation;
  }

  /** How often the body may run. */
  public int attemptsMax() {
    return attemptsMax;
  }

  /** The bound of the pause after the first conflict. */
  public Duration backoffFirst() {
    return backoffFirst;
  }

  /** The greatest bound of a pause. */
  public Duration backoffMax() {
    return backoffMax;
  }

  private List<Object> settings() {
    return List.of(isolation, attemptsMax, backoffFirst, backoffMax);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof StmOptions options && settings().equals(options.settings());
  }

  @Override
  public int hashCode() {
    return settings().hashCode();
  }

  @Override
  public String toString() {
    return "StmOptions" + settings();
  }
}
