package io.cornerstone.client.internal.rpc;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.scan.AppliedTxn;
import io.cornerstone.client.internal.scan.JoinBudget;
import io.cornerstone.client.internal.scan.PagedRead;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.CallTimeout;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.internal.wire.TxnWire;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.DeleteRangeResponse;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Sends the calls whose result can be read in pages if the response is too large. */
record PagedCalls(Transport transport, CallTimeout timeout) {
  private static final CallSpec<RangeRequest, RangeResponse, GetResult> GET =
      CallSpec.read(KVGrpc.getRangeMethod(), KvWire::getResult);
  private static final CallSpec<TxnRequest, TxnResponse, TxnResult> TXN =
      CallSpec.read(KVGrpc.getTxnMethod(), TxnWire::result);
  private static final CallSpec<TxnRequest, TxnResponse, TxnResult> WRITING_TXN =
      CallSpec.write(KVGrpc.getTxnMethod(), TxnWire::result);
  private static final CallSpec<DeleteRangeRequest, DeleteRangeResponse, DeleteResult> DELETE =
      CallSpec.write(KVGrpc.getDeleteRangeMethod(), KvWire::deleteResult);

  CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
    return transport.call(
        GET,
        KvWire.range(range, options),
        timeout,
        options.revision(),
        (result, deadline, refusal) ->
            PagedRead.get(
                new Parts(transport, deadline),
                new Op.Get(range, options),
                JoinBudget.OF_JVM,
                result));
  }

  /** A get with a single request, for a caller that chooses its own pages. */
  CompletableFuture<GetResult> page(KeyRange range, GetOptions options) {
    return transport.call(GET, KvWire.range(range, options), timeout, options.revision());
  }

  CompletableFuture<TxnResult> txn(Op.Nested txn) {
    return TxnWire.isReadOnly(txn) ? readingTxn(txn) : writingTxn(txn);
  }

  private CompletableFuture<TxnResult> readingTxn(Op.Nested txn) {
    return transport.call(
        TXN,
        TxnWire.request(txn),
        timeout,
        0,
        (result, deadline, refusal) ->
            PagedRead.txn(new Parts(transport, deadline), txn, JoinBudget.OF_JVM, result));
  }

  private CompletableFuture<TxnResult> writingTxn(Op.Nested txn) {
    return transport.call(
        WRITING_TXN,
        TxnWire.request(txn),
        timeout,
        0,
        readApplied(error -> AppliedTxn.of(txn, error), result -> result));
  }

  CompletableFuture<DeleteResult> delete(KeyRange range, DeleteOptions options) {
    return transport.call(
        DELETE,
        KvWire.delete(range, options),
        timeout,
        0,
        readApplied(
            error -> AppliedTxn.of(new Op.Delete(range, options), error),
            txn ->
                new DeleteResult(txn.header(), txn.delete(0).deleted(), txn.delete(0).prevKvs())));
  }

  /** Whatever goes wrong here, the caller gets the error that says that the write was applied. */
  private <R> Transport.Fallback<R> readApplied(
      Function<String, Optional<AppliedTxn>> parser, Function<TxnResult, R> finisher) {
    Object history = transport.history().current(); // Before the write is sent.
    return (result, deadline, refusal) -> {
      AppliedTxn applied = parser.apply(String.valueOf(refusal.getMessage())).orElse(null);
      if (applied == null) {
        result.fail(refusal);
        return;
      }
      ClientFuture<List<GetResult>> found = new ClientFuture<>(Runnable::run);
      result.onAbandoned(() -> found.cancel(false));
      CompletableFuture<R> _ =
          found
              .thenApply(applied::result)
              .thenApply(finisher)
              .whenComplete((value, failure) -> {
                if (failure == null) {
                  result.succeed(value);
                } else {
                  refusal.addSuppressed(Completions.unwrap(failure));
                  result.fail(refusal);
                }
              });
      PagedRead.gets(
          new Parts(transport, deadline), applied.reads(), history, JoinBudget.OF_JVM, found);
    };
  }

  /** Completes on the client loop, since the caller may wait on the only callback thread. */
  private record Parts(Transport transport, long deadlineNanos) implements PagedRead.Source {
    @Override
    public CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
      return transport.callPart(GET, KvWire.range(range, options), left(), options.revision());
    }

    @Override
    public CompletableFuture<TxnResult> txn(Op.Nested txn) {
      return transport.callPart(TXN, TxnWire.request(txn), left(), 0);
    }

    @Override
    public void afterPause(int attempts, Runnable task) {
      transport.afterPause(attempts, left().duration(), task);
    }

    @Override
    public Object history() {
      return transport.history().current();
    }

    private CallTimeout left() {
      return transport.until(deadlineNanos);
    }
  }
}
