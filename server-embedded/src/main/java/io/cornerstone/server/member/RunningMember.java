package io.cornerstone.server.member;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.auth.Login;
import io.cornerstone.server.consensus.LeaderTransfer;
import io.cornerstone.server.consensus.Proposer;
import io.cornerstone.server.consensus.RaftLoop;
import io.cornerstone.server.consensus.ReadDispatcher;
import io.cornerstone.server.datadir.DataDirectory;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.FailStop;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.Stall;
import io.cornerstone.server.membership.AttributePublisher;
import io.cornerstone.server.membership.MembershipApi;
import io.cornerstone.server.membership.MembershipChanges;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.KvHash;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.peer.PeerNetworks;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.replica.MeteredView;
import io.cornerstone.server.replica.Replica;
import io.cornerstone.server.replica.StateSnapshot;
import io.cornerstone.server.request.OpenCalls;
import io.cornerstone.server.request.OpenRequests;
import io.cornerstone.server.request.PendingRead;
import io.cornerstone.server.token.Tokens;
import io.cornerstone.server.upkeep.HashCalls;
import io.cornerstone.server.version.VersionGate;
import io.cornerstone.server.wal.Wal;
import io.cornerstone.server.watch.WatchHub;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One running member. Services call it through {@link MemberApi}; its owner opens, starts and
 * closes it.
 *
 * <p>At the first failure of its disk, its data or an invariant the member refuses all requests,
 * stops working and calls its owner, which must {@link #kill} it.
 */
public final class RunningMember implements MemberApi {
  private final MemberOptions options;
  private final Meter meter;
  private final Clock clock;
  private final Clock lifetimes;
  private final OpenRequests requests;
  private final Wal.Metadata identity;
  private final Tokens tokens;
  private final MemberParts parts;
  private final Replica replica;
  private final Proposer proposer;
  private final ReadDispatcher reads;
  private final ReadMemory readMemory;
  private final MeteredReads metered;
  private final IndexGuard index;
  private final LocalMember local;
  private final LeaseCalls leaseCalls;
  private final HashCalls hashCalls;
  private final LeaderTransfer transfer;
  private final AttributePublisher publisher;
  private final MembershipChanges membership;

  private RunningMember(
      MemberOptions options,
      MemberSeams seams,
      Wal.Metadata identity,
      MemberParts parts,
      OpenRequests requests) {
    final RaftLoop raft = parts.raft();
    final PeerNetwork peers = parts.peers();
    final OpenCalls calls = requests.calls();
    final Duration timeout = options.requestTimeout();
    this.options = options;
    this.meter = seams.meter();
    this.clock = seams.clock();
    this.lifetimes = seams.lifetimes();
    this.requests = requests;
    this.identity = identity;
    this.tokens = seams.tokens();
    this.parts = parts;
    this.replica = parts.apply().replica();
    this.reads = new ReadDispatcher(raft, parts.readers(), calls, clock);
    final GatedMember gated =
        new GatedMember(identity.memberId(), parts, reads, calls, options.electionTimeout());
    this.proposer =
        new Proposer(
            raft, replica, requests, new VersionGate(parts.versions().known(), gated), clock);
    this.readMemory = new ReadMemory(options.limits(), reads::read);
    this.metered = new MeteredReads(replica, meter, clock);
    this.index = new IndexGuard(this, parts.apply(), reads, options.limits());
    this.local = new LocalMember(identity, options.name(), raft, replica, proposer, reads);
    final LeaderCalls leader =
        new LeaderCalls(raft::status, parts.background(), calls, timeout, clock);
    this.leaseCalls = new LeaseCalls(leader, raft, parts.apply(), proposer, peers, calls, seams);
    this.hashCalls = new HashCalls(local, peers, timeout);
    this.transfer = new LeaderTransfer(raft, replica, calls, options.raftOptions(), clock);
    this.publisher = parts.newPublisher(local, options);
    this.membership =
        new MembershipChanges(
            local, raft.connections(), peers, calls, options.membershipOptions(), meter, clock);
    raft.leaders().onChange(leader::leaderIs);
    raft.leaders().onChange(publisher::leaderIs);
  }

  /**
   * Opens the data of a member, or creates it. Nothing runs until {@link #start}.
   *
   * @param onFailure called once, on a thread of the member, with the failure that stopped it
   * @throws IOException with a message of one line, if the data cannot be used
   */
  public static RunningMember open(
      MemberOptions given,
      MemberSeams seams,
      MemberStart start,
      PeerNetworks networks,
      Consumer<Throwable> onFailure)
      throws IOException {
    final MemberOptions options = given.withOwnBudget();
    final OpenRequests requests = OpenRequests.create(seams.random(), options.limits().memory());
    final FailStop failStop = new FailStop(requests::close, onFailure);
    final MemberFiles files = MemberFiles.open(seams, start.within(options.limits().memory()));
    final DataDirectory.Opened opened = files.opened();
    try {
      final PeerIdentity self = files.peerIdentity(options, seams.program());
      final PeerNetwork peers = networks.connect(self);
      return new RunningMember(
          options,
          seams,
          opened.identity(),
          new MemberParts(options, seams, files, peers, self.versions(), requests, failStop),
          requests);
    } catch (RuntimeException e) {
      files.abort(opened.stateMachine().engine());
      throw e;
    }
  }

  /** Starts the member's work. */
  public void start() {
    options.limits().memory().lendTo(index::estimatedBytes);
    options.limits().memory().offer(index);
    index.logBudget(options.name());
    parts.apply().afterEntries(index::applied);
    parts.start(
        new PeerEvents(
            identity.clusterId(),
            parts.loggedPublications(),
            parts.raft(),
            parts.gate(),
            parts.founderCheck(),
            parts.apply(),
            requests,
            parts.snapshotReceiver(),
            new LoggedSnapshot.Factory(options.name(), parts.background(), clock),
            leaseCalls,
            hashCalls,
            parts.membershipUpdater(),
            parts.versions(),
            membership,
            options.limits().memory()));
  }

  /** Enables {@link io.cornerstone.server.consensus.FailOver}. */
  public void failOverQuickly() {
    parts.raft().failOver().enable();
  }

  /** Returns the periodic work, to be started after {@link #start}. */
  public MemberMaintenance maintenance() {
    return new MemberMaintenance(local, hashCalls, parts.applyThread(), lifetimes);
  }

  /** Completes when this member has caught up, and the cluster has its name and client URLs. */
  public CompletableFuture<Void> ready() {
    return publisher.published();
  }

  public long memberId() {
    return identity.memberId();
  }

  public long clusterId() {
    return identity.clusterId();
  }

  /**
   * Transfers the leadership to another voter before an orderly stop. Completes when that is done,
   * not possible, or timed out.
   */
  public CompletableFuture<Void> handOver() {
    return transfer.toAnyone().exceptionally(failure -> null);
  }

  /**
   * Waits for open requests before an orderly stop. Completes when there is none, or no leader that
   * could answer them.
   */
  public CompletableFuture<Void> idle() {
    final CompletableFuture<Void> result = new CompletableFuture<>();
    awaitIdle(result);
    return result;
  }

  private void awaitIdle(CompletableFuture<Void> result) {
    if ((requests.isEmpty() && !limits().memory().clients().hasCalls())
        || raftStatus().leader() == 0) {
      result.complete(null);
    } else {
      parts.raft().schedule(options.heartbeatInterval().dividedBy(4), () -> awaitIdle(result));
    }
  }

  /** Stops in order. All applied entries are durable afterwards. */
  public void close() {
    parts.stop();
    requests.close();
    parts.closeFiles();
  }

  /** Stops without flushing, like a crash. */
  public void kill() {
    parts.stop();
    requests.close();
    parts.abortFiles();
  }

  @Override
  public CompletableFuture<Outcome> propose(
      CommandKind kind, ByteString request, Identity identity) {
    return proposer.propose(kind, request, identity);
  }

  @Override
  public CompletableFuture<RangeResult> range(RangeRequest request, Identity identity) {
    return range(request, true, identity);
  }

  @Override
  public CompletableFuture<RangeResult> page(RangeRequest request, Identity identity) {
    return range(request, false, identity);
  }

  private CompletableFuture<RangeResult> range(
      RangeRequest request, boolean countsAll, Identity caller) {
    return readMemory.start(
        !request.getSerializable(), limit -> metered.range(request, countsAll, caller, limit));
  }

  @Override
  public CompletableFuture<Outcome> readTxn(
      TxnRequest request, boolean linearizable, Identity identity) {
    return readMemory.start(linearizable, limit -> metered.txn(request, identity, limit));
  }

  @Override
  public <T> CompletableFuture<T> read(boolean linearizable, Supplier<T> computation) {
    return reads.read(linearizable, PendingRead.Place.READER, computation);
  }

  @Override
  public CompletableFuture<KvHash> hash(long revision) {
    final long before = clock.monotonicNanos();
    final CompletableFuture<KvHash> result = read(false, () -> replica.store().hash(revision));
    var _ =
        result.whenComplete((hash, failure) ->
            meter.store().hashed(revision != 0, clock.monotonicNanos() - before));
    return result;
  }

  @Override
  public CompletableFuture<Void> defragment() {
    final CompletableFuture<Void> result = requests.calls().begin();
    parts.apply().defragment(result);
    return result;
  }

  @Override
  public CompletableFuture<Engine.View> view() {
    final CompletableFuture<Engine.View> result = requests.calls().begin();
    parts
        .apply()
        .execute(() -> {
          final Engine.View view =
              new MeteredView(StateSnapshot.view(replica.stateMachine()), meter.store(), clock);
          if (!result.complete(view)) {
            view.close();
          }
        });
    return result;
  }

  @Override
  public CompletableFuture<Long> renewLease(long leaseId) {
    return leaseCalls.renew(leaseId);
  }

  /**
   * Lets time pass at the leader, as if clients had renewed these leases all the time. For the test
   * kit.
   *
   * @param advance moves the clock for lifetimes ahead
   * @return completes when the leases are renewed; until then, no lease expires
   */
  public CompletableFuture<Void> renewDuring(Runnable advance, Collection<Long> leaseIds) {
    return leaseCalls.renewDuring(advance, leaseIds);
  }

  @Override
  public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(long leaseId, boolean keys) {
    return leaseCalls.timeToLive(leaseId, keys);
  }

  @Override
  public CompletableFuture<List<Long>> leases(Identity caller) {
    final CompletableFuture<List<Long>> result = requests.calls().begin();
    return result.completeAsync(
        () -> replica.applier().leases(caller, readMemory::check), parts.apply()::execute);
  }

  @Override
  public CompletableFuture<Long> permittedLease(long leaseId, Identity caller) {
    return reads.read(
        true, PendingRead.Place.APPLY, () -> replica.applier().permittedLease(leaseId, caller));
  }

  @Override
  public AccessState access() {
    return replica.applier().access();
  }

  @Override
  public Tokens tokens() {
    return tokens;
  }

  @Override
  public CompletableFuture<Outcome> logIn(Login login) {
    return proposer.propose(CommandKind.AUTHENTICATE, login.encode(), Identity.SERVER);
  }

  @Override
  public List<Member> members() {
    return replica.members();
  }

  @Override
  public List<AlarmMember> alarms() {
    return replica.applier().alarms();
  }

  @Override
  public MembershipApi membership() {
    return membership;
  }

  @Override
  public CompletableFuture<Void> moveLeader(long memberId) {
    return transfer.to(memberId);
  }

  @Override
  public ResponseHeader header(long revision) {
    return ResponseHeader.newBuilder()
        .setClusterId(identity.clusterId())
        .setMemberId(identity.memberId())
        .setRevision(revision)
        .setRaftTerm(raftStatus().term())
        .build();
  }

  @Override
  public long currentRevision() {
    return replica.store().currentRevision();
  }

  @Override
  public RaftStatus raftStatus() {
    return parts.raft().status();
  }

  @Override
  public long appliedIndex() {
    return replica.appliedIndex();
  }

  @Override
  public int pendingProposals() {
    return requests.commands().size();
  }

  @Override
  public long compactRevision() {
    return replica.store().compactRevision();
  }

  @Override
  public CompletableFuture<Boolean> makeRoom(long cost) {
    return index.makeRoom(cost);
  }

  @Override
  public long keys() {
    return replica.store().keys();
  }

  @Override
  public long indexBytes() {
    return index.bytes();
  }

  @Override
  public long storeBytes() {
    return replica.stateMachine().engine().sizeBytes();
  }

  @Override
  public long storeBytesInUse() {
    return replica.stateMachine().engine().liveBytes();
  }

  @Override
  public WatchHub watches() {
    return parts.watches();
  }

  @Override
  public MemberLimits limits() {
    return options.limits();
  }

  @Override
  public long nextId() {
    return requests.ids().nextPositive();
  }

  @Override
  public AutoCloseable onLeaderLost(Runnable listener) {
    return parts.raft().leaders().onLost(listener);
  }

  @Override
  public Optional<Stall> stall() {
    return parts.raft().stalls().stall();
  }

  @Override
  public AutoCloseable onWithdrawn(Runnable listener) {
    return parts.raft().stalls().onWithdrawn(listener);
  }

  /** Runs short work that must not delay the member's other threads or the network's. */
  public SerialExecutor background() {
    return parts.background();
  }

  /** For {@link Leadership}, and the oracles of the simulation. */
  MemberParts parts() {
    return parts;
  }
}
