package io.cornerstone.server.raft;

import com.google.protobuf.ByteString;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.raft.progress.Progress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Appends proposals to the log, replicates them and advances the commit index. An entry is
 * committed once a quorum of voters has it on disk, where the leader's own disk counts like any
 * other, and only entries of the leader's own term are counted (Raft paper, 5.4.2). The leader
 * therefore starts its term with an empty entry.
 *
 * <p>Entries are sent before the leader has synced them. This is safe because its term and vote
 * were synced before it was elected: after a crash it can lead only in a later term, so it never
 * sends a different entry with the same term and index. A sole voter is the exception, because it
 * wins without a sync. Until its first entry is durable, all its messages wait for the sync.
 */
final class LeaderState extends RoleState {
  /** Maximum number of forwarded configuration changes that wait for their turn. */
  private static final int WAITING_CONFIGS_MAX = 64;

  private final ReadRounds reads = new ReadRounds();
  private final Transfer transfer = new Transfer();
  private final Queue<ByteString> waitingConfigs = new ArrayDeque<>();
  private final Replication replication;
  private final long openingIndex; // The empty first entry of the term.
  private int heartbeatElapsed;
  private int quorumElapsed;

  LeaderState(RaftCore core) {
    super(core);
    this.openingIndex = core.log().lastIndex() + 1;
    this.replication = new Replication(core, openingIndex);
  }

  @Override
  Role role() {
    return Role.LEADER;
  }

  @Override
  long leader() {
    return core.memberId();
  }

  @Override
  boolean hearsLeader() {
    return true;
  }

  @Override
  void enter() {
    append(Entry.Type.COMMAND, ByteString.EMPTY);
  }

  @Override
  void tick() {
    quorumElapsed++;
    if (quorumElapsed >= core.settings().electionTicks()) {
      quorumElapsed = 0;
      replication.checkBegins();
      if (!core.quorum().hasMajority(this::wasActive)) {
        core.trace("lost contact with the quorum at term " + core.term());
        core.becomeFollower(core.term(), NONE);
        return;
      }
    }
    if (transfer.tick(core.settings().electionTicks())) {
      core.trace("gave up the leadership transfer to " + ClusterConfig.name(transfer.to()));
      transfer.end();
    }
    heartbeatElapsed++;
    if (heartbeatElapsed >= core.settings().heartbeatTicks()) {
      heartbeatElapsed = 0;
      replication.heartbeat(reads.lastRound());
    }
  }

  @Override
  ProposalStatus propose(List<ByteString> commands) {
    if (transfer.isRunning()) {
      return ProposalStatus.NO_LEADER;
    }
    if (isTooMuch(commands)) {
      return ProposalStatus.TOO_MANY;
    }
    for (ByteString command : commands) {
      append(Entry.Type.COMMAND, command);
    }
    return ProposalStatus.APPENDED;
  }

  private boolean isTooMuch(List<ByteString> commands) {
    long bytes = 0;
    for (ByteString command : commands) {
      bytes += EntryRing.weigh(command);
    }
    long unapplied = core.log().unappliedBytes();
    return unapplied > 0 && unapplied + bytes > core.settings().unappliedBytesMax();
  }

  @Override
  ProposalStatus proposeConfig(ByteString command) {
    Invariant.check(!command.isEmpty(), "a proposed configuration change must not be empty");
    if (transfer.isRunning()) {
      return ProposalStatus.NO_LEADER;
    }
    if (mustWaitForConfig()) {
      return ProposalStatus.CONFIG_PENDING;
    }
    append(Entry.Type.CONFIG, command);
    return ProposalStatus.APPENDED;
  }

  /** Whether a change is in progress, including one that an earlier leader left in the log. */
  private boolean mustWaitForConfig() {
    return core.log().hasUnappliedConfig() || core.config().isJoint();
  }

  @Override
  boolean transferLeadership(long to) {
    if (!core.quorum().isVoter(to) || to == core.memberId()) {
      return false;
    }
    if (transfer.to() != to) {
      core.trace("transferring leadership to " + ClusterConfig.name(to));
      transfer.begin(to);
    }
    return true;
  }

  @Override
  long transferee() {
    return transfer.to();
  }

  @Override
  List<FollowerStatus> progress() {
    return replication.status();
  }

  @Override
  void configApplied(boolean isChange) {
    if (!isChange) {
      return;
    }
    if (!core.isVoter()) {
      stepDownAsRemoved();
      return;
    }
    replication.reconfigure();
    if (transfer.isRunning() && !core.quorum().isVoter(transfer.to())) {
      transfer.end();
    }
    advanceCommit(); // The new quorum may be smaller.
    answerConfirmedReads();
  }

  /**
   * Steps down after its removal was committed and applied. It first tells the others the commit
   * index, then asks the most up-to-date voter to campaign, which saves an election timeout
   * (dissertation, 4.2.2).
   */
  private void stepDownAsRemoved() {
    replication.reconfigure();
    replication.flush();
    long successor = replication.mostAdvancedVoter();
    if (successor != NONE) {
      core.outbox().send(successor, new Message.TimeoutNow(core.term()));
    }
    core.trace("is no longer a voter at term " + core.term());
    core.becomeFollower(core.term(), NONE);
  }

  @Override
  boolean readIndex(long context) {
    reads.add(new ReadRounds.Request(core.memberId(), context));
    return true;
  }

  @Override
  void flush() {
    appendWaitingConfig();
    if (knowsCommitIndex() && reads.canStart()) {
      reads.start(core.log().commitIndex());
      replication.askVoters(reads.lastRound());
      answerConfirmedReads();
    }
    replication.flush();
    handOver();
  }

