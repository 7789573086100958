package io.cornerstone.server.autopilot.voters;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Contacts;
import io.cornerstone.server.autopilot.report.LeaderReply;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.voters.Change.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Plans the changes of the members for the leader of one term.
 *
 * <p>An outgoing voter keeps its vote until a learner is ready to take it. If the voter is silent,
 * it is removed before the learner is promoted. If it still runs, it is removed afterwards. With
 * this order, the quorum depends on as few of the healthy voters as possible.
 *
 * <p>If so many voters leave that no majority would stay, and no successor comes, the planner
 * removes voters until those that stay are a majority.
 *
 * <p>A vote also moves to a standby that improves the {@link Placement}, by the same steps.
 */
public final class MembershipPlanner {
  /**
   * A learner passes if it has the log up to {@code index} at the end, and was always healthy.
   *
   * @param passedAt since when it has passed each of its trials; empty if it has not passed the
   *     last
   */
  private record Trial(long start, long index, OptionalLong passedAt) {}

  private final long self;
  private final int expected;
  private final Timing timing;
  private final Contacts contacts;
  private final Roster roster;
  private final LeaderReplies replies;
  private final Map<Long, Trial> trials = new TreeMap<>();
  private final Recruiter recruiter;
  private boolean isChanging; // The last decision was a change.

  public MembershipPlanner(Roster roster, Timing timing, Contacts contacts) {
    this.self = roster.self();
    this.expected = roster.expected();
    this.timing = timing;
    this.contacts = contacts;
    this.roster = roster;
    this.replies = new LeaderReplies(roster, timing, contacts);
    this.recruiter = new Recruiter(roster, timing, contacts);
  }

  public long term() {
    return roster.view().term();
  }

  /** Whether the last view is so recent that this instance may still reply as the leader. */
  public boolean isCurrent(long now) {
    return now - roster.viewAt() <= timing.fresh();
  }

  public LeaderReply replyTo(Report asker, long now) {
    roster.crashes().heard(asker, now);
    return replies.to(asker, now);
  }

  public void observe(LeaderView next, long now) {
    for (MemberInfo learner : roster.learners()) {
      // Otherwise a vote would move for ever towards an instance whose member cannot run.
      if (next.removed().contains(learner.id())
          && roster.isOutgoing(learner)
          && !contacts.isLeaving(learner.id())) {
        learner.peerUrls().forEach(url -> roster.crashes().failed(url, now));
      }
    }
    roster.observe(next, now);
    recruiter.observe();
    trials.keySet().removeIf(id -> !MemberInfo.contains(next.members(), id));
    for (MemberInfo member : next.members()) {
      if (member.isLearner() && roster.isHealthy(member)) {
        trials.put(member.id(), continued(trials.get(member.id()), member));
      } else {
        trials.remove(member.id());
      }
    }
  }

  private Trial continued(@Nullable Trial trial, MemberInfo learner) {
    if (trial != null && roster.viewAt() - trial.start() < timing.trial()) {
      return trial;
    }
    OptionalLong passedAt = OptionalLong.empty();
    if (trial != null
        && roster.view().matchIndexes().getOrDefault(learner.id(), 0L) >= trial.index()) {
      passedAt = OptionalLong.of(trial.passedAt().orElse(roster.viewAt()));
    }
    return new Trial(roster.viewAt(), roster.view().commitIndex(), passedAt);
  }

  public Recruiter recruiter() {
    return recruiter;
  }

  /** Returns the places of the voters, once the votes have stopped moving. */
  public Optional<Placement> settledPlacement() {
    return roster.mayMoveVote() ? Optional.of(roster.placement(roster.voters())) : Optional.empty();
  }

  /** Returns the URLs that the leader calls to find a successor, or to learn that one is needed. */
  public List<String> urlsToCall() {
    final List<String> urls = new ArrayList<>(roster.urlsOfMissingMembers());
    recruiter.candidate().ifPresent(standby -> urls.add(standby.url()));
    trials.forEach((id, trial) -> {
      if (trial.passedAt().isPresent()) {
        contacts.fresh(id, roster.viewAt()).ifPresent(learner -> urls.add(learner.url()));
      }
    });
    return urls;
  }

  /** Returns the next change for the last view, if one is needed and safe. */
  public Optional<Change> decide() {
    final Optional<Change> change =
        handOver()
            .or(this::move)
            .or(this::dropLearner)
            .or(this::dropSurplus)
            .or(this::replace)
            .or(this::shrink)
            .or(this::recruit)
            .or(this::dropBroken);
    isChanging = change.isPresent();
    return change;
  }

  /** Whether there is nothing to do, and nothing to watch closely. */
  public boolean isAtRest(long now) {
    return !isChanging
        && now - roster.viewAt() <= timing.rest() + timing.overdue() // Else the member may hang.
        && recruiter.candidate().isEmpty()
        && roster.isSettled(now);
  }

  private Optional<Change> handOver() {
    return contacts.isLeaving(self)
        ? roster.staying().stream()
            .filter(roster::isHealthy)
            .findFirst()
            .map(s -> Change.of(Kind.LEAD, s))
        : Optional.empty();
  }

