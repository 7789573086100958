package io.cornerstone.recipes.sync;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import java.util.concurrent.CompletableFuture;

/**
 * An integer that several processes change atomically. It is stored as decimal text and starts at
 * 0.
 *
 * <p>A change that fails with {@link io.cornerstone.client.IndeterminateException} may have taken
 * effect. It is not retried, since the counter might change twice. Thread-safe.
 */
public final class Counter {
  private final SharedValue<Long> value;

  /**
   * Creates a counter object. Sends no request.
   *
   * @param name the key that holds the number; not empty
   */
  public Counter(Client client, String name) {
    this.value = new SharedValue<>(client, name, Codec.DECIMAL);
  }

  /** The current number. */
  public CompletableFuture<Long> get() {
    return value.get().thenApply(number -> number.orElse(0L));
  }

  /** Replaces the number. */
  public CompletableFuture<Void> set(long number) {
    return value.set(number);
  }

  /**
   * Adds {@code delta}, which may be negative. Fails with {@link ArithmeticException} if the result
   * does not fit into a {@code long}; the counter then keeps its number.
   *
   * @return the new number
   */
  public CompletableFuture<Long> add(long delta) {
    return value.update(number -> Math.addExact(number.orElse(0L), delta));
  }

  /**
   * Replaces the number if it is the expected one. A counter without a key has the number 0.
   *
   * @return whether the number was replaced
   */
  public CompletableFuture<Boolean> compareAndSet(long expected, long number) {
    return value.setIf(present -> present.orElse(0L) == expected, number);
  }

  /** Adds 1. @return the new number */
  public CompletableFuture<Long> increment() {
    return add(1);
  }
}
