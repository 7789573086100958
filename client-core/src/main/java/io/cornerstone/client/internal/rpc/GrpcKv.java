package io.cornerstone.client.internal.rpc;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.bulk.BulkPut;
import io.cornerstone.client.internal.scan.Scan;
import io.cornerstone.client.internal.scan.StreamedPages;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.CallTimeout;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.internal.wire.TxnWire;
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
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * {@link Kv} over gRPC.
 *
 * @param hasNoStreams whether a server has answered that it does not support RangeStream
 */
public record GrpcKv(Transport transport, CallTimeout timeout, AtomicBoolean hasNoStreams)
    implements Kv {
  private static final CallSpec<PutRequest, PutResponse, PutResult> PUT =
      CallSpec.write(KVGrpc.getPutMethod(), KvWire::putResult);
  private static final CallSpec<PutRequest, PutResponse, Header> BATCH_OF_ONE =
      CallSpec.write(KVGrpc.getPutMethod(), answer -> KvWire.header(answer.getHeader()));
  private static final CallSpec<TxnRequest, TxnResponse, Header> BATCH =
      CallSpec.write(KVGrpc.getTxnMethod(), answer -> KvWire.header(answer.getHeader()));

  public GrpcKv(Transport transport, CallTimeout timeout) {
    this(transport, timeout, new AtomicBoolean());
  }

  @Override
  public CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
    return paged().get(requireNonNull(range, "range"), requireNonNull(options, "options"));
  }

  @Override
  public Flow.Publisher<KeyValue> scan(KeyRange range, ScanOptions options) {
    return Scan.publisher(
        () -> new StreamedPages(transport, timeout.duration(), paged()::page, hasNoStreams),
        requireNonNull(range, "range"),
        requireNonNull(options, "options"));
  }

  private PagedCalls paged() {
    return new PagedCalls(transport, timeout);
  }

  @Override
  public CompletableFuture<PutResult> put(Bytes key, Bytes value, PutOptions options) {
    return transport.call(
        PUT,
        KvWire.put(
            requireNonNull(key, "key"),
            requireNonNull(value, "value"),
            requireNonNull(options, "options")),
        timeout);
  }

  @Override
  public CompletableFuture<PutAllResult> putAll(
      Iterable<? extends Map.Entry<Bytes, Bytes>> entries, LeaseId lease) {
    PutOptions options = PutOptions.DEFAULT.withLease(lease);
    return BulkPut.inBatches(
        batch -> putBatch(batch, options),
        requireNonNull(entries, "entries"),
        transport.callbacks());
  }

  /** Completes on the client loop, since the caller may wait on the only callback thread. */
  private CompletableFuture<Header> putBatch(
      List<Map.Entry<Bytes, Bytes>> batch, PutOptions options) {
    if (batch.size() == 1) { // The largest value that fits into a put is too large for a txn.
      PutRequest put = KvWire.put(batch.get(0).getKey(), batch.get(0).getValue(), options);
      return transport.callPart(BATCH_OF_ONE, put, timeout, 0);
    }
    List<Op> puts =
        batch.stream().<Op>map(entry -> Op.put(entry.getKey(), entry.getValue(), options)).toList();
    return transport.callPart(
        BATCH, TxnWire.request(new Op.Nested(List.of(), puts, List.of())), timeout, 0);
  }

  @Override
  public CompletableFuture<DeleteResult> delete(KeyRange range, DeleteOptions options) {
    return paged().delete(requireNonNull(range, "range"), requireNonNull(options, "options"));
  }

  @Override
  public CompletableFuture<Header> compact(long revision, CompactOptions options) {
    CompactionRequest request =
        CompactionRequest.newBuilder()
            .setRevision(revision)
            .setPhysical(requireNonNull(options, "options").physical())
            .build();
    return transport.call(
        CallSpec.write(KVGrpc.getCompactMethod(), answer -> KvWire.header(answer.getHeader())),
        request,
        timeout,
        revision);
  }

  @Override
  public Kv withTimeout(Duration timeout) {
    return new GrpcKv(transport, CallTimeout.hard(timeout), hasNoStreams);
  }
}
