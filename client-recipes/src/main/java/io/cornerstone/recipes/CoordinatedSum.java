package io.cornerstone.recipes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.recipes.internal.coordinator.Context;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * A number that all instances add to, in one key or in {@linkplain Coordinator#shardedCounter
 * several}. A change that throws {@link IndeterminateException} or is interrupted may have taken
 * effect.
 *
 * <pre>{@code
 * CoordinatedSum orders = coordinator.shardedCounter("counters/orders", 16);
 * orders.add(3);
 * long total = orders.get();
 * }</pre>
 */
public sealed class CoordinatedSum permits CoordinatedCounter {
  private final Context context;
  private final Supplier<CompletableFuture<Long>> reader;
  private final LongFunction<CompletableFuture<Long>> adder;

  CoordinatedSum(
      Context context,
      Supplier<CompletableFuture<Long>> reader,
      LongFunction<CompletableFuture<Long>> adder) {
    this.context = context;
    this.reader = reader;
    this.adder = adder;
  }

  /** The current number; 0 at first. */
  public long get() throws InterruptedException {
    return context.get(reader.get());
  }

  /** Adds a number, which may be negative, and returns the sum. */
  @CanIgnoreReturnValue
  public long add(long delta) throws InterruptedException {
    return context.get(adder.apply(delta));
  }

  /** Adds 1, and returns the sum. */
  @CanIgnoreReturnValue
  public long increment() throws InterruptedException {
    return add(1);
  }
}
