package io.cornerstone.client.view;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.bulk.BulkPut;
import io.cornerstone.client.internal.prefix.KvView;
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

/** The keys and values of a {@link Namespace}. */
record PrefixedKv(Kv kv, Prefix prefix) implements Kv, KvView {
  @Override
  public CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
    return MappedFuture.ofPure(kv.get(prefix.add(range), options), prefix::strip);
  }

  @Override
  public Flow.Publisher<KeyValue> scan(KeyRange range, ScanOptions options) {
    Flow.Publisher<KeyValue> publisher = kv.scan(prefix.add(range), options);
    return subscriber -> publisher.subscribe(new MappedSubscriber<>(subscriber, prefix::strip));
  }

  @Override
  public CompletableFuture<PutResult> put(Bytes key, Bytes value, PutOptions options) {
    return MappedFuture.ofPure(kv.put(prefix.add(key), value, options), prefix::strip);
  }

  @Override
  public CompletableFuture<PutAllResult> putAll(
      Iterable<? extends Map.Entry<Bytes, Bytes>> entries, LeaseId lease) {
    requireNonNull(entries, "entries");
    return kv.putAll(BulkPut.<Bytes>mapped(entries, prefix::add, value -> value), lease);
  }

  @Override
  public CompletableFuture<DeleteResult> delete(KeyRange range, DeleteOptions options) {
    return MappedFuture.ofPure(kv.delete(prefix.add(range), options), prefix::strip);
  }

  @Override
  public CompletableFuture<Header> compact(long revision, CompactOptions options) {
    return kv.compact(revision, options);
  }

  @Override
  public Kv withTimeout(Duration timeout) {
    return new PrefixedKv(kv.withTimeout(timeout), prefix);
  }

  @Override
  public KeyRange inStore(KeyRange range) {
    return KvView.inStore(kv, prefix.add(range));
  }
}
