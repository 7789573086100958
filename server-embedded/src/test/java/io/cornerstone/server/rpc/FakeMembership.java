package io.cornerstone.server.rpc;

import com.google.protobuf.Message;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberAddResponse;
import io.cornerstone.protocol.wire.MemberPromoteRequest;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.protocol.wire.MemberRemoveRequest;
import io.cornerstone.protocol.wire.MemberRemoveResponse;
import io.cornerstone.protocol.wire.MemberUpdateRequest;
import io.cornerstone.protocol.wire.MemberUpdateResponse;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.membership.MembershipApi;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Applies membership changes immediately. Assigns ids from 100 on to added members. */
record FakeMembership(FakeMember member) implements MembershipApi {
  @Override
  public CompletableFuture<MemberAddResponse> add(
      List<String> peerUrls, boolean isLearner, Identity identity) {
    final Member added =
        Member.newBuilder()
            .setID(100 + member.members().size())
            .addAllPeerURLs(peerUrls)
            .setIsLearner(isLearner)
            .build();
    return propose(CommandKind.MEMBER_ADD, added, MemberAddResponse.class);
  }

  @Override
  public CompletableFuture<MemberRemoveResponse> remove(long memberId, Identity identity) {
    return propose(
        CommandKind.MEMBER_REMOVE,
        MemberRemoveRequest.newBuilder().setID(memberId).build(),
        MemberRemoveResponse.class);
  }

  @Override
  public CompletableFuture<MemberUpdateResponse> update(
      long memberId, List<String> peerUrls, Identity identity) {
    return propose(
        CommandKind.MEMBER_UPDATE,
        MemberUpdateRequest.newBuilder().setID(memberId).addAllPeerURLs(peerUrls).build(),
        MemberUpdateResponse.class);
  }

  @Override
  public CompletableFuture<MemberPromoteResponse> promote(long memberId, Identity identity) {
    return propose(
        CommandKind.MEMBER_PROMOTE,
        MemberPromoteRequest.newBuilder().setID(memberId).build(),
        MemberPromoteResponse.class);
  }

  /** Like another member that leads and relies on the check of the first one. */
  private <T extends Message> CompletableFuture<T> propose(
      CommandKind kind, Message request, Class<T> type) {
    return member
        .propose(kind, request, Identity.SERVER)
        .thenApply(outcome -> AdmissionCheck.response(outcome, type));
  }
}
