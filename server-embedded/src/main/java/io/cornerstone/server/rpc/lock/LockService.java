package io.cornerstone.server.rpc.lock;

import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.protocol.wire.LockRequest;
import io.cornerstone.protocol.wire.LockResponse;
import io.cornerstone.protocol.wire.UnlockRequest;
import io.cornerstone.protocol.wire.UnlockResponse;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.rpc.call.Statuses;
import io.cornerstone.server.rpc.call.UnaryCall;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.grpc.stub.StreamObserver;

/** gRPC service for locks. The server queues the candidates; see {@link Candidacy}. */
public final class LockService extends LockGrpc.LockImplBase {
  private final MemberApi member;
  private final AdmissionCheck admission;
  private final AnsweredKeys answered = new AnsweredKeys();

  public LockService(MemberApi member, AdmissionCheck admission) {
    this.member = member;
    this.admission = admission;
  }

  /** Responds when the caller has acquired the lock. */
  @Override
  public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
    UnaryCall.answer(
        observer,
        Statuses::uncoded,
        () ->
            Candidacy.lock(
                    member,
                    CallerKv.current(member, admission),
                    answered,
                    request.getName(),
                    request.getLease())
                .thenApply(this::response));
  }

  private LockResponse response(Candidacy.Won won) {
    return LockResponse.newBuilder()
        .setHeader(member.header(won.wonRevision()))
        .setKey(won.key())
        .build();
  }

  /** Deletes the owner's key. Succeeds even if the key does not exist. */
  @Override
  public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
    UnaryCall.answer(
        observer,
        Statuses::uncoded,
        () ->
            CallerKv.current(member, admission)
                .delete(request.getKey())
                .thenApply(outcome ->
                    UnlockResponse.newBuilder()
                        .setHeader(member.header(outcome.revision()))
                        .build()));
  }
}
