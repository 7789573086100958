package io.cornerstone.server.autopilot.voters;

import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.cluster.Tolerance;
import io.cornerstone.server.autopilot.discovery.Contacts;
import io.cornerstone.server.autopilot.report.Fitness;
import io.cornerstone.server.autopilot.report.Report;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the members and the standbys for the leader of one term.
 *
 * <p>A member is <em>outgoing</em> if it has announced that it leaves, if its process is gone, or
 * if it has been silent for long. The other voters are <em>staying</em>. A member is
 * <em>healthy</em> if a quorum may depend on it, and <em>reliable</em> if it is healthy and not
 * outgoing.
 *
 * <p>A member that reports a stall counts as silent.
 */
public final class Roster {
  private final long self;
  private final int expected;
  private final Timing timing;
  private final Contacts contacts;
  private final Map<Long, Long> activeAt = new TreeMap<>();
  private final Map<Long, Long> heldAt = new TreeMap<>(); // When a leaver was last told to wait.
  private final Crashes crashes;
  private final long firstViewAt;
  private LeaderView view;
  private long viewAt;
  private Set<Long> gone = Set.of(); // The members that do not run at their addresses.
  private Tolerance tolerance = Tolerance.NO_LEADER;
  private long applicantAt; // The last call of an instance without a cluster.

  public Roster(
      long self, int expected, Timing timing, Contacts contacts, LeaderView view, long now) {
    this.self = self;
    this.expected = expected;
    this.timing = timing;
    this.contacts = contacts;
    this.crashes = new Crashes(timing);
    this.view = view;
    this.firstViewAt = now;
    this.applicantAt = now - timing.dead();
  }

  void observe(LeaderView next, long now) {
    view = next;
    viewAt = now;
    activeAt.keySet().removeIf(id -> !MemberInfo.contains(next.members(), id));
    crashes.forgetOld(now);
    heldAt.values().removeIf(at -> now - at > timing.election());
    for (MemberInfo member : next.members()) {
      if (isWorking(member) || !activeAt.containsKey(member.id())) {
        activeAt.put(member.id(), now);
      }
    }
    gone = missing().filter(this::isAbsent).map(MemberInfo::id).collect(Collectors.toSet());
    tolerance =
        placement(voters().stream().filter(this::isReliable).toList())
            .tolerance(voters().size() / 2 + 1);
  }

  /** Returns the addresses that the leader calls to learn whether their members are gone. */
  List<String> urlsOfMissingMembers() {
    return missing().flatMap(member -> urls(member).stream()).toList();
  }

  /** Returns the members that have stopped answering lately, if an instance could replace them. */
  private Stream<MemberInfo> missing() {
    return view.members().stream()
        .filter(member -> !isActive(member) && !contacts.isLeaving(member.id()))
        .filter(member -> !hasBeenSilentForLong(member))
        .filter(any -> !learners().isEmpty() || !standbys(timing.fresh(), viewAt).isEmpty());
  }

  private boolean isAbsent(MemberInfo member) {
    return urls(member).stream().allMatch(url -> contacts.isAbsentFrom(member.id(), url, viewAt));
  }

  /**
   * Returns where a member was heard last, or else its registered URLs. Those are empty if another
   * member has taken its address.
   */
  private List<String> urls(MemberInfo member) {
    final Contacts.Contact contact = contacts.of(member.id());
    return contact == null ? member.peerUrls() : List.of(contact.report().url());
  }

  /** Whether the instance of this member runs, and reports a stall. */
  boolean isStalled(long id) {
    return contacts.fresh(id, viewAt).filter(one -> one.fitness() == Fitness.STALLED).isPresent();
  }

  /** Returns the tolerance at the last view. */
  Tolerance tolerance() {
    return tolerance;
  }

  /** Notes whether a leaver was told to wait, or that it may go. */
  void told(long id, boolean isHeld, long now) {
    if (isHeld) {
      heldAt.put(id, now);
    } else {
      heldAt.remove(id);
    }
  }

  /** Notes the call of an instance without a cluster, which may be about to join. */
  void applied(long now) {
    applicantAt = now;
  }

  Crashes crashes() {
    return crashes;
  }

  long self() {
    return self;
  }

  int expected() {
    return expected;
  }

  LeaderView view() {
    return view;
  }

  long viewAt() {
    return viewAt;
  }

  /** Whether this leader has led long enough to have been called by all instances. */
  boolean isInformed() {
    return viewAt - firstViewAt >= timing.election();
  }

  List<MemberInfo> voters() {
    return MemberInfo.voters(view.members());
  }

  List<MemberInfo> learners() {
    return view.members().stream().filter(MemberInfo::isLearner).toList();
  }

  List<MemberInfo> staying() {
    return voters().stream().filter(voter -> !isOutgoing(voter)).toList();
  }

  /**
   * Returns the instances without a member that were heard within this time. One that follows
   * another leader may belong to a second cluster with the same id, and must not get two logs.
   */
  List<Report> standbys(long age, long now) {
    final String ownUrl = contacts.fresh(self, now).map(Report::url).orElse("");
    return unlisted(age, now).stream()
        .filter(report -> !report.state().isMember())
        .filter(report -> report.leaderUrl().isEmpty() || report.leaderUrl().equals(ownUrl))
        .toList();
  }

