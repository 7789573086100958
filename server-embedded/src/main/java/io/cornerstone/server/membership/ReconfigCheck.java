package io.cornerstone.server.membership;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.peer.Connections;
import io.cornerstone.server.refusal.RefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Refuses changes of the members after which the cluster could lose its quorum. Checked by one
 * member before it proposes a change. Whether the change is possible is decided when it is applied.
 *
 * @param members as this member knows them
 * @param self this member, which counts as connected
 */
record ReconfigCheck(List<Member> members, long self, Connections connections, long nowNanos) {
  /** A member must have been connected for this long, as in etcd. */
  static final Duration HEALTHY_AFTER = Duration.ofSeconds(5);

  ReconfigCheck {
    members = List.copyOf(members);
  }

  /** Throws {@link RefusedException}, like the others. */
  void checkAdd(boolean isLearner) {
    final int voters = voters().size();
    // A cluster is rebuilt from a single member after a disaster, so that one may grow.
    final boolean isAlone = voters == 1 && started(voters()) == 1;
    if (!isLearner && !isAlone) {
      requireStarted(started(voters()), voters + 1);
    }
    final long needed = isAlone ? 1 : quorum(voters + 1);
    if (connected() < needed) {
      throw new RefusedException(EtcdError.UNHEALTHY);
    }
  }

  void checkRemove(long id) {
    final Member removed = find(id);
    if (removed != null && removed.getIsLearner()) {
      return;
    }
    final List<Member> left = voters().stream().filter(member -> member.getID() != id).toList();
    if (left.isEmpty()) {
      throw new RefusedException(EtcdError.MEMBER_NOT_ENOUGH_STARTED);
    }
    requireStarted(started(left), left.size());
    if (!connections.isConnected(id) || (removed != null && mayWait(removed))) {
      return; // It does not contribute to the current quorum.
    }
    if (connected() - 1 < quorum(voters().size() - 1)) {
      throw new RefusedException(EtcdError.UNHEALTHY);
    }
  }

  void checkPromote() {
    requireStarted(started(voters()) + 1, voters().size() + 1);
  }

  private static void requireStarted(long started, int votersAfter) {
    if (started < quorum(votersAfter)) {
      throw new RefusedException(EtcdError.MEMBER_NOT_ENOUGH_STARTED);
    }
  }

  private static int quorum(int voters) {
    return voters / 2 + 1;
  }

  private long connected() {
    final List<Long> active =
        voters().stream().filter(voter -> !mayWait(voter)).map(Member::getID).toList();
    return connections.count(active, HEALTHY_AFTER, nowNanos);
  }

  /**
   * Once the cluster has served, a founder that has not may wait for its {@link FounderAnswers}. It
   * is connected then, but does not vote.
   */
  private boolean mayWait(Member member) {
    return member.getID() != self
        && !member.getName().isEmpty()
        && member.getClientURLsCount() == 0
        && members.stream().anyMatch(other -> other.getClientURLsCount() > 0);
  }

  private List<Member> voters() {
    return members.stream().filter(member -> !member.getIsLearner()).toList();
  }

  /** Counts members with a name. An added member has none until it starts and publishes it. */
  private static long started(List<Member> some) {
    return some.stream().filter(member -> !member.getName().isEmpty()).count();
  }

  private @Nullable Member find(long id) {
    return members.stream()
        .filter(member -> Objects.equals(member.getID(), id))
        .findFirst()
        .orElse(null);
  }
}