  /**
   * Registers the new address of a member. A new leader waits with that, since it may not have
   * heard the process at the old address yet. A leaver is left alone, since its address may already
   * have a new owner.
   */
  private Optional<Change> move() {
    if (!roster.isInformed()) {
      return Optional.empty();
    }
    for (MemberInfo member : roster.view().members()) {
      final Optional<Report> report =
          contacts.fresh(member.id(), roster.viewAt()).filter(one -> !one.isLeaving());
      if (report.isPresent() && !member.peerUrls().contains(report.get().url())) {
        return Optional.of(claim(Kind.MOVE, report.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the change that gives a member this instance's URL. Two members cannot have one URL, so
   * if another member still has it, the change first takes it from that one.
   */
  private Change claim(Kind kind, Report report) {
    return roster.view().members().stream()
        .filter(member -> member.peerUrls().contains(report.url()))
        .findFirst()
        .map(holder -> Change.of(Kind.MOVE, holder))
        .orElseGet(() -> new Change(kind, report.id(), List.of(report.url())));
  }

  private Optional<Change> dropLearner() {
    final boolean isFull =
        roster.staying().size() >= expected
            && roster.staying().stream().allMatch(roster::isHealthy);
    return roster.learners().stream()
        .filter(learner -> (isFull && !improves(learner)) || roster.isOutgoing(learner))
        .findFirst()
        .map(learner -> Change.of(Kind.REMOVE, learner));
  }

  private boolean improves(MemberInfo learner) {
    return roster.mayMoveVote()
        && roster.placement(roster.voters()).gainsBy(roster.seat(learner), self);
  }

  private Optional<Change> dropSurplus() {
    final List<MemberInfo> voters = roster.voters();
    if (voters.size() <= expected) {
      return Optional.empty();
    }
    return voters.stream()
        .filter(voter -> voter.id() != self)
        .filter(voter -> roster.isOutgoing(voter) || roster.staying().size() > expected)
        .filter(roster::hasQuorumWithout)
        .min(
            Comparator.comparing(roster::isHealthy)
                .thenComparing(voter -> !roster.isOutgoing(voter))
                .thenComparing(
                    voter -> roster.placement(voters).without(voter.id()), Placement.ORDER))
        .map(voter -> Change.of(Kind.REMOVE, voter));
  }

  private Optional<Change> replace() {
    final List<MemberInfo> voters = roster.voters();
    final Optional<MemberInfo> successor =
        roster.learners().stream().filter(this::hasPassed).findFirst();
    if (successor.isEmpty()
        || (roster.staying().size() >= expected && !improves(successor.get()))) {
      return Optional.empty();
    }
    // Without a reserve, the quorum would depend on the successor. Its loss would then stop the
    // cluster for good.
    final boolean hasReserve =
        voters.stream().filter(roster::isHealthy).count() > (voters.size() + 1) / 2;
    for (MemberInfo voter : voters) {
      if (voters.size() >= expected
          && (roster.isOutgoing(voter) || !hasReserve)
          && voter.id() != self) {
        if (!roster.isHealthy(voter)
            && !roster.isCatchingUp(voter)
            && roster.hasQuorumWithout(voter)) {
          return Optional.of(Change.of(Kind.REMOVE, voter));
        }
      }
    }
    final List<MemberInfo> after = new ArrayList<>(voters);
    after.add(successor.get());
    return successor
        .filter(any -> roster.hasQuorum(after))
        .map(member -> Change.of(Kind.PROMOTE, member));
  }

  /**
   * Removes a voter if too few would stay for a majority. A silent voter goes first, and else the
   * one that began to leave first, since the quorum can rely on these least.
   */
  private Optional<Change> shrink() {
    final long now = roster.viewAt();
    // The wait shows whether all instances are being stopped together. Then all keep their votes.
    final long patience = roster.hasSuccessor(now) ? timing.leave() / 2 : timing.election();
    final boolean isDue =
        roster.voters().stream()
            .anyMatch(v -> roster.isHeld(v) && contacts.leavingFor(v.id(), now) >= patience);
    if (!isDue || !roster.isInformed() || contacts.isLeaving(self) || roster.isMajorityStaying()) {
      return Optional.empty();
    }
    return roster.voters().stream()
        .filter(voter -> voter.id() != self && !roster.isReliable(voter))
        .filter(voter -> !roster.isCatchingUp(voter))
        .filter(roster::hasQuorumWithout)
        .min(
            Comparator.comparing(roster::isHealthy)
                .thenComparing(voter -> -contacts.leavingFor(voter.id(), now)))
        .map(voter -> Change.of(Kind.REMOVE, voter));
  }

  /**
   * Adds a standby as a learner. That is pointless once most voters have been let go, since the
   * learner would hold a copy of the data but could not win an election.
   */
  private Optional<Change> recruit() {
    if (!roster.hasQuorum(roster.voters())) {
      return Optional.empty();
    }
    return recruiter.recruit().map(report -> claim(Kind.ADD_LEARNER, report));
  }

  /**
   * Removes a voter whose member cannot run, even without a successor. Its instance then deletes
   * the data, and can take the vote again under a new id.
   */
  private Optional<Change> dropBroken() {
    return roster.voters().stream()
        .filter(voter -> roster.learners().isEmpty() && roster.silence(voter) > timing.dead())
        .filter(voter -> isBroken(voter) && roster.hasQuorumWithout(voter))
        .findFirst()
        .map(voter -> Change.of(Kind.REMOVE, voter));
  }

  private boolean isBroken(MemberInfo member) {
    return contacts
        .fresh(member.id(), roster.viewAt())
        .filter(report -> report.condition() == Report.Condition.BROKEN)
        .isPresent();
  }

  /**
   * A learner that has died stays healthy for longer than a trial takes. So it must answer a call
   * that was sent after its trial, and must still be heard if its promotion has had to wait.
   */
  private boolean hasPassed(MemberInfo learner) {
    final Trial trial = trials.get(learner.id());
    final Contacts.Contact contact = contacts.of(learner.id());
    return trial != null
        && trial.passedAt().isPresent()
        && contacts.ranAfter(learner.id(), trial.passedAt().getAsLong() + 1)
        && contact != null
        && roster.viewAt() - contact.at() <= 3 * timing.tick();
  }
}
