package io.cornerstone.client.internal.rpc;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.scan.JoinBudget;
import io.cornerstone.client.internal.scan.PagedRead;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.internal.wire.TxnWire;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.protocol.DeleteRangeRequest;
import io.cornerstone.protocol.DeleteRangeResponse;
import io.cornerstone.protocol.KVGrpc;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RangeResponse;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.protocol.TxnResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends the calls whose result can be read in pages if the response is too large. */
record PagedCalls(Transport transport, Duration timeout) {
  private static final CallSpec<RangeRequest, RangeResponse, GetResult> GET =
      CallSpec.read(KVGrpc.getRangeMethod(), KvWire::getResult);
  private static final CallSpec<TxnRequest, TxnResponse, TxnResult> TXN =
      CallSpec.read(KVGrpc.getTxnMethod(), TxnWire::result);
  private static final CallSpec<DeleteRangeRequest, DeleteRangeResponse, DeleteResult> DELETE =
      CallSpec.write(KVGrpc.getDeleteRangeMethod(), KvWire::deleteResult);

  private static final Pattern APPLIED =
      Pattern.compile("etcdserver: the request was applied at revision (\\d{1,18}), ");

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
    return transport.call(
        TXN,
        TxnWire.request(txn),
        timeout,
        0,
        (result, deadline, refusal) ->
            PagedRead.txn(new Parts(transport, deadline), txn, JoinBudget.OF_JVM, result));
  }

  CompletableFuture<DeleteResult> delete(KeyRange range, DeleteOptions options) {
    return transport.call(
        DELETE,
        KvWire.delete(range, options),
        timeout,
        0,
        (result, deadline, refusal) ->
            readDeleted(new Parts(transport, deadline), range, result, refusal));
  }

  /** The previous values of a deletion are the range at the revision before it. */
  private void readDeleted(
      Parts parts, KeyRange range, ClientFuture<DeleteResult> result, EtcdException refusal) {
    Matcher applied = APPLIED.matcher(String.valueOf(refusal.getMessage()));
    if (!applied.lookingAt()) {
      result.fail(refusal);
      return;
    }
    long revision = Long.parseLong(applied.group(1));
    ClientFuture<GetResult> before = new ClientFuture<>(Runnable::run);
    CompletableFuture<GetResult> unused =
        before.whenComplete(
            (found, failure) -> {
              if (failure != null) {
                refusal.addSuppressed(failure);
                result.fail(refusal);
                return;
              }
              Header last = found.header();
              Header header =
                  new Header(last.clusterId(), last.memberId(), revision, last.raftTerm());
              result.succeed(new DeleteResult(header, found.count(), found.kvs()));
            });
    Op.Get get = new Op.Get(range, GetOptions.DEFAULT.withRevision(revision - 1));
    PagedRead.get(parts, get, JoinBudget.OF_JVM, before);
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
    public void afterPause(int attempts, Runnable task) {
      transport.afterPause(attempts, left(), task);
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
