package io.cornerstone.server.consensus;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.datadir.DataDirectory;
import io.cornerstone.server.datadir.ReceivedSnapshot;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.FailStop;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.Connections;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.raft.ClusterConfig;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.Envelope;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.RaftCore;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.raft.ReadState;
import io.cornerstone.server.raft.Ready;
import io.cornerstone.server.raft.Role;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.replica.ApplyLoop;
import io.cornerstone.server.replica.StoreSync;
import io.cornerstone.server.request.OpenRequests;
import io.cornerstone.server.request.PendingRead;
import io.cornerstone.server.request.Proposal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Drives the Raft core on the raft thread: feeds it all waiting input, then carries out its
 * instructions.
 *
 * <p>One turn takes everything that waits, so all proposals of a turn share one append, one message
 * per follower and one disk sync. The sync runs on the disk thread, see {@link LogWriter}. Entries
 * for followers are sent before the sync; votes, acknowledgements and commits wait for it.
 */
public final class RaftLoop {
  private static final ServerLog log = ServerLog.of(RaftLoop.class);
  private static final int EXPIRY_TICKS = 5;

  /**
   * @param raft runs this loop
   * @param disk writes the log
   * @param reader reads the log for followers
   * @param storeSync syncs the store on another thread
   * @param background writes warnings to the log
   */
  public record Threads(
      SerialExecutor raft,
      SerialExecutor disk,
      Executor reader,
      StoreSync storeSync,
      Executor background) {}

  private final RaftOptions options;
  private final SerialExecutor executor;
  private final FailStop failStop;
  private final Meter meter;
  private final Clock clock;
  private final OpenRequests requests;
  private final Inbox inbox;
  private final RaftCore core;
  private final LogWriter writer;
  private final ApplyLoop apply;
  private final PeerNetwork peers;
  private final ProposalQueue proposals;
  private final ProposalRelay relay;
  private final ReadIndexQueue reads;
  private final LeaderWatch leaders;
  private final SnapshotSender snapshotSender;
  private final CatchUps catchUps;
  private final DiskSender diskSender;
  private final LogCutter cutter;
  private final FirstElection firstElection;
  private final FirstTerm firstTerm;
  private final FailOver failOver;
  private final Connections connections;
  private final SnapshotInstaller installer;
  private final StallWatch stalls;
  private final SoleVoter sole;
  private HardState hardState;
  private boolean leaderHasChanged;
  private long ticks;
  private volatile long tickNanos;
  private volatile RaftStatus status;

  public RaftLoop(
      RaftSeams seams,
      RaftOptions options,
      Threads threads,
      DataDirectory.Opened opened,
      ApplyLoop apply,
      PeerNetwork peers,
      OpenRequests requests) {
    this.options = options;
    this.executor = threads.raft();
    this.failStop = seams.failStop();
    this.meter = seams.meter();
    this.clock = seams.clock();
    this.requests = requests;
    final Refusals refusals = Refusals.of(peers, options);
    this.inbox = new Inbox(executor, this::turn, options.memory(), refusals);
    this.core = startCore(seams, options, opened);
    final ApplyLoop.ConfigListener configListener = this::configApplied;
    this.writer =
        new LogWriter(
            options.memberName(),
            seams,
            threads.disk(),
            opened.wal(),
            core.status().lastIndex(),
            this::batchWritten,
            entries -> apply.submit(entries, configListener));
    this.hardState = opened.restored().hardState();
    this.apply = apply;
    this.peers = peers;
    this.proposals = new ProposalQueue(requests.commands(), peers::isConnected);
    this.reads = new ReadIndexQueue(requests.ids(), options.requestTimeout(), meter);
    this.leaders = new LeaderWatch(clock, options.electionTicks());
    this.snapshotSender = new SnapshotSender(apply, peers, this::snapshotSent);
    final LongSupplier keptBytesMax = options.retention().diskBytesMax(apply, opened.wal());
    this.catchUps =
        new CatchUps(core, writer, snapshotSender, peers::isConnected, keptBytesMax, clock);
    this.diskSender = new DiskSender(core, catchUps, opened.wal(), threads.reader(), inbox::task);
    this.relay = new ProposalRelay(clock, options, refusals);
    this.cutter =
        new LogCutter(
            options.retention(),
            seams,
            apply,
            threads.storeSync(),
            opened.restored().snapshot().last().index(),
            synced -> inbox.task(() -> cut(synced)));
    this.firstElection = new FirstElection(core, peers::isConnected, options);
    this.firstTerm = new FirstTerm(hardState.term());
    this.failOver = new FailOver(core, peers::isConnected, proposals, options);
    this.connections = new Connections(peers, core.status().memberId());
    this.installer = new SnapshotInstaller(options.memberName(), core, apply, writer);
    this.stalls = watchStalls(threads);
    this.sole = new SoleVoter(core);
    this.tickNanos = clock.monotonicNanos();
    this.status = core.status();
  }

