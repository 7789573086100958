package io.cornerstone.server.rpc;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.LockGrpc;
import io.cornerstone.protocol.LockRequest;
import io.cornerstone.protocol.LockResponse;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RefusedException;
import io.cornerstone.protocol.UnlockRequest;
import io.cornerstone.protocol.UnlockResponse;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.RangeResult;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** gRPC service for locks. The server queues the candidates; see {@link Candidacy}. */
final class LockService extends LockGrpc.LockImplBase {
  private final MemberApi member;
  private final AdmissionCheck admission;

  LockService(MemberApi member, AdmissionCheck admission) {
    this.member = member;
    this.admission = admission;
  }

  /** Responds when the caller has acquired the lock. */
  @Override
  public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
    UnaryCall.answer(
        observer,
        Statuses::uncoded,
        () -> {
          CallerKv kv = CallerKv.current(member, admission);
          return Candidacy.lock(member, kv, request.getName(), request.getLease())
              .thenCompose(
                  won ->
                      confirmed(kv, won)
                          .whenComplete(
                              (response, failure) -> {
                                if (failure != null || kv.isCallerGone()) {
                                  Candidacy.leave(kv, won);
                                }
                              }));
        });
  }

  /**
   * Checks that the caller's key still exists, since its lease may have expired while it waited.
   */
  private CompletableFuture<LockResponse> confirmed(CallerKv kv, Candidacy.Won won) {
    if (won.wonRevision() == won.enteredRevision()) {
      return CompletableFuture.completedFuture(response(won, won.enteredRevision()));
    }
    return kv.range(RangeRequest.newBuilder().setKey(won.key()).build())
        .thenApply(
            found -> {
              if (!isStillThere(found, won)) {
                throw new RefusedException(EtcdError.LOCK_SESSION_EXPIRED);
              }
              return response(won, found.revision());
            });
  }

  private static boolean isStillThere(RangeResult found, Candidacy.Won won) {
    return !found.kvs().isEmpty() && found.kvs().get(0).getCreateRevision() == won.createRevision();
  }

  private LockResponse response(Candidacy.Won won, long revision) {
    return LockResponse.newBuilder().setHeader(member.header(revision)).setKey(won.key()).build();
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
                .thenApply(
                    outcome ->
                        UnlockResponse.newBuilder()
                            .setHeader(member.header(outcome.revision()))
                            .build()));
  }
}
