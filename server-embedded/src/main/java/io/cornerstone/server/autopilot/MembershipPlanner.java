package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.Change.Kind;
import io.cornerstone.server.autopilot.LeaderReply.Standing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of the leader during one term: the next change of the members, and what it tells
 * the other instances.
 *
 * <p>A voter is <em>outgoing</em> if it has announced that it leaves, or has been silent for long.
 * It keeps its vote until a learner is ready to take it. A silent one is removed before that
 * learner is promoted, and one that still runs afterwards, so that the quorum never needs more of
 * the healthy voters than it must.
 */
final class MembershipPlanner {
  /** A learner passes if it has the log up to {@code index} at the end, and was always healthy. */
  private record Trial(long start, long index, boolean isPassed) {}

  private final long self;
  private final int expected;
  private final Timing timing;
  private final Contacts contacts;
  private final Map<Long, Long> activeAt = new TreeMap<>();
  private final Map<Long, Trial> trials = new TreeMap<>();
  private LeaderView view;
  private long viewAt;

  MembershipPlanner(long self, int expected, Timing timing, Contacts contacts, LeaderView view) {
    this.self = self;
    this.expected = expected;
    this.timing = timing;
    this.contacts = contacts;
    this.view = view;
  }

  long term() {
    return view.term();
  }

  /** Whether the last view is recent enough to speak as the leader. */
  boolean isCurrent(long now) {
    return now - viewAt <= timing.fresh();
  }

  void observe(LeaderView next, long now) {
    view = next;
    viewAt = now;
    activeAt.keySet().removeIf(id -> !MemberInfo.contains(next.members(), id));
    trials.keySet().retainAll(activeAt.keySet());
    for (MemberInfo member : next.members()) {
      if (isActive(member) || !activeAt.containsKey(member.id())) {
        activeAt.put(member.id(), now);
      }
      if (member.isLearner() && isHealthy(member)) {
        trials.put(member.id(), continued(trials.get(member.id()), member));
      } else {
        trials.remove(member.id());
      }
    }
  }

  private Trial continued(@Nullable Trial trial, MemberInfo learner) {
    if (trial != null && viewAt - trial.start() < timing.trial()) {
      return trial;
    }
    final boolean isPassed =
        trial != null && view.matchIndexes().getOrDefault(learner.id(), 0L) >= trial.index();
    return new Trial(viewAt, view.commitIndex(), isPassed);
  }

  /** Returns the next change for the last view, if one is needed and safe. */
  Optional<Change> decide() {
    return handOver()
        .or(this::move)
        .or(this::dropLearner)
        .or(this::dropSurplus)
        .or(this::replace)
        .or(this::recruit)
        .or(this::dropBroken);
  }

  private Optional<Change> handOver() {
    return contacts.isLeaving(self)
        ? staying().stream().filter(this::isHealthy).findFirst().map(s -> Change.of(Kind.LEAD, s))
        : Optional.empty();
  }

  private Optional<Change> move() {
    for (MemberInfo member : view.members()) {
      final Optional<Report> report = contacts.fresh(member.id(), viewAt);
      if (report.isPresent() && !member.peerUrls().contains(report.get().url())) {
        return Optional.of(claim(Kind.MOVE, report.get()));
      }
    }
    return Optional.empty();
  }

  /** Two members cannot have one URL, so its former holder loses it first. */
  private Change claim(Kind kind, Report report) {
    return view.members().stream()
        .filter(member -> member.peerUrls().contains(report.url()))
        .findFirst()
        .map(holder -> Change.of(Kind.MOVE, holder))
        .orElseGet(() -> new Change(kind, report.id(), List.of(report.url())));
  }

  private Optional<Change> dropLearner() {
    final boolean isFull =
        staying().size() >= expected && staying().stream().allMatch(this::isHealthy);
    return learners().stream()
        .filter(learner -> isFull || isOutgoing(learner))
        .findFirst()
        .map(learner -> Change.of(Kind.REMOVE, learner));
  }

  private Optional<Change> dropSurplus() {
    final List<MemberInfo> voters = MemberInfo.voters(view.members());
    if (voters.size() <= expected) {
      return Optional.empty();
    }
    return voters.stream()
        .filter(voter -> voter.id() != self)
        .filter(voter -> isOutgoing(voter) || staying().size() > expected)
        .filter(this::hasQuorumWithout)
        .min(Comparator.comparing(this::isHealthy).thenComparing(voter -> !isOutgoing(voter)))
        .map(voter -> Change.of(Kind.REMOVE, voter));
  }

  private Optional<Change> replace() {
    final List<MemberInfo> voters = MemberInfo.voters(view.members());
    final Optional<MemberInfo> successor = learners().stream().filter(this::hasPassed).findFirst();
    if (successor.isEmpty() || staying().size() >= expected) {
      return Optional.empty();
    }
    // Otherwise the quorum would depend on the successor, whose loss would then be final.
    final boolean hasReserve =
        voters.stream().filter(this::isHealthy).count() > (voters.size() + 1) / 2;
    for (MemberInfo voter : voters) {
      if (voters.size() >= expected && (isOutgoing(voter) || !hasReserve) && voter.id() != self) {
        if (!isHealthy(voter) && hasQuorumWithout(voter)) {
          return Optional.of(Change.of(Kind.REMOVE, voter));
        }
      }
    }
    final List<MemberInfo> after = new ArrayList<>(voters);
    after.add(successor.get());
    return successor.filter(any -> hasQuorum(after)).map(member -> Change.of(Kind.PROMOTE, member));
  }