  /** A leader knows it only after it has committed an entry of its own term (Raft paper, 8). */
  private boolean knowsCommitIndex() {
    return core.log().commitIndex() >= openingIndex;
  }

  /** Leaves a joint configuration as soon as it is in force, then starts the next queued change. */
  private void appendWaitingConfig() {
    if (core.log().hasUnappliedConfig()) {
      return;
    }
    if (core.config().isJoint()) {
      append(Entry.Type.CONFIG, ByteString.EMPTY);
    } else if (!waitingConfigs.isEmpty() && !transfer.isRunning()) {
      append(Entry.Type.CONFIG, waitingConfigs.remove());
    }
  }

  private void handOver() {
    if (transfer.isRunning()
        && transfer.shouldAsk(
            replication.get(transfer.to()).matchIndex(), core.log().lastIndex())) {
      core.outbox().send(transfer.to(), new Message.TimeoutNow(core.term()));
    }
  }

  @Override
  void persisted() {
    advanceCommit();
  }

  @Override
  void snapshotSent(long follower, SnapshotMeta meta, boolean delivered) {
    @Nullable Progress progress = replication.find(follower);
    if (progress != null) {
      progress.snapshotSent(meta.last().index(), delivered);
    }
  }

  @Override
  void unreachable(long member) {
    @Nullable Progress progress = replication.find(member);
    if (progress != null) {
      progress.unreachable();
    }
  }

  @Override
  public void on(long from, Message.AppendRequest message) {
    failOfTwoLeaders(from);
  }

  @Override
  public void on(long from, Message.Heartbeat message) {
    failOfTwoLeaders(from);
  }

  @Override
  public void on(long from, Message.InstallSnapshot message) {
    failOfTwoLeaders(from);
  }

  @Override
  public void on(long from, Message.AppendAccepted message) {
    @Nullable Progress progress = replication.find(from);
    if (progress == null) {
      return;
    }
    Invariant.check(
        message.matchIndex() <= core.log().lastIndex(),
        "member %d acknowledged index %d, but the log ends at %d",
        from,
        message.matchIndex(),
        core.log().lastIndex());
    progress.heard();
    if (progress.accepted(message.matchIndex(), core.log().kept().baseIndex() + 1)) {
      advanceCommit();
    }
  }

  @Override
  public void on(long from, Message.AppendRejected message) {
    @Nullable Progress progress = replication.find(from);
    if (progress == null) {
      return;
    }
    progress.heard();
    @Nullable LogPosition agreement = core.log().latestAgreement(message.hint());
    // Without an agreement the logs diverge in the compacted part. The index right before the log
    // makes the next send trigger a snapshot, whatever entries the follower has after it.
    long nextHint = agreement == null ? core.log().kept().baseIndex() : agreement.index() + 1;
    progress.rejected(message.previousIndex(), nextHint);
  }

  @Override
  public void on(long from, Message.HeartbeatResponse message) {
    @Nullable Progress progress = replication.find(from);
    if (progress == null) {
      return;
    }
    progress.heard();
    if (progress.signOfLife()) {
      replication.askWhatArrived(progress);
    }
    progress.confirmRound(message.round());
    answerConfirmedReads();
  }

  @Override
  public void on(long from, Message.ForwardedProposals message) {
    propose(message.commands());
  }

  @Override
  public void on(long from, Message.ForwardedConfig message) {
    if (waitingConfigs.size() < WAITING_CONFIGS_MAX && !message.command().isEmpty()) {
      waitingConfigs.add(message.command());
    }
  }

  /**
   * Needs no round if the sender and this leader are a quorum. The sender drops a response of an
   * older term, so by accepting this one it confirms the leader as a heartbeat response would.
   */
  @Override
  public void on(long from, Message.ReadIndexRequest message) {
    ReadRounds.Request request = new ReadRounds.Request(from, message.context());
    if (knowsCommitIndex()
        && core.quorum().hasMajority(voter -> voter == from || voter == core.memberId())) {
      answer(request, core.log().commitIndex());
    } else {
      reads.add(request);
    }
  }

  /** The progress of a follower; null if the member is not in the configuration. */
  @Nullable Progress progress(long follower) {
    return replication.find(follower);
  }

  Replication replication() {
    return replication;
  }

  private void append(Entry.Type type, ByteString command) {
    core.log().append(new Entry(core.term(), core.log().lastIndex() + 1, type, command));
  }

  private void advanceCommit() {
    RaftLog log = core.log();
    long index =
        core.quorum()
            .reached(voter ->
                voter == core.memberId()
                    ? log.durableIndex()
                    : replication.get(voter).matchIndex());
    if (index > log.commitIndex() && log.termAt(index) == core.term()) {
      log.commitTo(index);
    }
  }

  private boolean wasActive(long voter) {
    return voter == core.memberId() || replication.get(voter).wasActive();
  }

  private void answerConfirmedReads() {
    long round =
        core.quorum()
            .reached(voter ->
                voter == core.memberId()
                    ? reads.lastRound()
                    : replication.get(voter).confirmedRound());
    for (ReadRounds.Confirmed confirmed : reads.confirm(round)) {
      for (ReadRounds.Request request : confirmed.requests()) {
        answer(request, confirmed.index());
      }
    }
  }

  private void answer(ReadRounds.Request request, long index) {
    if (request.member() == core.memberId()) {
      core.outbox().answerRead(new ReadState(request.context(), index));
    } else {
      core.outbox()
          .send(
              request.member(),
              new Message.ReadIndexResponse(core.term(), request.context(), index));
    }
  }

  private void failOfTwoLeaders(long other) {
    Invariant.check(
        false, "term %d has two leaders, %d and %d", core.term(), core.memberId(), other);
  }
}
