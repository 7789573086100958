package io.cornerstone.recipes.sync;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.util.concurrent.CompletableFuture;

/**
 * A counter for many processes that add at the same time. Its value is the sum of several keys, and
 * each object writes a key of its own, so writers do not repeat their requests as those of a {@link
 * Counter} do. It starts at 0 and cannot be set.
 *
 * <pre>{@code
 * ShardedCounter orders = new ShardedCounter(client, "counters/orders", 16);
 * long number = orders.increment().join(); // No other increment gets this number.
 * }</pre>
 *
 * <p>Each addition is atomic and returns the exact sum, which it reads in the same transaction.
 * Concurrent calls on one object share a request, so use one object per process. An addition that
 * fails with {@link io.cornerstone.client.IndeterminateException} may have taken effect, and is not
 * retried.
 *
 * <p>For the name {@code a}, the keys are {@code a/shard-0} and so on, with decimal text. Other
 * keys, and values that are no such number, are ignored. A {@code Counter} with the same name is
 * another counter. Thread-safe.
 */
public final class ShardedCounter {
  private final Client client;
  private final Shards shards;
  private final Additions additions;

  /**
   * Creates a counter object. Sends no request.
   *
   * @param name what the processes agree on; not empty
   * @param shards how many keys this object chooses from, 1 to 256. Use at least the number of
   *     processes that add at the same time; each call reads all keys. Processes need not agree.
   */
  public ShardedCounter(Client client, String name, int shards) {
    Arguments.requireInRange(shards, 1, Shards.COUNT_MAX, "shards");
    this.client = requireNonNull(client, "client");
    this.shards = new Shards(Arguments.requireName(name), shards);
    this.additions = new Additions(client, this.shards.range(), this.shards);
  }

  /** The current number. */
  public CompletableFuture<Long> get() {
    return client.kv().get(shards.range()).thenApply(shards::total);
  }

  /**
   * Adds {@code delta}, which may be negative. Fails with {@link ArithmeticException}, and changes
   * nothing, if the magnitude of one key would reach 2<sup>55</sup>.
   *
   * @return the new number
   */
  public CompletableFuture<Long> add(long delta) {
    return additions.add(delta);
  }

  /** Adds 1, and returns the new number. */
  public CompletableFuture<Long> increment() {
    return add(1);
  }
}