  private StallWatch watchStalls(Threads threads) {
    return new StallWatch(
        core,
        new OwnWaits(writer, apply, threads.storeSync(), StallWatch.limitNanos(options)),
        new VoterPaces(peers, inbox::task, options.electionTimeout()),
        new StallLog(options.memberName(), threads.background()),
        requests.calls(),
        options,
        clock);
  }

  private static RaftCore startCore(
      RaftSeams seams, RaftOptions options, DataDirectory.Opened opened) {
    return RaftCore.start(
        options.coreConfig(opened.identity().memberId()),
        opened.restored(),
        opened.stateMachine().applier().applied().index(),
        seams.random(),
        event -> log.info("{}: member={}", event, options.memberName()));
  }

  /** Starts the loop and its ticks. */
  public void start() {
    executor.execute(() ->
        failStop.run(() -> {
          firstElection.start();
          work();
        }));
    scheduleTick();
  }

  /** Any thread. */
  public RaftStatus status() {
    return status;
  }

  /**
   * Whether the applied state is linearizable right now, without a read index round. That holds for
   * a leader that is the only voter and has applied all committed entries: no other member can
   * commit anything before this one has changed its configuration or its role. Any thread.
   *
   * <p>Also false if the raft thread has not ticked for an election timeout. The read would be
   * correct, but health checks would pass on a member that cannot write.
   */
  public boolean isAppliedStateCurrent(long nowNanos) {
    return sole.readIndex() <= apply.replica().appliedIndex()
        && nowNanos - tickNanos < options.electionTimeout().toNanos();
  }

  /** Raft thread only; for the oracles of the simulation. */
  public RaftCore core() {
    return core;
  }

  /** Any thread. */
  public LeaderWatch leaders() {
    return leaders;
  }

  /** Any thread. */
  public StallWatch stalls() {
    return stalls;
  }

  /** Any thread. */
  public FirstTerm firstTerm() {
    return firstTerm;
  }

  /** Any thread. */
  public FailOver failOver() {
    return failOver;
  }

  /** Any thread. */
  void propose(Proposal proposal) {
    inbox.propose(proposal);
  }

  /** Proposes a command if this member is still the leader of {@code term}. Any thread. */
  private void proposeAsLeader(ByteString command, long term) {
    inbox.task(() -> {
      final RaftStatus now = core.status();
      if (now.role() == Role.LEADER && now.term() == term) {
        core.propose(List.of(command));
      }
    });
  }

  /** Any thread. */
  public Connections connections() {
    return connections;
  }

  /** Reads the state of the core on the raft thread. Any thread. */
  public <T> CompletableFuture<T> inspect(Function<RaftCore, T> question) {
    final CompletableFuture<T> result = requests.calls().begin();
    inbox.task(() -> result.complete(question.apply(core)));
    return result;
  }

  /** Starts a transfer of the leadership; {@link #status} shows the result. Any thread. */
  void transferLeadership(long to) {
    inbox.task(() -> core.transferLeadership(to));
  }

  private void configApplied(long index, UnaryOperator<ClusterConfig> next, Runnable answer) {
    inbox.task(() -> {
      core.applyConfig(index, next.apply(core.config()));
      answer.run();
    });
  }

  /** Any thread. */
  public void read(PendingRead<?> read) {
    if (stalls.isWithdrawn()) {
      read.refuse(StallWatch.REFUSAL);
    } else if (!read.isOver()) { // It is if too many calls wait.
      inbox.read(read);
    }
  }

  /** Any thread. */
  public void received(long from, List<Message> messages) {
    inbox.received(from, messages);
  }

  /** Any thread. */
  public void connected(long member) {
    inbox.task(() -> firstElection.connected(member));
  }

  /** Any thread. */
  public void unreachable(long member) {
    inbox.task(() -> core.unreachable(member));
  }

  /**
   * Offers a received snapshot to the core. Any thread.
   *
   * @return completes when the core has accepted or refused it
   */
  public CompletableFuture<Void> offer(ReceivedSnapshot snapshot) {
    final CompletableFuture<Void> done = new CompletableFuture<>();
    inbox.task(() -> {
      installer.offer(snapshot, () -> failStop.run(this::work));
      done.complete(null);
    });
    return done;
  }

  /** Runs a task on the raft thread after a pause. */
  public void schedule(Duration delay, Runnable task) {
    executor.schedule(delay, task);
  }

  private void turn() {
    inbox.turnBegins();
    failStop.run(() -> {
      inbox.runTasks();
      for (Inbox.Received received : inbox.takeMessages()) {
        failOver.heard(received.from());
        if (stalls.admits(received.message())) {
          relay.step(core, received.from(), received.message());
        }
      }
      proposals.add(inbox.takeProposals());
      reads.add(inbox.takeReads());
      work();
    });
  }

  /**
   * Disk thread. At the only voter, it also applies what the batch commits, unless the next batch
   * waits. Beside other voters it does not, since a long command would delay votes and
   * acknowledgements.
   */
  private void batchWritten(Runnable done) {
    final Runnable turn = () -> inbox.taskHere(done);
    if (!sole.leads() || !apply.tryRun(turn, writer::isIdle)) {
      turn.run();
    }
  }

