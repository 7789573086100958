package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.stm.BodyStages;
import io.cornerstone.client.lease.LeaseId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Shows an attempt to a body that composes futures. */
final class AsyncTransaction implements Transaction {
  private final Attempt attempt;
  private final BodyStages stages;

  AsyncTransaction(Attempt attempt, BodyStages stages) {
    this.attempt = attempt;
    this.stages = stages;
  }

  Attempt attempt() {
    return attempt;
  }

  @Override
  public CompletableFuture<Optional<Bytes>> get(Bytes key) {
    requireNonNull(key, "key");
    return stages.read(() -> attempt.get(key), found -> found);
  }

  /** Decodes within the read, so that the codec does not count as a stage of the user. */
  @Override
  public <T> CompletableFuture<Optional<T>> get(StmKey<T> key) {
    requireNonNull(key, "key");
    return stages.read(() -> attempt.get(key.key()), found -> found.map(key.codec()::decode));
  }

  @Override
  public <T> CompletableFuture<List<Optional<T>>> getAll(List<? extends StmKey<? extends T>> keys) {
    List<StmKey<? extends T>> copy = List.copyOf(requireNonNull(keys, "keys"));
    return stages.read(
        () -> attempt.getAll(StmKey.keysOf(copy)), found -> StmKey.decode(copy, found));
  }

  @Override
  public CompletableFuture<List<StmEntry>> range(KeyRange range) {
    requireNonNull(range, "range");
    return stages.read(() -> attempt.range(range), found -> found);
  }

  @Override
  public void put(Bytes key, Bytes value, LeaseId lease) {
    stages.write(() -> attempt.writes().put(key, value, lease));
  }

  @Override
  public void putKeepingLease(Bytes key, Bytes value) {
    stages.write(() -> attempt.writes().putKeepingLease(key, value));
  }

  @Override
  public void delete(Bytes key) {
    stages.write(() -> attempt.writes().delete(key));
  }

  @Override
  public void discardWrites() {
    stages.write(attempt.writes()::discard);
  }
}