  /** Returns the standbys, and the new members that are not in the last view yet. */
  private List<Report> unlisted(long age, long now) {
    final Optional<Long> clusterId = contacts.fresh(self, now).map(Report::clusterId);
    return contacts.within(age, now).stream()
        .filter(report -> clusterId.equals(Optional.of(report.clusterId())))
        .filter(report -> !report.isLeaving())
        .filter(report -> !MemberInfo.contains(view.members(), report.id()))
        .filter(report -> !view.removed().contains(report.id()))
        .toList();
  }

  /**
   * Whether an instance can take the vote of a leaver. Older calls count too, since an instance
   * that is short of CPU may call rarely.
   */
  boolean hasSuccessor(long now) {
    return !unlisted(timing.leaderless(), now).isEmpty()
        || now - applicantAt <= timing.fresh()
        || learners().stream().anyMatch(learner -> !isOutgoing(learner))
        || staying().size() >= expected;
  }

  Placement placement(List<MemberInfo> members) {
    return new Placement(members.stream().map(this::seat).toList());
  }

  Placement.Seat seat(MemberInfo member) {
    final Contacts.Contact contact = contacts.of(member.id());
    return contact == null
        ? new Placement.Seat(member.id(), Location.UNKNOWN, false)
        : seat(contact.report());
  }

  Placement.Seat seat(Report instance) {
    return new Placement.Seat(
        instance.id(), instance.profile().location(), crashes.isLooping(instance.url(), viewAt));
  }

  /**
   * Whether the leader may rest. Each voter must either work and have answered since the last
   * change among the processes, or have been gone for long.
   */
  boolean isSettled(long now) {
    return isInformed()
        && learners().isEmpty()
        && voters().size() <= expected
        && now - contacts.changedAt() > timing.election()
        && voters().stream()
            .allMatch(voter ->
                isReliable(voter)
                    ? contacts.ranAfterAll(voter.id())
                    : silence(voter) > timing.dead() && !isHeld(voter));
  }

  /**
   * Whether a vote may move just for a better placement. All voters must stay, and each must be
   * healthy unless it is in a crash loop.
   */
  boolean mayMoveVote() {
    final List<MemberInfo> voters = voters();
    return voters.size() == expected
        && isInformed()
        && voters.stream().noneMatch(this::isOutgoing)
        && voters.stream().allMatch(voter -> isHealthy(voter) || seat(voter).isCrashing());
  }

  /** Whether the voters that stay are a majority without the others. */
  boolean isMajorityStaying() {
    return isMajority(voters(), this::isReliable);
  }

  /**
   * Whether a majority of the voters stays, and has answered after this moment. The answer is
   * needed because a voter that an earlier leader has let go still looks reliable for a while.
   */
  boolean hasMajorityStayedAfter(long moment) {
    return isMajority(
        voters(), voter -> isReliable(voter) && contacts.ranAfter(voter.id(), moment));
  }

  boolean hasQuorum(List<MemberInfo> voters) {
    return isMajority(voters, this::isHealthy);
  }

  boolean hasQuorumWithout(MemberInfo voter) {
    return hasQuorum(voters().stream().filter(other -> !other.equals(voter)).toList());
  }

  private static boolean isMajority(List<MemberInfo> voters, Predicate<MemberInfo> counts) {
    return voters.stream().filter(counts).count() > voters.size() / 2;
  }

  boolean isOutgoing(MemberInfo member) {
    return contacts.isLeaving(member.id())
        || gone.contains(member.id())
        || hasBeenSilentForLong(member);
  }

  private boolean hasBeenSilentForLong(MemberInfo member) {
    return silence(member) > (isStarting(member) ? timing.starting() : timing.dead());
  }

  private boolean isStarting(MemberInfo member) {
    final Contacts.Contact contact = contacts.of(member.id());
    return contact != null
        && viewAt - contact.at() <= timing.dead()
        && contact.report().condition() == Report.Condition.IDLE;
  }

  /** Whether a member answers the leader and stays, but does not serve yet. */
  boolean isCatchingUp(MemberInfo member) {
    return isActive(member) && isStarting(member) && !isOutgoing(member);
  }

  /**
   * Whether a quorum may depend on a member. A leaver counts only while this leader makes it wait,
   * since an earlier leader may have let it go.
   */
  boolean isHealthy(MemberInfo member) {
    return isWorking(member)
        && contacts.fresh(member.id(), viewAt).filter(Report::isServing).isPresent()
        && (!contacts.isLeaving(member.id()) || isHeld(member));
  }

  boolean isReliable(MemberInfo member) {
    return isHealthy(member) && !isOutgoing(member);
  }

  /** Whether a member is leaving, and was told to wait a moment ago. */
  boolean isHeld(MemberInfo member) {
    return heldAt.containsKey(member.id());
  }

  /** Returns the time since the member last answered in Raft, and was not stalled. */
  long silence(MemberInfo member) {
    return viewAt - activeAt.getOrDefault(member.id(), viewAt);
  }

  private boolean isWorking(MemberInfo member) {
    return isActive(member) && !isStalled(member.id());
  }

  private boolean isActive(MemberInfo member) {
    return member.id() == self || view.matchIndexes().containsKey(member.id());
  }
}
