package io.cornerstone.server.rpc;

import com.google.protobuf.ByteString;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.apply.Command;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.auth.Login;
import io.cornerstone.server.env.Stall;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.lease.Lessor;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.membership.MembershipApi;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.HeapEngine;
import io.cornerstone.server.mvcc.KvHash;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.mvcc.Revision;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.raft.Role;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.token.SimpleTokens;
import io.cornerstone.server.token.Tokens;
import io.cornerstone.server.watch.WatchHub;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A member with a real state machine and watch hub, but with a queue instead of Raft. */
public final class FakeMember implements MemberApi, AutoCloseable {
  static final long MEMBER_ID = 0x1111;
  static final long CLUSTER_ID = 0xcccc;
  static final long TERM = 7;

  public final ThreadSerialExecutor apply = new ThreadSerialExecutor();
  public final ThreadSerialExecutor passwords = new ThreadSerialExecutor();
  private final ThreadSerialExecutor catchUp = new ThreadSerialExecutor();
  private final HeapEngine engine = new HeapEngine();
  private final Applier applier = Applier.open(engine);
  private final WatchHub hub;
  private final AtomicLong nextId = new AtomicLong(1000);
  final List<Runnable> leaderLostListeners = new CopyOnWriteArrayList<>();
  final List<Runnable> withdrawalListeners = new CopyOnWriteArrayList<>();
  volatile Optional<Stall> stall = Optional.empty();

  /** Knows the tokens that this member has applied. */
  final Tokens tokens =
      new SimpleTokens(Duration.ofMinutes(5), new SystemClock(), new Random(TestSeeds.vary(1)));

  /** Runs before each linearizable read, like the commands that this member still had to apply. */
  volatile Runnable onBarrier = () -> {};

  /** Short descriptions of the calls to this member. */
  public final List<String> calls = new CopyOnWriteArrayList<>();

  /** Number of views that are not closed. */
  final AtomicInteger openViews = new AtomicInteger();

  volatile long storeBytesInUse = 2048;
  volatile long leader = MEMBER_ID;
  volatile MemberLimits limits = MemberLimits.DEFAULT;

  /** If set, every call fails with this exception. */
  volatile @Nullable RuntimeException failure;

  /** If set, renewals complete with this future. */
  volatile @Nullable CompletableFuture<Long> renewal;

  /** Whether the next proposal times out but is applied nevertheless. */
  public final AtomicBoolean isNextLate = new AtomicBoolean();

  /** If set, the outcome of the next proposal is held back until this future completes. */
  public final AtomicReference<@Nullable CompletableFuture<Void>> nextHold =
      new AtomicReference<>();

  /** Whether proposals are refused because too many are pending. */
  volatile boolean isFull;

  public FakeMember() {
    applier.bootstrap(
        List.of(
            Member.newBuilder()
                .setID(MEMBER_ID)
                .setName("fake")
                .addPeerURLs("http://127.0.0.1:2380")
                .build()));
    applier.lessor().promote(0, 0);
    hub =
        WatchHub.create(
            applier.store(),
            apply,
            catchUp,
            new WatchHub.Options(limits.requestBytesMax(), Duration.ofMillis(100)));
  }

  @Override
  public CompletableFuture<Outcome> propose(
      CommandKind kind, ByteString payload, Identity identity) {
    CompletableFuture<Void> hold = nextHold.getAndSet(null);
    CompletableFuture<Outcome> outcome = enqueue(kind, payload, identity);
    calls.add("propose " + kind); // Last, so that a test can enqueue a command after this one.
    return hold == null ? outcome : hold.thenCompose(released -> outcome);
  }

  private CompletableFuture<Outcome> enqueue(
      CommandKind kind, ByteString payload, Identity identity) {
    if (isFull) {
      return CompletableFuture.failedFuture(
          new RefusedException(EtcdError.REQUEST_TOO_MANY_REQUESTS));
    }
    boolean isLate = isNextLate.getAndSet(false);
    return onApply(() -> {
      long index = applier.applied().index() + 1;
      Command sent = new Command(index, kind, identity, payload);
      Outcome outcome = applier.apply(new LogPosition(TERM, index), Command.decode(sent.encode()));
      if (outcome.error() != null) {
        throw new RefusedException(outcome.error());
      }
      if (!outcome.events().isEmpty()) {
        hub.publish(outcome.revision(), outcome.events());
      }
      if (isLate) {
        throw new RefusedException(EtcdError.TIMEOUT);
      }
      return outcome;
    });
  }

  @Override
  public CompletableFuture<RangeResult> range(RangeRequest request, Identity identity) {
    calls.add("range");
    return onApply(() -> applier.range(request, identity));
  }

  @Override
  public CompletableFuture<RangeResult> page(RangeRequest request, Identity identity) {
    calls.add("page");
    return onApply(() -> applier.page(request, identity));
  }

  @Override
  public CompletableFuture<Outcome> readTxn(
      TxnRequest request, boolean linearizable, Identity identity) {
    calls.add(linearizable ? "readTxn linearizable" : "readTxn serializable");
    return onApply(() -> applier.readTxn(request, identity));
  }

  @Override
  public <T> CompletableFuture<T> read(boolean linearizable, Supplier<T> computation) {
    calls.add(linearizable ? "read linearizable" : "read serializable");
    if (linearizable && stall.filter(Stall::isWithdrawn).isPresent()) {
      return CompletableFuture.failedFuture(
          new RefusedException(EtcdError.TIMEOUT_WAIT_APPLIED_INDEX));
    }
    if (linearizable) {
      onBarrier.run();
    }
    return onApply(computation);
  }

