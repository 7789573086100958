package io.cornerstone.server.autopilot.voters;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Targets;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Contacts;
import io.cornerstone.server.autopilot.report.LeaderReply;
import io.cornerstone.server.autopilot.report.LeaderReply.Standing;
import io.cornerstone.server.autopilot.report.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides what the leader of one term tells each instance: whether it is ready, may go, or was
 * removed.
 */
final class LeaderReplies {
  private final Roster roster;
  private final Timing timing;
  private final Contacts contacts;

  /**
   * For each member that calls although the cluster does not list it, this holds the first call's
   * time.
   */
  private final Map<Long, Long> unlistedSince = new TreeMap<>();

  LeaderReplies(Roster roster, Timing timing, Contacts contacts) {
    this.roster = roster;
    this.timing = timing;
    this.contacts = contacts;
  }

  /**
   * Returns the reply to an instance that belongs to this cluster or to none. {@link Contacts} must
   * already have its report.
   */
  LeaderReply to(Report asker, long now) {
    unlistedSince.keySet().removeIf(id -> contacts.of(id) == null || isListed(id));
    if (contacts.isDuplicate(asker)) {
      return toDuplicate(asker, now);
    }
    return reply(asker.id(), standing(asker, now));
  }

  /**
   * Tells a copy to give up its id once the original is known to work. Until then the reply names
   * no instance, so the copy does nothing.
   */
  private LeaderReply toDuplicate(Report asker, long now) {
    final boolean isCopy =
        contacts
            .originalOf(asker, now)
            .filter(original -> original.isServing() || !asker.state().isMember())
            .isPresent();
    return reply(
        isCopy ? asker.id() : LeaderReply.NOBODY, isCopy ? Standing.REMOVED : Standing.WAITING);
  }

  private Standing standing(Report asker, long now) {
    if (roster.view().removed().contains(asker.id())) {
      return Standing.REMOVED;
    }
    if (isForgotten(asker, now)) {
      return mayBeFromBeforeRecovery(asker) ? Standing.REMOVED : Standing.STRANGER;
    }
    if (asker.isLeaving()) {
      final boolean isHeld = mustWait(asker.id(), now);
      roster.told(asker.id(), isHeld, now);
      return isHeld ? Standing.WAITING : Standing.DISMISSED;
    }
    if (!asker.isBound()) {
      roster.applied(now);
      return Standing.WAITING;
    }
    final Contacts.Contact contact = contacts.of(asker.id());
    if (contact != null && isWholeFor(asker.id(), contact.since(), now)) {
      return Standing.WHOLE;
    }
    return MemberInfo.contains(roster.staying(), asker.id()) && asker.isServing()
        ? Standing.VOTING
        : Standing.WAITING;
  }

  /**
   * Whether the cluster has never heard of this member. That happens if a recovery has lost the
   * entry that added it, so that the recovery could not remove it either. Each new process of the
   * member first gets some time, in which it may find that its own cluster still serves.
   */
  private boolean isForgotten(Report asker, long now) {
    return asker.state().isMember()
        && !isListed(asker.id())
        && roster.viewAt() - unlistedSince.computeIfAbsent(asker.id(), id -> now) > timing.dead()
        && contacts.wasKnownAt(asker.id(), now - timing.dead());
  }

  private boolean mayBeFromBeforeRecovery(Report asker) {
    final Contacts.Contact self = contacts.of(roster.self());
    return self != null
        && self.report().rank().lineage().recoveredAt() > asker.rank().lineage().recoveredAt();
  }

  private boolean isListed(long id) {
    return MemberInfo.contains(roster.view().members(), id);
  }

  /**
   * Whether a leaving instance must wait until {@link MembershipPlanner} has replaced or removed
   * it.
   */
  private boolean mustWait(long id, long now) {
    if (!isListed(id)) {
      return false;
    }
    if (MemberInfo.contains(roster.learners(), id)
        || roster.hasSuccessor(now)
        || !roster.isInformed()) {
      return true;
    }
    if (!roster.staying().isEmpty()) {
      final Contacts.Contact leaver = contacts.of(id);
      return leaver == null || !roster.hasMajorityStayedAfter(leaver.changedAt());
    }
    // All are leaving, and keep their votes for their return. The leader goes last.
    return id == roster.self()
        && roster.voters().stream().anyMatch(voter -> voter.id() != id && roster.isHeld(voter));
  }

  /**
   * Whether the cluster is complete enough for the asker to be ready. Each voter must have answered
   * since the asker started, because one that was killed just before still looks healthy.
   */
  private boolean isWholeFor(long asker, long startedAt, long now) {
    final List<MemberInfo> staying = roster.staying();
    for (MemberInfo voter : staying) {
      if (!contacts.ranAfter(voter.id(), startedAt) || !roster.isHealthy(voter)) {
        return false;
      }
    }
    if (staying.size() >= roster.expected()) {
      return roster.voters().size() == roster.expected();
    }
    // There are fewer instances than voters, and a deployment must still go on.
    return MemberInfo.contains(staying, asker)
        && roster.isInformed()
        && !roster.hasSuccessor(now)
        && roster.voters().stream().noneMatch(roster::isHeld);
  }

  private LeaderReply reply(long about, Standing standing) {
    final List<MemberInfo> preferred =
        roster.staying().stream()
            .filter(voter -> roster.silence(voter) <= timing.fresh() && !roster.isCatchingUp(voter))
            .filter(voter -> !voter.clientUrls().isEmpty())
            .toList();
    final List<MemberInfo> serving = preferred.isEmpty() ? roster.voters() : preferred;
    return new LeaderReply(
        about, standing, roster.view().founders(), targets(serving), roster.tolerance());
  }

  private Targets targets(List<MemberInfo> serving) {
    final List<String> peerUrls = new ArrayList<>();
    final List<String> clientUrls = new ArrayList<>();
    for (MemberInfo voter : serving) {
      final Contacts.Contact contact = contacts.of(voter.id());
      if (contact != null && contact.report().profile().servesClients()) {
        peerUrls.add(contact.report().url());
      } else if (contact != null) {
        clientUrls.addAll(voter.clientUrls());
      }
    }
    return new Targets(peerUrls, clientUrls);
  }
}
