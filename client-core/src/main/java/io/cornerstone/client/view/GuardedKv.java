package io.cornerstone.client.view;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.prefix.KvView;
import io.cornerstone.client.internal.scan.Scan;
import io.cornerstone.client.kv.CompactOptions;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutAllResult;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.kv.ScanOptions;
import io.cornerstone.client.lease.LeaseId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/** Reads that go through a {@link RevisionGuard}. */
record GuardedKv(Kv kv, RevisionGuard guard) implements Kv, KvView {
  @Override
  public CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
    return requireNonNull(options, "options").revision() > 0
        ? kv.get(range, options)
        : guard.read(() -> kv.get(range, options), GetResult::revision, range);
  }

  /** Reads in pages. The first goes through the guard; the others read at its revision. */
  @Override
  public Flow.Publisher<KeyValue> scan(KeyRange range, ScanOptions options) {
    return Scan.publisher(
        () -> this::get, requireNonNull(range, "range"), requireNonNull(options, "options"));
  }

  @Override
  public CompletableFuture<PutResult> put(Bytes key, Bytes value, PutOptions options) {
    return guard.write(() -> kv.put(key, value, options), PutResult::revision);
  }

  @Override
  public CompletableFuture<PutAllResult> putAll(
      Iterable<? extends Map.Entry<Bytes, Bytes>> entries, LeaseId lease) {
    return guard.write(() -> kv.putAll(entries, lease), PutAllResult::revision);
  }

  @Override
  public CompletableFuture<DeleteResult> delete(KeyRange range, DeleteOptions options) {
    return guard.write(() -> kv.delete(range, options), DeleteResult::revision);
  }

  @Override
  public CompletableFuture<Header> compact(long revision, CompactOptions options) {
    return kv.compact(revision, options);
  }

  @Override
  public Kv withTimeout(Duration timeout) {
    return new GuardedKv(kv.withTimeout(timeout), guard);
  }

  @Override
  public KeyRange inStore(KeyRange range) {
    return KvView.inStore(kv, range);
  }
}