  @Override
  public CompletableFuture<KvHash> hash(long revision) {
    return onApply(() -> applier.store().hash(revision));
  }

  @Override
  public CompletableFuture<Void> defragment() {
    calls.add("defragment");
    return onApply(() -> {
      engine.beginDefragment();
      return null;
    });
  }

  @Override
  public CompletableFuture<Engine.View> view() {
    return onApply(() -> {
      applier.commit();
      openViews.incrementAndGet();
      return counted(engine.view());
    });
  }

  private Engine.View counted(Engine.View view) {
    return new Engine.View() {
      @Override
      public LogPosition applied() {
        return view.applied();
      }

      @Override
      public void writeTo(OutputStream target) throws IOException {
        view.writeTo(target);
      }

      @Override
      public void scan(Revision from, Engine.ChangeVisitor visitor) throws IOException {
        view.scan(from, visitor);
      }

      @Override
      public SortedMap<ByteString, ByteString> state(String bucket) {
        return view.state(bucket);
      }

      @Override
      public void close() {
        openViews.decrementAndGet();
        view.close();
      }
    };
  }

  @Override
  public CompletableFuture<Long> renewLease(long leaseId) {
    CompletableFuture<Long> waiting = renewal;
    return onApply(() -> applier.lessor().renew(leaseId, 0, 0).ttlSeconds())
        .thenCompose(ttl -> waiting == null ? CompletableFuture.completedFuture(ttl) : waiting);
  }

  @Override
  public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(long leaseId, boolean keys) {
    return onApply(() -> {
      Lessor.TimeToLive found = applier.lessor().timeToLive(leaseId, keys, 0);
      return LeaseTimeToLiveResponse.newBuilder()
          .setID(leaseId)
          .setTTL(found.remainingSeconds())
          .setGrantedTTL(found.grantedTtl())
          .addAllKeys(found.keys())
          .build();
    });
  }

  @Override
  public CompletableFuture<List<Long>> leases(Identity identity) {
    return onApply(() -> applier.leases(identity, ReadAllowance.UNLIMITED));
  }

  @Override
  public CompletableFuture<Long> permittedLease(long leaseId, Identity identity) {
    return onApply(() -> applier.permittedLease(leaseId, identity));
  }

  @Override
  public AccessState access() {
    return applier.access();
  }

  @Override
  public Tokens tokens() {
    return tokens;
  }

  @Override
  public CompletableFuture<Outcome> logIn(Login login) {
    return propose(CommandKind.AUTHENTICATE, login.encode(), Identity.SERVER)
        .whenComplete((outcome, failure) -> {
          if (failure == null) {
            tokens.activate(login.token(), login.user());
          }
        });
  }

  private <T> CompletableFuture<T> onApply(Supplier<T> work) {
    RuntimeException reason = failure;
    return reason == null
        ? CompletableFuture.supplyAsync(work, apply)
        : CompletableFuture.failedFuture(reason);
  }

  @Override
  public List<Member> members() {
    return applier.members();
  }

  @Override
  public List<AlarmMember> alarms() {
    return applier.alarms();
  }

  @Override
  public MembershipApi membership() {
    return new FakeMembership(this);
  }

  @Override
  public CompletableFuture<Void> moveLeader(long memberId) {
    return memberId == MEMBER_ID
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(new RefusedException(EtcdError.BAD_LEADER_TRANSFEREE));
  }

  @Override
  public ResponseHeader header(long revision) {
    return ResponseHeader.newBuilder()
        .setClusterId(CLUSTER_ID)
        .setMemberId(MEMBER_ID)
        .setRaftTerm(TERM)
        .setRevision(revision)
        .build();
  }

  @Override
  public long currentRevision() {
    return applier.store().currentRevision();
  }

  @Override
  public RaftStatus raftStatus() {
    long index = applier.applied().index();
    return new RaftStatus(MEMBER_ID, Role.LEADER, TERM, leader, index + 1, index + 2);
  }

  @Override
  public long appliedIndex() {
    return applier.applied().index();
  }

  @Override
  public int pendingProposals() {
    return 0;
  }

  @Override
  public long compactRevision() {
    return applier.store().compactRevision();
  }

  @Override
  public CompletableFuture<Boolean> makeRoom(long cost) {
    return read(true, () -> applier.store().isCompacting());
  }

  @Override
  public long keys() {
    return applier.store().keys();
  }

  @Override
  public long indexBytes() {
    return applier.indexBytes();
  }

  @Override
  public long storeBytes() {
    return 4096;
  }

  @Override
  public long storeBytesInUse() {
    return storeBytesInUse;
  }

  @Override
  public WatchHub watches() {
    return hub;
  }

  @Override
  public MemberLimits limits() {
    return limits;
  }

  @Override
  public long nextId() {
    return nextId.getAndIncrement();
  }

  @Override
  public AutoCloseable onLeaderLost(Runnable listener) {
    leaderLostListeners.add(listener);
    if (leader == 0) {
      listener.run();
    }
    return () -> leaderLostListeners.remove(listener);
  }

  @Override
  public Optional<Stall> stall() {
    return stall;
  }

  @Override
  public AutoCloseable onWithdrawn(Runnable listener) {
    withdrawalListeners.add(listener);
    return () -> withdrawalListeners.remove(listener);
  }

  @Override
  public void close() {
    hub.close();
    apply.close();
    passwords.close();
    catchUp.close();
  }
}
