package io.cornerstone.server.rpc;

import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmResponse;
import io.cornerstone.protocol.wire.DefragmentRequest;
import io.cornerstone.protocol.wire.DefragmentResponse;
import io.cornerstone.protocol.wire.DowngradeInfo;
import io.cornerstone.protocol.wire.DowngradeRequest;
import io.cornerstone.protocol.wire.DowngradeResponse;
import io.cornerstone.protocol.wire.HashKVRequest;
import io.cornerstone.protocol.wire.HashKVResponse;
import io.cornerstone.protocol.wire.HashRequest;
import io.cornerstone.protocol.wire.HashResponse;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.MoveLeaderRequest;
import io.cornerstone.protocol.wire.MoveLeaderResponse;
import io.cornerstone.protocol.wire.SnapshotRequest;
import io.cornerstone.protocol.wire.SnapshotResponse;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.StatusResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.KvHash;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.call.Statuses;
import io.cornerstone.server.rpc.call.UnaryCall;
import io.cornerstone.server.rpc.caller.Callers;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** gRPC service for maintenance of a member. */
final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {
  private static final Pattern DOWNGRADE_TARGET = Pattern.compile("\\d+\\.\\d+(\\.\\d+)?");

  private final MemberApi member;
  private final AdmissionCheck admission;

  MaintenanceService(MemberApi member, AdmissionCheck admission) {
    this.member = member;
    this.admission = admission;
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
    UnaryCall.answer(observer, () -> CompletableFuture.completedFuture(status()));
  }

  private StatusResponse status() {
    RaftStatus raft = member.raftStatus();
    long storeBytes = member.storeBytes();
    // A commit can grow the store between the two reads.
    long storeBytesInUse = Math.min(storeBytes, member.storeBytesInUse());
    StatusResponse.Builder response =
        StatusResponse.newBuilder()
            .setHeader(member.header(member.currentRevision()))
            .setVersion(ServerVersion.SERVER)
            .setStorageVersion(ServerVersion.STORAGE)
            .setLeader(raft.leader())
            .setRaftTerm(raft.term())
            .setRaftIndex(raft.commitIndex())
            .setRaftAppliedIndex(member.appliedIndex())
            .setDbSize(storeBytes)
            .setDbSizeInUse(storeBytesInUse)
            .setDbSizeQuota(Math.max(0, member.limits().quotaBytes()))
            .setDowngradeInfo(DowngradeInfo.getDefaultInstance())
            .setIsLearner(isLearner(raft.memberId()));
    if (raft.leader() == 0) {
      response.addErrors(EtcdError.NO_LEADER.message());
    }
    member
        .stall()
        .ifPresent(stall -> response.addErrors("member is stalled: " + stall.cause().text()));
    for (AlarmMember alarm : member.alarms()) {
      response.addErrors(
          "memberID:%s alarm:%s "
              .formatted(Long.toUnsignedString(alarm.getMemberID()), alarm.getAlarm()));
    }
    return response.build();
  }

  /** All actions, including GET, are proposed through the log. */
  @Override
  public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            admission
                .propose(CommandKind.ALARM, request, 0)
                .thenApply(outcome ->
                    AdmissionCheck.response(outcome, AlarmResponse.class).toBuilder()
                        .setHeader(member.header(outcome.revision()))
                        .build()));
  }

  /**
   * Returns the same hash as {@link #hashKV}. A hash of the whole store would differ between
   * members.
   */
  @Override
  public void hash(HashRequest request, StreamObserver<HashResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            member
                .hash(0)
                .thenApply(hash ->
                    HashResponse.newBuilder()
                        .setHeader(member.header(member.currentRevision()))
                        .setHash(hash.hash())
                        .build()));
  }

  @Override
  public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            Callers.cancelWithCall(member.hash(request.getRevision()))
                .thenApply(this::hashResponse));
  }

  private HashKVResponse hashResponse(KvHash hash) {
    return HashKVResponse.newBuilder()
        .setHeader(member.header(member.currentRevision()))
        .setHash(hash.hash())
        .setCompactRevision(hash.compactRevision())
        .setHashRevision(hash.revision())
        .build();
  }

  /** Defragments this member only. The response has no header, as in etcd. */
  @Override
  public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> observer) {
    UnaryCall.answer(
        observer,
        MaintenanceService::defragmentStatus,
        () -> member.defragment().thenApply(done -> DefragmentResponse.getDefaultInstance()));
  }

  private static Status defragmentStatus(Throwable failure) {
    Throwable cause = Completions.unwrap(failure);
    return cause instanceof Engine.RewriteFailedException rewrite
        ? Status.UNKNOWN.withDescription(rewrite.getMessage())
        : Statuses.of(failure);
  }

  /**
   * Streams a snapshot from an immutable view, so that writes continue. Also available on learners.
   */
  @Override
  public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
    SnapshotStream.open(member, (ServerCallStreamObserver<SnapshotResponse>) observer);
  }

  private boolean isLearner(long memberId) {
    return member.members().stream()
        .anyMatch(other -> other.getID() == memberId && other.getIsLearner());
  }

  @Override
  public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            member
                .moveLeader(request.getTargetID())
                // No header, as in etcd.
                .thenApply(done -> MoveLeaderResponse.getDefaultInstance()));
  }

  /**
   * Refuses to downgrade, since all releases of this server write the same data format. Cancelling
   * succeeds although no downgrade is active, as in etcd.
   */
  @Override
  public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> observer) {
    UnaryCall.answer(
        observer,
        () -> {
          switch (request.getAction()) {
            case VALIDATE, ENABLE -> throw new RefusedException(downgradeError(request));
            case CANCEL -> {}
            case UNRECOGNIZED -> throw new RefusedException(EtcdError.UNKNOWN_METHOD);
          }
          return CompletableFuture.completedFuture(
              DowngradeResponse.newBuilder()
                  .setHeader(member.header(member.currentRevision()))
                  .setVersion(ServerVersion.CLUSTER)
                  .build());
        });
  }

  private static EtcdError downgradeError(DowngradeRequest request) {
    return DOWNGRADE_TARGET.matcher(request.getVersion()).matches()
        ? EtcdError.INVALID_DOWNGRADE_TARGET_VERSION
        : EtcdError.WRONG_DOWNGRADE_VERSION_FORMAT;
  }
}