  private void scheduleTick() {
    executor.schedule(
        options.heartbeatInterval(),
        () -> {
          scheduleTick();
          failStop.run(this::tick);
        });
  }

  private void tick() {
    final long now = clock.monotonicNanos();
    noticeLateness(now);
    if (!firstTerm.isHeld()) {
      core.tick();
      firstElection.tick();
    }
    stalls.tick(now);
    final long applied = apply.replica().appliedIndex();
    failOver.tick(applied, before -> requests.commands().expire(before, this::lateness));
    leaders.tick(core.status());
    connections.tick(core.config().members(), now);
    reads.tick(core, now);
    catchUps.tick();
    ticks++;
    if (ticks % EXPIRY_TICKS == 0) {
      final long startedBefore = now - options.requestTimeout().toNanos();
      requests.commands().expire(startedBefore, this::lateness);
      proposals.dropExpired();
      apply.expireWaiting(startedBefore);
    }
    work();
  }

  /** Counts late ticks of a leader, since they delay its heartbeats. */
  private void noticeLateness(long nowNanos) {
    final long late = 2 * options.heartbeatInterval().toNanos();
    if (nowNanos - tickNanos > late && status.role() == Role.LEADER) {
      meter.heartbeatLate();
    }
    tickNanos = nowNanos;
  }

  private void work() {
    core.applied(apply.replica().appliedIndex());
    writer.hold(apply.replica().stateMachine().engine().isSyncOverdue());
    do {
      leaderHasChanged = false;
      relay.offerTo(core);
      if (firstTerm.mayPropose()) {
        proposals.offerTo(core);
      }
      beginReads();
      while (core.hasReady()) {
        noticeLeader();
        perform(core.ready());
        beginReads();
      }
      noticeLeader();
    } while (leaderHasChanged);
    cutter.check(core);
    diskSender.check();
  }

  private void beginReads() {
    reads.begin(core, clock.monotonicNanos());
  }

  private void perform(Ready ready) {
    final HardState nextHardState = ready.hardState();
    if (nextHardState != null) {
      hardState = nextHardState;
    }
    if (ready.snapshot() != null) {
      installer.install(ready.snapshot(), hardState);
    }
    send(ready.messages());
    writer.write(
        ready,
        () -> {
          tellPersisted(ready);
          send(ready.messagesAfterSync());
        });
    for (ReadState state : ready.reads()) {
      apply.whenApplied(state.index(), reads.confirmed(state));
    }
    for (long follower : ready.snapshotsNeeded()) {
      snapshotSender.send(follower, core.status().term());
    }
  }

  private void tellPersisted(Ready ready) {
    firstTerm.persisted(ready.hardState());
    final List<Entry> entries = ready.entries();
    if (!entries.isEmpty()) {
      core.persisted(entries.getLast().position());
    } else if (ready.snapshot() != null) {
      core.persisted(ready.snapshot().last());
    }
  }

  private void send(List<Envelope> envelopes) {
    if (envelopes.isEmpty()) {
      return;
    }
    final Map<Long, List<Message>> byMember = new TreeMap<>();
    for (Envelope envelope : envelopes) {
      byMember.computeIfAbsent(envelope.to(), to -> new ArrayList<>()).add(envelope.message());
    }
    byMember.forEach(peers::send);
  }

  private void noticeLeader() {
    final RaftStatus before = status;
    final RaftStatus now = core.status();
    status = now;
    sole.update(now);
    if (before.term() == now.term()
        && before.leader() == now.leader()
        && before.role() == now.role()) {
      return;
    }
    final boolean leads = now.role() == Role.LEADER;
    if (leads != (before.role() == Role.LEADER) || (leads && before.term() != now.term())) {
      final long term = leads ? now.term() : 0;
      apply.leads(term, command -> proposeAsLeader(command, term));
    }
    if (before.leader() != now.leader()) {
      if (now.leader() != 0) {
        meter.leaderChanged();
      }
      leaderHasChanged = true;
      failOver.leaderChanged(before.leader());
      reads.leaderIs(now);
      leaders.changed(now);
    }
  }

  /** Returns the most likely reason why a proposal timed out. */
  private EtcdError lateness(Proposal proposal) {
    meter.proposalFailed();
    if (status.leader() == 0 || leaders.changedSince(proposal.startNanos())) {
      return EtcdError.TIMEOUT_DUE_TO_LEADER_FAIL;
    }
    return firstElection.canReachLeader(status)
        ? EtcdError.TIMEOUT
        : EtcdError.TIMEOUT_DUE_TO_CONNECTION_LOST;
  }

  private void snapshotSent(long follower, SnapshotMeta meta, boolean delivered) {
    inbox.task(() -> catchUps.snapshotSent(follower, meta, delivered));
  }

  private void cut(LogPosition synced) {
    failStop.run(() -> cutter.cut(core, synced, catchUps));
  }
}
