package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.recipes.internal.coordinator.Futures;
import io.cornerstone.recipes.sync.Counter;

/**
 * A {@link Counter} of a {@link Coordinator}. A change that throws {@link IndeterminateException}
 * or is interrupted may have taken effect.
 */
public final class CoordinatedCounter {
  private final Counter counter;

  CoordinatedCounter(Counter counter) {
    this.counter = counter;
  }

  /** The current number; 0 at first. */
  public long get() throws InterruptedException {
    return Futures.get(counter.get());
  }

  /** Adds a number, which may be negative, and returns the sum. */
  @CanIgnoreReturnValue
  public long add(long delta) throws InterruptedException {
    return Futures.get(counter.add(delta));
  }

  /** Adds 1, and returns the sum. */
  @CanIgnoreReturnValue
  public long increment() throws InterruptedException {
    return add(1);
  }

  /** Replaces the number if it is the expected one, and returns whether it was. */
  public boolean compareAndSet(long expected, long number) throws InterruptedException {
    return Futures.get(counter.compareAndSet(expected, number));
  }

  /** The asynchronous recipe. */
  public Counter async() {
    return counter;
  }
}
