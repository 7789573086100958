package io.cornerstone.server.autopilot.report;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.autopilot.state.PaxosRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes the state of an instance. It is the only message between instances: a caller sends its
 * own report, and gets that of the called instance.
 *
 * @param members the members that its own member has applied; empty without a member
 * @param request what the caller asks a vote on
 * @param reply the answer of a leader to an instance of its cluster or of none; else null
 */
public record Report(
    Profile profile,
    InstanceState state,
    Condition condition,
    boolean isLeaving,
    List<MemberInfo> members,
    PaxosRequest request,
    @Nullable LeaderReply reply,
    Details details) {
  public Report {
    members = List.copyOf(members);
  }

  /** Describes the state of an instance's member. The order is part of the wire format. */
  public enum Condition {
    /** There is no member, or it is starting or catching up. */
    IDLE,
    SERVING,
    /** The member has failed, and has neither found a leader nor kept running since. */
    BROKEN
  }

  /** Ranks two processes that use one id. The later value is more likely the original. */
  public enum Claim {
    RUNS_NO_MEMBER,
    RUNS_MEMBER,
    RUNS_MEMBER_AT_REGISTERED_URL
  }

  /**
   * Holds what the instance knows of its leader, its log and its cluster's rank.
   *
   * @param leaderUrl the leader that has answered it lately; empty if none has
   * @param isRecovering whether it was asked to recover from a lost majority
   * @param isToSeed whether this is a call to one of the caller's configured addresses
   * @param news the number of the leader's {@link News}: in its answer the current one, and in a
   *     call the one after which the caller wants the answer
   */
  public record Details(
      String leaderUrl,
      LogEnd log,
      boolean isRecovering,
      boolean isToSeed,
      long news,
      Fitness fitness,
      Rank rank) {}

  /**
   * Whether this is a call whose answer may wait for up to {@link
   * io.cornerstone.server.autopilot.cluster.Timing#rest}.
   */
  public boolean awaitsNews() {
    return news() != News.NONE;
  }

  /** Whether the caller knows this answer already, and would rather wait for the next one. */
  public boolean isNoNewsTo(Report caller) {
    return caller.awaitsNews() && caller.news() == news();
  }

  /** Whether the caller needs pulses while it waits. A member has Raft's heartbeats instead. */
  public boolean needsPulses() {
    return !state.isMember();
  }

  public long news() {
    return details.news();
  }

  /** Returns this report with a leader's bid, if there is one. */
  public Report with(Rank.@Nullable Bid bid) {
    if (bid == null) {
      return this;
    }
    final Details next =
        new Details(
            leaderUrl(), log(), isRecovering(), isToSeed(), news(), fitness(), rank().with(bid));
    return new Report(profile, state, condition, isLeaving, members, request, reply, next);
  }

  public Rank rank() {
    return details.rank();
  }

  public Rank.@Nullable Bid bid() {
    return rank().bid();
  }

  public boolean isStopped() {
    return rank().isStopped();
  }

  /** Whether its cluster has had no break. */
  public boolean hasServedLately() {
    return rank().isUnbroken();
  }

  public Claim claim() {
    if (members.isEmpty()) {
      return Claim.RUNS_NO_MEMBER;
    }
    return members.stream().anyMatch(one -> one.id() == id() && one.peerUrls().contains(url()))
        ? Claim.RUNS_MEMBER_AT_REGISTERED_URL
        : Claim.RUNS_MEMBER;
  }

  public boolean isServing() {
    return condition == Condition.SERVING;
  }

  /** Whether it has a member that runs or may still start. */
  public boolean hasWorkingMember() {
    return state.isMember() && condition != Condition.BROKEN;
  }

  /** Whether its cluster has a leader. */
  public boolean hasLeader() {
    return reply != null || !leaderUrl().isEmpty();
  }

  public String leaderUrl() {
    return details.leaderUrl();
  }

  public LogEnd log() {
    return details.log();
  }

  public Fitness fitness() {
    return details.fitness();
  }

  public boolean isRecovering() {
    return details.isRecovering();
  }

  public boolean isToSeed() {
    return details.isToSeed();
  }

  public boolean isBound() {
    return state.cluster().exists();
  }

  public long id() {
    return state.id();
  }

  public long run() {
    return profile.run();
  }

  public long clusterId() {
    return state.cluster().clusterId();
  }

  public String url() {
    return profile.url();
  }
}
