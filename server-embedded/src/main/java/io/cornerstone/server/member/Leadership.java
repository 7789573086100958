package io.cornerstone.server.member;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.membership.ClusterMember;
import io.cornerstone.server.raft.FollowerStatus;
import io.cornerstone.server.raft.RaftStatus;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The members and their progress, as a member sees them right after a quorum has confirmed its
 * leader. The changes that were committed before are applied.
 *
 * @param followers empty unless this member leads
 */
public record Leadership(
    RaftStatus status,
    List<FollowerStatus> followers,
    List<Member> members,
    List<Member> founders,
    Set<Long> removed) {
  /** Fails like a linearizable read. Any thread. */
  public static CompletableFuture<Leadership> of(RunningMember member) {
    final MemberParts parts = member.parts();
    return member
        .read(true, () -> true)
        .thenCompose(done ->
            parts
                .raft()
                .inspect(core -> new ClusterMember.Progress(core.status(), core.progress())))
        .thenApplyAsync(
            progress -> of(progress, parts.apply().replica().applier()), parts.apply()::execute);
  }

  private static Leadership of(ClusterMember.Progress progress, Applier applier) {
    return new Leadership(
        progress.leader(),
        progress.followers(),
        applier.members(),
        applier.founders(),
        applier.removedMembers());
  }
}
