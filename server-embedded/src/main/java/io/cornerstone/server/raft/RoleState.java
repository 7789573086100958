package io.cornerstone.server.raft;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * Behaviour of a member in its current role. Every role change creates a new object, so no state of
 * an earlier role or term survives. Roles receive only messages of the current term or without a
 * term, and ignore those that do not concern them.
 */
abstract sealed class RoleState implements Message.Receiver
    permits FollowerState, PreCandidateState, CandidateState, LeaderState {
  /** Stands for "no member": no known leader, or no vote cast. */
  static final long NONE = 0;

  final RaftCore core;

  RoleState(RaftCore core) {
    this.core = core;
  }

  abstract Role role();

  /** The leader of the current term; {@link #NONE} if unknown. */
  abstract long leader();

  abstract void tick();

  /** Starts an election, with a pre-vote if configured. */
  final void standForElection() {
    if (core.settings().isPreVote()) {
      core.becomePreCandidate();
    } else {
      core.becomeCandidate(false);
    }
  }

  /** Runs the first action of the role once it is in force; may change the role again. */
  void enter() {}

  ProposalStatus propose(List<ByteString> commands) {
    return ProposalStatus.NO_LEADER;
  }

  ProposalStatus proposeConfig(ByteString command) {
    return ProposalStatus.NO_LEADER;
  }

  boolean readIndex(long context) {
    return false;
  }

  boolean transferLeadership(long to) {
    return false;
  }

  /** The target of a running leadership transfer; {@link #NONE} if there is none. */
  long transferee() {
    return NONE;
  }

  List<FollowerStatus> progress() {
    return List.of();
  }

  /**
   * Called when a configuration change was applied; {@code isChange} is false if it had no effect.
   */
  void configApplied(boolean isChange) {}

  /**
   * Whether this member leads or had contact with the leader within the base election timeout. It
   * then ignores vote requests, so that a member that has lost its connection to the leader cannot
   * depose it (dissertation, 4.2.3).
   */
  boolean hearsLeader() {
    return false;
  }

  /** Moves messages that were deferred until the end of the batch into the outbox. */
  void flush() {}

  /** Called when more of this member's log has become durable. */
  void persisted() {}

  void snapshotSent(long follower, SnapshotMeta meta, boolean delivered) {}

  void unreachable(long member) {}

  /** Called after this member voted for another one, which ends its own election. */
  void voteGranted() {
    core.becomeFollower(core.term(), NONE);
  }

  // Learners also answer vote requests: one may have been promoted without having applied that
  // change yet. Candidates ask and count only voters.

  @Override
  public void on(long from, Message.PreVoteRequest message) {
    if (hearsLeader()) {
      return;
    }
    boolean isGranted =
        (message.term() > core.term() || mayVoteFor(from)) && isUpToDate(message.last());
    core.outbox()
        .send(
            from,
            isGranted
                ? new Message.PreVoteResponse(message.term(), true)
                : new Message.PreVoteResponse(
                    core.term(), false, core.log().committedUpTo(message.last().index())));
  }

  @Override
  public void on(long from, Message.VoteRequest message) {
    boolean isGranted = mayVoteFor(from) && isUpToDate(message.last());
    if (isGranted) {
      core.voteFor(from);
      core.role().voteGranted();
    }
    core.outbox().sendAfterSync(from, new Message.VoteResponse(core.term(), isGranted));
  }

  private boolean mayVoteFor(long candidate) {
    return core.vote() == candidate || (core.vote() == NONE && leader() == NONE);
  }

  /** Raft paper, 5.4.1: a candidate that lacks a committed entry must not win. */
  private boolean isUpToDate(LogPosition last) {
    return last.compareTo(core.log().last()) >= 0;
  }

  // Only the leader of the current term sends these messages. A follower overrides the methods; any
  // other role becomes a follower first.

  @Override
  public void on(long from, Message.AppendRequest message) {
    follow(from, message);
  }

  @Override
  public void on(long from, Message.Heartbeat message) {
    follow(from, message);
  }

  @Override
  public void on(long from, Message.InstallSnapshot message) {
    follow(from, message);
  }

  private void follow(long from, Message message) {
    core.becomeFollower(core.term(), from);
    message.deliverTo(core.role(), from);
  }

  @Override
  public void on(long from, Message.PreVoteResponse message) {}

  @Override
  public void on(long from, Message.VoteResponse message) {}

  @Override
  public void on(long from, Message.AppendAccepted message) {}

  @Override
  public void on(long from, Message.AppendRejected message) {}

  @Override
  public void on(long from, Message.HeartbeatResponse message) {}

  @Override
  public void on(long from, Message.ForwardedProposals message) {}

  @Override
  public void on(long from, Message.ForwardedConfig message) {}

  @Override
  public void on(long from, Message.TimeoutNow message) {}

  @Override
  public void on(long from, Message.ReadIndexRequest message) {}

  @Override
  public void on(long from, Message.ReadIndexResponse message) {
    core.outbox().answerRead(new ReadState(message.context(), message.index()));
  }
}
