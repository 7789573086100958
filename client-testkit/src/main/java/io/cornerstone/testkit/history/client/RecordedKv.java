package io.cornerstone.testkit.history.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.bulk.BulkPut;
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
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.testkit.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

/** Reads and writes that are recorded. */
record RecordedKv(Kv kv, Supplier<Txn> txns, Keyspace keys, History<Op> calls, String process)
    implements Kv {
  @Override
  public CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
    Op get = Op.get(range, options);
    return KvModel.isLinearizable(get)
        ? calls.callAsync(process, get, () -> kv.get(range, options))
        : kv.get(range, options);
  }

  @Override
  public Flow.Publisher<KeyValue> scan(KeyRange range, ScanOptions options) {
    return kv.scan(range, options);
  }

  @Override
  public CompletableFuture<PutResult> put(Bytes key, Bytes value, PutOptions options) {
    return calls.callAsync(process, Op.put(key, value, options), () -> kv.put(key, value, options));
  }

  /** Sends the same requests as the client, and records each of them. */
  @Override
  public CompletableFuture<PutAllResult> putAll(
      Iterable<? extends Map.Entry<Bytes, Bytes>> entries, LeaseId lease) {
    PutOptions options = PutOptions.DEFAULT.withLease(lease);
    return BulkPut.inBatches(
        batch -> putBatch(batch, options),
        requireNonNull(entries, "entries"),
        keys.callbackExecutor());
  }

  private CompletableFuture<Header> putBatch(
      List<Map.Entry<Bytes, Bytes>> batch, PutOptions options) {
    if (batch.size() == 1) {
      Map.Entry<Bytes, Bytes> only = batch.get(0);
      return put(only.getKey(), only.getValue(), options).thenApply(PutResult::header);
    }
    List<Op> puts =
        batch.stream().<Op>map(entry -> Op.put(entry.getKey(), entry.getValue(), options)).toList();
    return txns.get().then(puts).commit().thenApply(TxnResult::header);
  }

  @Override
  public CompletableFuture<DeleteResult> delete(KeyRange range, DeleteOptions options) {
    return calls.callAsync(process, Op.delete(range, options), () -> kv.delete(range, options));
  }

  @Override
  public CompletableFuture<Header> compact(long revision, CompactOptions options) {
    return kv.compact(revision, options);
  }

  @Override
  public Kv withTimeout(Duration timeout) {
    return new RecordedKv(
        kv.withTimeout(timeout), () -> txns.get().withTimeout(timeout), keys, calls, process);
  }
}
