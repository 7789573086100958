package io.cornerstone.client.internal.rpc;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.internal.transport.CallTimeout;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@link Txn} over gRPC. */
public record GrpcTxn(Transport transport, CallTimeout timeout, Op.Nested content) implements Txn {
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
    return new GrpcTxn(transport, CallTimeout.hard(timeout), content);
  }

  @Override
  public CompletableFuture<TxnResult> commit() {
    return new PagedCalls(transport, timeout).txn(content);
  }

  private Txn with(Op.Nested content) {
    return new GrpcTxn(transport, timeout, content);
  }
}
