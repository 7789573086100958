package io.cornerstone.recipes.sync;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One value that several processes read and change atomically.
 *
 * <pre>{@code
 * SharedValue<String> owner = new SharedValue<>(client, "shared/owner", Codec.UTF8);
 * owner.update(present -> present.orElse("nobody") + ", then host-1").join();
 * }</pre>
 *
 * <p>A change that fails with {@link io.cornerstone.client.IndeterminateException} may have taken
 * effect. It is not retried. Thread-safe.
 *
 * @param <T> the type of the value
 */
public final class SharedValue<T> {
  private final Client client;
  private final Bytes key;
  private final Codec<T> codec;

  /**
   * Creates an object for a value. Sends no request.
   *
   * @param name the key that holds the value; not empty
   */
  public SharedValue(Client client, String name, Codec<T> codec) {
    this.client = requireNonNull(client, "client");
    this.key = Bytes.of(Arguments.requireName(name));
    this.codec = requireNonNull(codec, "codec");
  }

  /** The current value; empty if there is none. */
  public CompletableFuture<Optional<T>> get() {
    return client.kv().get(key).thenApply(this::decode);
  }

  /** Replaces the value unconditionally. */
  public CompletableFuture<Void> set(T value) {
    return client.kv().put(key, codec.encode(value)).thenAccept(done -> {});
  }

  /** Removes the value. */
  public CompletableFuture<Void> clear() {
    return client.kv().delete(key).thenAccept(done -> {});
  }

  /**
   * Replaces the value by the result of a function of the current value. The function is called
   * again if another client has changed the value in the meantime, so it must have no side effects.
   *
   * <p>Fails with the exception of the function if it throws one.
   *
   * @return the new value
   */
  public CompletableFuture<T> update(Function<? super Optional<T>, ? extends T> change) {
    requireNonNull(change, "change");
    return replace(present -> Optional.of(change.apply(present))).thenApply(Optional::orElseThrow);
  }

  /**
   * As {@link #update}, but if the function returns empty, nothing is written and the result is
   * empty.
   */
  CompletableFuture<Optional<T>> replace(UnaryOperator<Optional<T>> change) {
    return client.kv().get(key).thenCompose(read -> replace(read, change));
  }

  private CompletableFuture<Optional<T>> replace(
      GetResult read, UnaryOperator<Optional<T>> change) {
    Optional<T> next = change.apply(decode(read));
    if (next.isEmpty()) {
      return ParkingFuture.completedFuture(next);
    }
    long modRevision = read.first().map(KeyValue::modRevision).orElse(0L);
    return client
        .txn()
        .when(Compare.modRevision(key, Relation.EQUAL, modRevision))
        .then(Op.put(key, codec.encode(next.get())))
        .otherwise(Op.get(key))
        .commit()
        .thenCompose(done ->
            done.succeeded() ? ParkingFuture.completedFuture(next) : replace(done.get(0), change));
  }

  private Optional<T> decode(GetResult read) {
    return read.first().map(kv -> codec.decode(kv.value()));
  }
}
