package io.cornerstone.server.rpc;

import io.cornerstone.protocol.wire.ClusterGrpc;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberAddRequest;
import io.cornerstone.protocol.wire.MemberAddResponse;
import io.cornerstone.protocol.wire.MemberListRequest;
import io.cornerstone.protocol.wire.MemberListResponse;
import io.cornerstone.protocol.wire.MemberPromoteRequest;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.protocol.wire.MemberRemoveRequest;
import io.cornerstone.protocol.wire.MemberRemoveResponse;
import io.cornerstone.protocol.wire.MemberUpdateRequest;
import io.cornerstone.protocol.wire.MemberUpdateResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.membership.PeerUrlCheck;
import io.cornerstone.server.rpc.call.UnaryCall;
import io.cornerstone.server.rpc.caller.Callers;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** gRPC service for cluster membership. */
final class ClusterService extends ClusterGrpc.ClusterImplBase {
  private final MemberApi member;

  ClusterService(MemberApi member) {
    this.member = member;
  }

  @Override
  public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            member
                .membership()
                .add(
                    PeerUrlCheck.check(request.getPeerURLsList()),
                    request.getIsLearner(),
                    Callers.current())
                .thenApply(response -> response.toBuilder().setHeader(header()).build()));
  }

  @Override
  public void memberRemove(
      MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            member
                .membership()
                .remove(request.getID(), Callers.current())
                .thenApply(response -> response.toBuilder().setHeader(header()).build()));
  }

  @Override
  public void memberUpdate(
      MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            member
                .membership()
                .update(
                    request.getID(),
                    PeerUrlCheck.checkNoLogin(request.getPeerURLsList()),
                    Callers.current())
                .thenApply(response -> response.toBuilder().setHeader(header()).build()));
  }

  /** If another member leads, it relies on this check. */
  @Override
  public void memberPromote(
      MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> observer) {
    UnaryCall.answer(
        observer,
        () ->
            Callers.act(caller -> member.read(true, () -> administrator(caller)))
                .thenCompose(caller -> member.membership().promote(request.getID(), caller))
                .thenApply(response -> response.toBuilder().setHeader(header()).build()));
  }

  private Identity administrator(Identity caller) {
    member.access().checkRoot(caller);
    return caller;
  }

  @Override
  public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> observer) {
    UnaryCall.answer(observer, () -> members(request).thenApply(this::response));
  }

  private CompletableFuture<List<Member>> members(MemberListRequest request) {
    return request.getLinearizable()
        ? member.read(true, member::members)
        : CompletableFuture.completedFuture(member.members());
  }

  private MemberListResponse response(List<Member> members) {
    return MemberListResponse.newBuilder().setHeader(header()).addAllMembers(members).build();
  }

  /** Returns a header without a store revision, as etcd does for membership calls. */
  private ResponseHeader header() {
    return member.header(0);
  }
}
