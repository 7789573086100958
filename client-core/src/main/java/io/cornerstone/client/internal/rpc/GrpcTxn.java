package io.cornerstone.client.internal.rpc;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.TxnWire;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.protocol.KVGrpc;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.protocol.TxnResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@link Txn} over gRPC. */
public record GrpcTxn(Transport transport, Duration timeout, Op.Nested content) implements Txn {
  private static final CallSpec<TxnRequest, TxnResponse, TxnResult> WRITE =
      CallSpec.write(KVGrpc.getTxnMethod(), TxnWire::result);

  @Override
  public Txn when(List<? extends Compare> compares) {
    return with(content.when(requireNonNull(compares, "compares")));
  }

  @Override
  public Txn then(List<? extends Op> ops) {
    return with(content.then(requireNonNull(ops, "ops")));
  }

  @Override
  public Txn otherwise(List<? extends Op> ops) {
    return with(content.otherwise(requireNonNull(ops, "ops")));
  }

  @Override
  public Txn withTimeout(Duration timeout) {
    return new GrpcTxn(transport, requireNonNull(timeout, "timeout"), content);
  }

  @Override
  public CompletableFuture<TxnResult> commit() {
    return TxnWire.isReadOnly(content)
        ? new PagedCalls(transport, timeout).txn(content)
        : transport.call(WRITE, TxnWire.request(content), timeout);
  }

  private Txn with(Op.Nested content) {
    return new GrpcTxn(transport, timeout, content);
  }
}
