package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One attempt of a transaction. Reads go to the server and include the attempt's own writes. Writes
 * are kept until the commit.
 *
 * <p>Valid during one run of the body. A write after the {@linkplain Stm#run end of the body}
 * throws {@link IllegalStateException}, and so does a read once the attempt commits or has failed.
 * Thread-safe.
 */
public interface Transaction {
  /** Reads the value of a key; empty if it does not exist. */
  CompletableFuture<Optional<Bytes>> get(Bytes key);

  /** Reads the value of a key; empty if it does not exist. */
  default CompletableFuture<Optional<Bytes>> get(String key) {
    return get(Bytes.of(requireNonNull(key, "key")));
  }

  /** Reads the value of a typed key; empty if it does not exist. Fails if the codec throws. */
  default <T> CompletableFuture<Optional<T>> get(StmKey<T> key) {
    return get(requireNonNull(key, "key").key()).thenApply(found -> found.map(key.codec()::decode));
  }

  /**
   * Reads several keys at one revision, and returns their values in the same order. A request has
   * up to 128 keys, or fewer if the server refuses that many.
   *
   * <p>The keys may have different types. Except with {@link Isolation#READ_COMMITTED}, a later
   * {@code get} of one of them needs no request, and a key that was read before keeps its value.
   */
  default <T> CompletableFuture<List<Optional<T>>> getAll(
      List<? extends StmKey<? extends T>> keys) {
    List<StmKey<? extends T>> copy = List.copyOf(requireNonNull(keys, "keys"));
    List<CompletableFuture<Optional<Bytes>>> reads =
        copy.stream().map(key -> get(key.key())).toList();
    return ParkingFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> StmKey.decode(copy, reads.stream().map(Waiting::join).toList()));
  }

  /**
   * Reads the keys in a range, in ascending order.
   *
   * <p>The commit has a condition for each key found and one for the range. They count towards the
   * server's limit of operations per transaction (128 by default, less the conditions of guards);
   * above it, the commit is refused with {@code TOO_MANY_OPS}.
   */
  CompletableFuture<List<StmEntry>> range(KeyRange range);

  /** Writes a key, and detaches it from its lease. */
  default void put(Bytes key, Bytes value) {
    put(key, value, LeaseId.NONE);
  }

  /** Writes a key, and detaches it from its lease. */
  default void put(String key, String value) {
    put(Bytes.of(requireNonNull(key, "key")), Bytes.of(requireNonNull(value, "value")));
  }

  /** Writes a key and attaches it to a lease. */
  void put(Bytes key, Bytes value, LeaseId lease);

  /** Writes a typed key, and detaches it from its lease. */
  default <T> void put(StmKey<T> key, T value) {
    put(requireNonNull(key, "key").key(), key.codec().encode(requireNonNull(value, "value")));
  }

  /**
   * Writes a key, which keeps its lease. A key that does not exist is created without one.
   *
   * @throws UnsupportedOperationException in an implementation of the user that lacks this method
   */
  default void putKeepingLease(Bytes key, Bytes value) {
    throw new UnsupportedOperationException(
        getClass().getName() + " must override putKeepingLease");
  }

  /** As {@link #putKeepingLease(Bytes, Bytes)}, for a typed key. */
  default <T> void putKeepingLease(StmKey<T> key, T value) {
    putKeepingLease(
        requireNonNull(key, "key").key(), key.codec().encode(requireNonNull(value, "value")));
  }

  /** Deletes a key. Does nothing if it does not exist. */
  void delete(Bytes key);

  /** Deletes a key. Does nothing if it does not exist. */
  default void delete(String key) {
    delete(Bytes.of(requireNonNull(key, "key")));
  }

  /** Deletes a typed key. Does nothing if it does not exist. */
  default void delete(StmKey<?> key) {
    delete(requireNonNull(key, "key").key());
  }

  /** Discards all writes so far, so that the transaction changes nothing. */
  void discardWrites();
}
