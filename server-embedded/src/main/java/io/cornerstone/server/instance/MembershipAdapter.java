package io.cornerstone.server.instance;

import io.cornerstone.protocol.wire.LeaseCheckpointRequest;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberPromoteRequest;
import io.cornerstone.protocol.wire.MemberRemoveRequest;
import io.cornerstone.protocol.wire.MemberUpdateRequest;
import io.cornerstone.server.apply.AddedLearner;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.voters.Change;
import io.cornerstone.server.autopilot.voters.LeaderView;
import io.cornerstone.server.member.Leadership;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.raft.FollowerStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Translates between the autopilot's view of the members and the member's own types. */
final class MembershipAdapter {
  private MembershipAdapter() {}

  static List<MemberInfo> of(List<Member> members) {
    return members.stream().map(MembershipAdapter::of).toList();
  }

  private static MemberInfo of(Member member) {
    return new MemberInfo(
        member.getID(),
        member.getName(),
        member.getPeerURLsList(),
        member.getClientURLsList(),
        member.getIsLearner());
  }

  static Member member(MemberInfo member) {
    return Member.newBuilder()
        .setID(member.id())
        .setName(member.name())
        .addAllPeerURLs(member.peerUrls())
        .addAllClientURLs(member.clientUrls())
        .setIsLearner(member.isLearner())
        .build();
  }

  static LeaderView view(Leadership leadership) {
    final Map<Long, Long> matchIndexes = new TreeMap<>();
    for (FollowerStatus follower : leadership.followers()) {
      if (follower.recentlyActive()) {
        matchIndexes.put(follower.memberId(), follower.matchIndex());
      }
    }
    return new LeaderView(
        leadership.status().term(),
        leadership.status().commitIndex(),
        of(leadership.members()),
        of(leadership.founders()),
        leadership.removed(),
        matchIndexes);
  }

  /**
   * Writes an entry without effect, since the commit index reaches the disk only with an entry. The
   * last of two voters that forgot a removal in a crash would wait for the other one for ever.
   */
  static CompletableFuture<?> syncCommit(RunningMember member) {
    return member.propose(
        CommandKind.LEASE_CHECKPOINT, LeaseCheckpointRequest.getDefaultInstance(), Identity.SERVER);
  }

  /**
   * Makes a change with the commands of the membership API, but without its checks, which the
   * autopilot has made. Cancelling the result withdraws a command that still waits for a leader.
   */
  static CompletableFuture<?> make(Change change, RunningMember member, int learnersMax) {
    final long id = change.memberId();
    final List<String> urls = change.peerUrls();
    return switch (change.kind()) {
      case LEAD -> member.moveLeader(id);
      case ADD_LEARNER ->
          member.propose(
              CommandKind.LEARNER_ADD,
              new AddedLearner(learnersMax, member(new MemberInfo(id, "", urls, List.of(), true)))
                  .encode(),
              Identity.SERVER);
      case PROMOTE ->
          member.propose(
              CommandKind.MEMBER_PROMOTE,
              MemberPromoteRequest.newBuilder().setID(id).build(),
              Identity.SERVER);
      case REMOVE ->
          member.propose(
              CommandKind.MEMBER_REMOVE,
              MemberRemoveRequest.newBuilder().setID(id).build(),
              Identity.SERVER);
      case MOVE ->
          member.propose(
              CommandKind.MEMBER_UPDATE,
              MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(urls).build(),
              Identity.SERVER);
    };
  }
}
