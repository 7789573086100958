package io.cornerstone.client.internal.rpc;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.scan.PagedRead;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.internal.wire.TxnWire;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.protocol.KVGrpc;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RangeResponse;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.protocol.TxnResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Sends gets and read-only transactions. One whose response is too large is read in pages. */
record GrpcReads(Transport transport, Duration timeout) {
  private static final CallSpec<RangeRequest, RangeResponse, GetResult> GET =
      CallSpec.read(KVGrpc.getRangeMethod(), KvWire::getResult);
  private static final CallSpec<TxnRequest, TxnResponse, TxnResult> TXN =
      CallSpec.read(KVGrpc.getTxnMethod(), TxnWire::result);

  /** The rest of the heap is left to the application, and to a member in the same JVM. */
  private static final long RESULT_BYTES_MAX = Runtime.getRuntime().maxMemory() / 2;

  CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
    return transport.read(
        GET,
        KvWire.range(range, options),
        timeout,
        options.revision(),
        (result, deadline) ->
            PagedRead.get(
                new Parts(transport, deadline),
                new Op.Get(range, options),
                RESULT_BYTES_MAX,
                result));
  }

  /** A get with a single request, for a caller that chooses its own pages. */
  CompletableFuture<GetResult> page(KeyRange range, GetOptions options) {
    return transport.call(GET, KvWire.range(range, options), timeout, options.revision());
  }

  CompletableFuture<TxnResult> txn(Op.Nested txn) {
    return transport.read(
        TXN,
        TxnWire.request(txn),
        timeout,
        0,
        (result, deadline) ->
            PagedRead.txn(new Parts(transport, deadline), txn, RESULT_BYTES_MAX, result));
  }

  /** Completes on the client loop, since the caller may wait on the only callback thread. */
  private record Parts(Transport transport, long deadlineNanos) implements PagedRead.Source {
    @Override
    public CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
      return transport.callOnLoop(GET, KvWire.range(range, options), left(), options.revision());
    }

    @Override
    public CompletableFuture<TxnResult> txn(Op.Nested txn) {
      return transport.callOnLoop(TXN, TxnWire.request(txn), left());
    }

    @Override
    public Object history() {
      return transport.history().current();
    }

    private Duration left() {
      return Duration.ofNanos(deadlineNanos - transport.env().clock().nanos());
    }
  }
}
