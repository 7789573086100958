package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/**
 * One attempt of {@link Stm#call}. Reads wait for the server, and include the attempt's own writes.
 * Writes are kept until the commit.
 *
 * <p>A read throws the {@link io.cornerstone.client.EtcdException} of its request, or the exception
 * of its codec. An interrupted read throws {@link CancellationException}, so that reads fit into
 * any lambda; {@code call} then throws {@link InterruptedException}.
 *
 * <p>Thread-safe. When the body has ended, all methods throw {@link IllegalStateException}.
 */
public final class BlockingTransaction {
  private final Attempt attempt;
  private volatile boolean wasInterrupted;

  BlockingTransaction(Attempt attempt) {
    this.attempt = attempt;
  }

  /** Reads the value of a typed key; empty if it does not exist. */
  public <T> Optional<T> get(StmKey<T> key) {
    return get(requireNonNull(key, "key").key()).map(key.codec()::decode);
  }

  /** Reads the value of a key; empty if it does not exist. */
  public Optional<Bytes> get(String key) {
    return get(Bytes.of(requireNonNull(key, "key")));
  }

  /** Reads the value of a key; empty if it does not exist. */
  public Optional<Bytes> get(Bytes key) {
    requireNonNull(key, "key");
    return await(attempt.get(key));
  }

  /** Reads several keys together, as {@link Transaction#getAll} describes. */
  @CanIgnoreReturnValue
  public <T> List<Optional<T>> getAll(List<? extends StmKey<? extends T>> keys) {
    requireNonNull(keys, "keys");
    return StmKey.decode(keys, await(attempt.getAll(StmKey.keysOf(keys))));
  }

  /** Reads the keys in a range, as {@link Transaction#range} describes. */
  public List<StmEntry> range(KeyRange range) {
    requireNonNull(range, "range");
    return await(attempt.range(range));
  }

  /** Writes a typed key, and detaches it from its lease. */
  public <T> void put(StmKey<T> key, T value) {
    put(requireNonNull(key, "key").key(), encode(key, value));
  }

  /** Writes a key, and detaches it from its lease. */
  public void put(String key, String value) {
    put(StmKey.of(key, Codec.UTF8), value);
  }

  /** Writes a key, and detaches it from its lease. */
  public void put(Bytes key, Bytes value) {
    put(key, value, LeaseId.NONE);
  }

  /** Writes a key and attaches it to a lease. */
  public void put(Bytes key, Bytes value, LeaseId lease) {
    attempt.writes().put(key, value, lease);
  }

  /** As {@link #putKeepingLease(Bytes, Bytes)}, for a typed key. */
  public <T> void putKeepingLease(StmKey<T> key, T value) {
    putKeepingLease(requireNonNull(key, "key").key(), encode(key, value));
  }

  /** Writes a key, which keeps its lease. A key that does not exist is created without one. */
  public void putKeepingLease(Bytes key, Bytes value) {
    attempt.writes().putKeepingLease(key, value);
  }

  /** Deletes a typed key. Does nothing if it does not exist. */
  public void delete(StmKey<?> key) {
    delete(requireNonNull(key, "key").key());
  }

  /** Deletes a key. Does nothing if it does not exist. */
  public void delete(String key) {
    delete(Bytes.of(requireNonNull(key, "key")));
  }

  /** Deletes a key. Does nothing if it does not exist. */
  public void delete(Bytes key) {
    attempt.writes().delete(key);
  }

  /** Discards all writes of this body so far. Those of an outer body stay. */
  public void discardWrites() {
    attempt.writes().discard();
  }

  /** Throws if a read was interrupted, even if the body has caught that. */
  void requireNoInterruptedRead() throws InterruptedException {
    if (wasInterrupted) {
      boolean _ = Thread.interrupted();
      throw new InterruptedException("interrupted during a read; nothing was written");
    }
  }

  private static <T> Bytes encode(StmKey<T> key, T value) {
    return key.codec().encode(requireNonNull(value, "value"));
  }

  private <T> T await(CompletableFuture<T> read) {
    try {
      attempt.mailbox().await(read);
    } catch (InterruptedException e) {
      wasInterrupted = true;
      Thread.currentThread().interrupt();
      throw new CancellationException("the read was interrupted");
    }
    return BlockingRun.outcomeOf(read);
  }
}
