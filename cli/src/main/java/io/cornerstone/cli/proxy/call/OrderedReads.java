package io.cornerstone.cli.proxy.call;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.upstream.Caller;
import io.cornerstone.cli.proxy.upstream.NewestRevision;
import io.cornerstone.cli.proxy.upstream.Reply;
import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.cli.proxy.upstream.Wire;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Serves the calls that a member may answer from an old state. If a response is older than one that
 * the proxy has returned before, the read is repeated as a linearizable one. Thread-safe.
 */
public final class OrderedReads {
  private static final MethodDescriptor<byte[], byte[]> RANGE = Wire.raw(KVGrpc.getRangeMethod());
  private static final MethodDescriptor<byte[], byte[]> TXN = Wire.raw(KVGrpc.getTxnMethod());
  private static final long REPEAT_SECONDS = 3;
  private static final Status TOO_OLD =
      Status.UNAVAILABLE.withDescription(
          "etcdclient: no cluster members have a revision higher than the previously received revision");

  private final Upstreams members;
  private final NewestRevision newest;
  private final RangeCache cache;
  private final boolean isStrict;

  /**
   * @param isStrict whether a read fails if it cannot be repeated; otherwise it returns the old
   *     state
   */
  public OrderedReads(
      Upstreams members, NewestRevision newest, RangeCache cache, boolean isStrict) {
    this.members = members;
    this.newest = newest;
    this.cache = cache;
    this.isStrict = isStrict;
  }

  /** Serves a Range call. */
  public CompletableFuture<Reply> range(Metadata headers, byte[] message) {
    RangeRequest request = Wire.parse(RangeRequest.parser(), message);
    long floor = newest.get();
    if (!request.getSerializable()) {
      return members
          .call(RANGE, headers, message, CallOptions.DEFAULT)
          .thenApply(reply -> detectRestore(reply, floor));
    }
    RangeCache.Key key = new RangeCache.Key(Caller.of(headers), ByteString.copyFrom(message));
    byte[] cached = cache.get(key, floor);
    if (cached != null) {
      return CompletableFuture.completedFuture(Reply.of(cached));
    }
    RangeCache.Ticket ticket = cache.ticket();
    return members
        .call(RANGE, headers, message, CallOptions.DEFAULT)
        .thenCompose(first ->
            isOlder(first, floor)
                    || (Wire.is(first.status(), EtcdError.FUTURE_REV)
                        && request.getRevision() <= floor)
                ? repeat(RANGE, headers, linearizable(request).toByteArray())
                    .thenApply(
                        second -> second.isOk() ? detectRestore(second, floor) : giveUp(first))
                : CompletableFuture.completedFuture(first))
        .thenApply(reply -> {
          if (reply.isOk()) {
            cache.put(key, ticket, reply.message());
          }
          return reply;
        });
  }

  /** Serves a Txn call. */
  public CompletableFuture<Reply> txn(Metadata headers, byte[] message) {
    long floor = newest.get();
    return members
        .call(TXN, headers, message, CallOptions.DEFAULT)
        .thenCompose(first ->
            isOlder(first, floor)
                ? repeatTxn(headers, message, first, floor)
                : CompletableFuture.completedFuture(first));
  }

  private CompletableFuture<Reply> repeatTxn(
      Metadata headers, byte[] message, Reply first, long floor) {
    TxnRequest.Builder request = Wire.parse(TxnRequest.parser(), message).toBuilder();
    List<RequestOp.Builder> ops = new ArrayList<>(request.getSuccessBuilderList());
    ops.addAll(request.getFailureBuilderList());
    if (!ops.stream().allMatch(op -> op.getRequestRange().getSerializable())) {
      return CompletableFuture.completedFuture(detectRestore(first, floor));
    }
    if (ops.isEmpty()) { // Members treat a txn without operations as serializable.
      return CompletableFuture.completedFuture(giveUp(first));
    }
    ops.forEach(op -> op.setRequestRange(linearizable(op.getRequestRange())));
    return repeat(TXN, headers, request.build().toByteArray())
        .thenApply(second -> second.isOk() ? detectRestore(second, floor) : giveUp(first));
  }

  /**
   * Returns the request to send for a RangeStream call, which cannot be repeated once it has begun.
   */
  public byte[] streamRequest(byte[] message) {
    return isStrict
        ? linearizable(Wire.parse(RangeRequest.parser(), message)).toByteArray()
        : message;
  }

  private CompletableFuture<Reply> repeat(
      MethodDescriptor<byte[], byte[]> method, Metadata headers, byte[] request) {
    Caller caller = new Caller(Caller.of(headers).token(), true); // Fails at once without a leader.
    return members.call(
        method,
        caller.headers(),
        request,
        CallOptions.DEFAULT.withDeadlineAfter(REPEAT_SECONDS, TimeUnit.SECONDS));
  }

  /** A linearizable response is older than an earlier one only if the cluster was restored. */
  private Reply detectRestore(Reply linearizable, long floor) {
    if (isOlder(linearizable, floor)) {
      cache.clear();
      newest.reset(floor, NewestRevision.of(linearizable.message()));
    }
    return linearizable;
  }

  private Reply giveUp(Reply old) {
    return isStrict && old.isOk() ? Reply.failed(TOO_OLD) : old;
  }

  private static boolean isOlder(Reply reply, long floor) {
    return reply.isOk() && NewestRevision.of(reply.message()) < floor;
  }

  private static RangeRequest linearizable(RangeRequest request) {
    return request.toBuilder().setSerializable(false).build();
  }
}
