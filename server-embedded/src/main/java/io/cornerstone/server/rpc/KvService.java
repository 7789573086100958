package io.cornerstone.server.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.RangeStreamResponse;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.budget.Received;
import io.cornerstone.server.rpc.budget.Reply;
import io.cornerstone.server.rpc.call.Statuses;
import io.cornerstone.server.rpc.caller.Callers;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.cornerstone.server.rpc.check.KvValidation;
import io.cornerstone.server.rpc.check.Quota;
import io.cornerstone.server.rpc.check.TxnShape;
import io.cornerstone.server.rpc.check.TxnValidation;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * gRPC service for key-value operations. To save decoding and encoding, its unary methods replace
 * the generated message types: writes and transactions arrive as {@link Received}, and each
 * response is a {@link Reply}.
 */
final class KvService implements BindableService {
  private final MemberApi member;
  private final AdmissionCheck admission;

  KvService(MemberApi member, AdmissionCheck admission) {
    this.member = member;
    this.admission = admission;
  }

  @Override
  public ServerServiceDefinition bindService() {
    MethodDescriptor<RangeRequest, RangeResponse> range = KVGrpc.getRangeMethod();
    return ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
        .addMethod(
            range.toBuilder(range.getRequestMarshaller(), Reply.MARSHALLER).build(),
            ReplySender.serving(this::range, this::rangeReply))
        .addMethod(
            KVGrpc.getRangeStreamMethod(), ServerCalls.asyncServerStreamingCall(this::rangeStream))
        .addMethod(write(KVGrpc.getPutMethod(), PutRequest.parser(), this::put))
        .addMethod(write(KVGrpc.getDeleteRangeMethod(), DeleteRangeRequest.parser(), this::delete))
        .addMethod(write(KVGrpc.getTxnMethod(), TxnRequest.parser(), this::txn))
        .addMethod(write(KVGrpc.getCompactMethod(), CompactionRequest.parser(), this::compact))
        .build();
  }

  private CompletableFuture<RangeResult> range(RangeRequest request) {
    KvValidation.check(request);
    return Callers.act(caller -> member.range(request, caller));
  }

  /** Returns a range in several parts. etcd offers this from 3.7 on. */
  private void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
    try {
      KvValidation.check(request);
    } catch (RefusedException e) {
      observer.onError(Statuses.of(e).asRuntimeException());
      return;
    }
    RangeParts.start(member, request, (ServerCallStreamObserver<RangeStreamResponse>) observer);
  }

  private Reply rangeReply(RangeResult result) {
    return new Reply(
        member.header(result.revision()),
        result.encodedKvs(),
        RangeResponse.newBuilder().setCount(result.count()).setMore(result.more()).build());
  }

  private <Q> ServerMethodDefinition<Received<Q>, Reply> write(
      MethodDescriptor<Q, ?> method,
      Parser<Q> parser,
      Function<Received<Q>, CompletableFuture<Outcome>> handler) {
    return ServerMethodDefinition.create(
        method.toBuilder(Received.marshaller(parser), Reply.MARSHALLER).build(),
        ReplySender.serving(handler, this::reply));
  }

  private Reply reply(Outcome outcome) {
    Message response = AdmissionCheck.response(outcome, Message.class);
    return new Reply(member.header(outcome.revision()), ByteString.EMPTY, response);
  }

  private CompletableFuture<Outcome> put(Received<PutRequest> request) {
    KvValidation.check(request.message());
    return admission.propose(CommandKind.PUT, request.bytes(), Quota.cost(request.message()));
  }

  private CompletableFuture<Outcome> delete(Received<DeleteRangeRequest> request) {
    KvValidation.check(request.message());
    return admission.propose(CommandKind.DELETE_RANGE, request.bytes(), 0);
  }

  private CompletableFuture<Outcome> txn(Received<TxnRequest> request) {
    TxnRequest txn = request.message();
    TxnValidation.check(txn, member.limits().txnOpsMax());
    if (TxnShape.isReadOnly(txn)) {
      boolean linearizable = !TxnShape.isSerializable(txn);
      return Callers.act(caller -> member.readTxn(txn, linearizable, caller));
    }
    return admission.propose(CommandKind.TXN, request.bytes(), Quota.cost(txn));
  }

  /**
   * Responds when the compaction is applied. If {@code physical} is set, responds when all obsolete
   * revisions are removed, which may take long.
   */
  private CompletableFuture<Outcome> compact(Received<CompactionRequest> request) {
    return admission.propose(CommandKind.COMPACT, request.bytes(), 0);
  }
}