  private Optional<Change> recruit() {
    return staying().size() + learners().size() < expected
        ? standbys(viewAt).stream().findFirst().map(report -> claim(Kind.ADD_LEARNER, report))
        : Optional.empty();
  }

  /** An instance whose member cannot run is its own successor, once it has given up its data. */
  private Optional<Change> dropBroken() {
    return MemberInfo.voters(view.members()).stream()
        .filter(voter -> learners().isEmpty() && silence(voter) > timing.dead())
        .filter(voter -> isBroken(voter) && hasQuorumWithout(voter))
        .findFirst()
        .map(voter -> Change.of(Kind.REMOVE, voter));
  }

  private boolean isBroken(MemberInfo member) {
    return contacts
        .fresh(member.id(), viewAt)
        .filter(report -> report.condition() == Report.Condition.BROKEN)
        .isPresent();
  }

  /** Returns the answer to an instance of this cluster, whose report is among the contacts. */
  LeaderReply replyTo(Report asker, long now) {
    final boolean hasSuccessor =
        !standbys(now).isEmpty()
            || learners().stream().anyMatch(learner -> !isOutgoing(learner))
            || staying().size() >= expected + (isStaying(asker.id()) ? 1 : 0);
    return new LeaderReply(
        asker.id(), standing(asker, hasSuccessor), view.founders(), clientUrls(), hasSuccessor);
  }

  private Standing standing(Report asker, boolean hasSuccessor) {
    final long id = asker.id();
    if (view.removed().contains(id)) {
      return Standing.REMOVED;
    }
    if (asker.isLeaving()) {
      final boolean isAwaited =
          MemberInfo.contains(learners(), id)
              || (hasSuccessor && MemberInfo.contains(view.members(), id));
      return isAwaited ? Standing.WAITING : Standing.DISMISSED;
    }
    final Contacts.Contact contact = contacts.of(id);
    if (contact != null && isWholeSince(contact.since())) {
      return Standing.WHOLE;
    }
    return isStaying(id) && asker.isServing() ? Standing.VOTING : Standing.WAITING;
  }

  /** A voter that was killed just before that moment still looks healthy, but does not answer. */
  private boolean isWholeSince(long moment) {
    final List<MemberInfo> voters = MemberInfo.voters(view.members());
    for (MemberInfo voter : voters) {
      if (!contacts.ranAfter(voter.id(), moment) || !isHealthy(voter) || isOutgoing(voter)) {
        return false;
      }
    }
    return voters.size() == expected;
  }

  private List<String> clientUrls() {
    final List<String> preferred =
        staying().stream()
            .filter(voter -> silence(voter) <= timing.fresh())
            .flatMap(voter -> voter.clientUrls().stream())
            .toList();
    return preferred.isEmpty()
        ? MemberInfo.voters(view.members()).stream().flatMap(v -> v.clientUrls().stream()).toList()
        : preferred;
  }

  private List<Report> standbys(long now) {
    final Optional<Long> clusterId = contacts.fresh(self, now).map(Report::clusterId);
    return contacts.within(timing.fresh(), now).stream()
        .filter(report -> clusterId.equals(Optional.of(report.clusterId())))
        .filter(report -> !report.isLeaving() && !report.state().isMember())
        .filter(report -> !MemberInfo.contains(view.members(), report.id()))
        .filter(report -> !view.removed().contains(report.id()))
        .toList();
  }

  private boolean hasQuorumWithout(MemberInfo voter) {
    return hasQuorum(
        MemberInfo.voters(view.members()).stream().filter(v -> !v.equals(voter)).toList());
  }

  private boolean hasQuorum(List<MemberInfo> voters) {
    return voters.stream().filter(this::isHealthy).count() > voters.size() / 2;
  }

  private List<MemberInfo> learners() {
    return view.members().stream().filter(MemberInfo::isLearner).toList();
  }

  private List<MemberInfo> staying() {
    return MemberInfo.voters(view.members()).stream().filter(voter -> !isOutgoing(voter)).toList();
  }

  private boolean isStaying(long id) {
    return MemberInfo.contains(staying(), id);
  }

  private boolean hasPassed(MemberInfo learner) {
    final Trial trial = trials.get(learner.id());
    return trial != null && trial.isPassed();
  }

  private boolean isOutgoing(MemberInfo member) {
    return contacts.isLeaving(member.id()) || silence(member) > timing.dead();
  }

  private long silence(MemberInfo member) {
    return viewAt - activeAt.getOrDefault(member.id(), viewAt);
  }

  private boolean isActive(MemberInfo member) {
    return member.id() == self || view.matchIndexes().containsKey(member.id());
  }

  private boolean isHealthy(MemberInfo member) {
    return isActive(member)
        && contacts.fresh(member.id(), viewAt).filter(Report::isServing).isPresent();
  }
}
