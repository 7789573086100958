package io.cornerstone.recipes.sync;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * An integer that several processes change atomically. It is stored as decimal text and starts at
 * 0.
 *
 * <p>Concurrent additions on one object share a request, so use one object per process. If many
 * processes add different amounts at the same time, a {@link ShardedCounter} is faster.
 *
 * <p>A change that fails with {@link io.cornerstone.client.IndeterminateException} may have taken
 * effect. It is not retried, since the counter might change twice. Thread-safe.
 */
public final class Counter {
  private final SharedValue<Long> value;
  private final Additions additions;

  private record OneKey(Bytes key) implements Additions.Layout {
    @Override
    public Bytes choose(GetResult read) {
      return key;
    }

    @Override
    public Guesses guess(long known, long drift, long amount) {
      return Guesses.around(known, drift, amount);
    }

    @Override
    public List<Op> reads() {
      return List.of();
    }

    @Override
    public long total(TxnResult write, long number) {
      return number;
    }
  }

  /**
   * Creates a counter object. Sends no request.
   *
   * @param name the key that holds the number; not empty
   */
  public Counter(Client client, String name) {
    this.value = new SharedValue<>(client, name, new StoredNumber(name));
    Bytes key = Bytes.of(name);
    this.additions = new Additions(client, KeyRange.single(key), new OneKey(key));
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
    return additions.add(delta);
  }

  /**
   * Replaces the number if it is the expected one. A counter without a key has the number 0.
   *
   * @return whether the number was replaced
   */
  public CompletableFuture<Boolean> compareAndSet(long expected, long number) {
    AtomicInteger matches = new AtomicInteger();
    // If another writer has just stored this very number, all its rivals would write again in turn.
    BooleanSupplier isStoredByOther = () -> expected == number && matches.get() > 1;
    return value
        .replace(present -> {
          if (present.orElse(0L) != expected) {
            return Optional.empty();
          }
          matches.incrementAndGet();
          return isStoredByOther.getAsBoolean() ? Optional.empty() : Optional.of(number);
        })
        .thenApply(written -> written.isPresent() || isStoredByOther.getAsBoolean());
  }

  /** Adds 1. @return the new number */
  public CompletableFuture<Long> increment() {
    return add(1);
  }
}
