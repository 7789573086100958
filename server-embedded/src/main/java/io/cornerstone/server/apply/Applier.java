package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.protocol.wire.CompactionResponse;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.DeleteRangeResponse;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.LeaseCheckpoint;
import io.cornerstone.protocol.wire.LeaseCheckpointRequest;
import io.cornerstone.protocol.wire.LeaseCheckpointResponse;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrantResponse;
import io.cornerstone.protocol.wire.LeaseRevokeRequest;
import io.cornerstone.protocol.wire.LeaseRevokeResponse;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberPromoteRequest;
import io.cornerstone.protocol.wire.MemberRemoveRequest;
import io.cornerstone.protocol.wire.MemberUpdateRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.PutResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.server.auth.AccessRegistry;
import io.cornerstone.server.auth.AccessState;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.auth.RequestCheck;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.lease.Lessor;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.refusal.RefusedException;
import java.util.List;
import java.util.SortedSet;

/**
 * The state machine: key-value store, leases, members, alarms and users. Only committed commands
 * change it, and the result depends only on the state and the command, so equal logs produce equal
 * states.
 *
 * <p>While access control is on, each command is checked against the users and permissions at its
 * place in the log.
 *
 * <p>A command is fully validated before its first write; a refused command changes nothing.
 * Request syntax (such as empty keys, the number of operations and duplicate keys) was checked
 * before the proposal and is not checked again. All methods must be called on the apply thread
 * unless stated otherwise.
 */
public final class Applier {
  private static final String LEASE_BUCKET = "lease";

  /** The estimated heap of a lease: in the lessor, in its queues, and in the engine. */
  private static final int LEASE_BYTES = 160;

  /** The heap of a lease in a list of ids, and in the response. */
  private static final int LISTED_LEASE_BYTES = 64;

  private final Engine engine;
  private final MvccStore store;
  private final Lessor lessor;
  private final MemberRegistry members;
  private final AlarmRegistry alarms;
  private final AccessRegistry access;
  private final AuthCommands authCommands;
  private volatile LogPosition applied;
  private volatile long leaseCount;
  private volatile int clusterVersion;
  private int uncommittedChanges;
  private long responseBytesMax; // Of the command that is being applied.

  private Applier(Engine engine, MvccStore store, Lessor lessor, MemberRegistry members) {
    this.engine = engine;
    this.store = store;
    this.lessor = lessor;
    this.members = members;
    this.alarms = AlarmRegistry.open(engine);
    this.access = AccessRegistry.open(engine);
    this.authCommands = new AuthCommands(access);
    this.leaseCount = lessor.leases().size();
    this.applied = engine.committed();
    this.clusterVersion = VersionRaise.stored(engine.state(VersionRaise.BUCKET));
  }

  /**
   * Restores the state machine from an engine: store, leases with their keys, members, alarms and
   * users.
   */
  public static Applier open(Engine engine) {
    final MvccStore store = MvccStore.open(engine);
    final Lessor lessor = Lessor.create();
    engine
        .state(LEASE_BUCKET)
        .forEach((id, state) -> LeaseState.decode(state).restore(lessor, Ids.decode(id)));
    store.leasedKeys(lessor::attach);
    return new Applier(engine, store, lessor, MemberRegistry.open(engine));
  }

  /** The key-value store. Any thread; see its methods for their thread rules. */
  public MvccStore store() {
    return store;
  }

  /** The estimated heap of the key index and the leases. Any thread. */
  public long indexBytes() {
    return store.indexBytes() + leaseCount * LEASE_BYTES;
  }

  /** Frees the index and the leases of a state machine that is being replaced. */
  public void release() {
    store.releaseIndex();
    lessor.clear();
  }

  /** The lessor. Apply thread only. */
  public Lessor lessor() {
    return lessor;
  }

  /**
   * The current members, ordered by id. Names and client URLs are empty until published. Immutable;
   * any thread.
   */
  public List<Member> members() {
    return members.members();
  }

  /** The version that all members need for this state. Any thread. */
  public int clusterVersion() {
    return clusterVersion;
  }

  /** The active alarms. Immutable; any thread. */
  public List<AlarmMember> alarms() {
    return alarms.alarms();
  }

  /** The users, roles and permissions. Immutable; any thread. */
  public AccessState access() {
    return access.state();
  }

  /** The ids of removed members, which are never reused. Immutable; any thread. */
  public SortedSet<Long> removedMembers() {
    return members.removed();
  }

  /**
   * The initial members of the cluster. A member that replays the log from its first entry must
   * start with them. Empty if the log starts with a snapshot. Apply thread only.
   */
  public List<Member> founders() {
    return members.founders();
  }

  /** Writes the initial members of a new cluster. Only allowed on an empty engine. */
  public void bootstrap(List<Member> founders) {
    Invariant.check(
        applied.equals(LogPosition.ZERO), "initial members must come first, not after %s", applied);
    members.bootstrap(founders);
    uncommittedChanges += founders.size();
  }

  /**
   * Applies one committed command. A refused command changes nothing but still advances the applied
   * position.
   *
   * @throws MalformedCommandException if the payload does not match the kind
   */
  public Outcome apply(LogPosition position, Command command) {
    return apply(position, command, Long.MAX_VALUE);
  }

  /**
   * Like {@link #apply(LogPosition, Command)}, but drops a response whose key-values need more
   * memory than this; a negative limit builds none of them. The limit never affects the state.
   */
  public Outcome apply(LogPosition position, Command command, long responseBytesMax) {
    this.responseBytesMax = responseBytesMax;
    checkNext(position);
    final Outcome outcome = run(command);
    noteApplied(position, outcome.events().size());
    return outcome;
  }

  private void checkNext(LogPosition position) {
    if (position.index() != applied.index() + 1 || position.term() < applied.term()) {
      Invariant.check(false, "%s applied after %s", position, applied);
    }
  }

  private void noteApplied(LogPosition position, int changes) {
    uncommittedChanges += Math.max(1, changes);
    applied = position;
  }

  private Outcome run(Command command) {
    final ByteString payload = command.payload();
    final Identity sender = command.identity();
    try {
      CommandAccess.check(command.kind(), sender, access.state());
      return switch (command.kind()) {
        case PUT -> put(parse(PutRequest.parser(), payload), sender);
        case DELETE_RANGE -> deleteRange(parse(DeleteRangeRequest.parser(), payload), sender);
        case TXN -> txn(parse(TxnRequest.parser(), payload), sender);
        case COMPACT -> compact(parse(CompactionRequest.parser(), payload));
        case LEASE_GRANT -> grant(parse(LeaseGrantRequest.parser(), payload));
        case LEASE_REVOKE -> revoke(parse(LeaseRevokeRequest.parser(), payload), sender);
        case LEASE_CHECKPOINT -> checkpoint(parse(LeaseCheckpointRequest.parser(), payload));
        case MEMBER_PUBLISH -> done(members.publish(parse(Member.parser(), payload)), List.of());
        case ALARM -> alarm(parse(AlarmRequest.parser(), payload), sender);
        case MEMBER_ADD -> done(members.add(parse(Member.parser(), payload)), List.of());
        case LEARNER_ADD -> {
          final AddedLearner added = AddedLearner.decode(payload);
          yield done(members.add(added.learner(), added.learnersMax()), List.of());
        }
        case MEMBER_PROMOTE ->
            done(members.promote(parse(MemberPromoteRequest.parser(), payload)), List.of());
        case MEMBER_UPDATE ->
            done(members.update(parse(MemberUpdateRequest.parser(), payload)), List.of());
        case MEMBER_REMOVE ->
            done(members.remove(parse(MemberRemoveRequest.parser(), payload)), List.of());
        case VERSION_RAISE -> raise(VersionRaise.decode(payload));
        case AUTH_ENABLE,
            AUTH_DISABLE,
            AUTHENTICATE,
            AUTH_USER_ADD,
            AUTH_USER_DELETE,
            AUTH_USER_CHANGE_PASSWORD,
            AUTH_USER_GRANT_ROLE,
            AUTH_USER_REVOKE_ROLE,
            AUTH_ROLE_ADD,
            AUTH_ROLE_DELETE,
            AUTH_ROLE_GRANT_PERMISSION,
            AUTH_ROLE_REVOKE_PERMISSION ->
            done(authCommands.run(command.kind(), payload), List.of());
      };
    } catch (RefusedException e) {
      return new Outcome(null, e.error(), store.currentRevision(), List.of());
    }
  }

  private static <T> T parse(Parser<T> parser, ByteString payload) {
    try {
      return parser.parseFrom(payload);
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedCommandException("the payload does not match the kind", e);
    }
  }

  /** Checks the operations of a command; only called while access control is on. */
  private RequestCheck check(Identity sender) {
    return new RequestCheck(access.state(), sender, lessor::keys);
  }

  private Outcome put(PutRequest request, Identity sender) {
    if (access.state().isEnabled()) {
      check(sender).put(request);
    }
    alarms.checkGrowth();
    Puts.checkLease(request, lessor);
    if (Puts.needsPrevious(request) && !Puts.exists(request.getKey(), store::range)) {
      throw new RefusedException(EtcdError.KEY_NOT_FOUND);
    }
    final MvccStore.WriteTxn txn = store.write(responseBytesMax);
    final PutResponse response = Puts.run(request, txn).build();
    return written(response, txn);
  }

  private Outcome deleteRange(DeleteRangeRequest request, Identity sender) {
    if (access.state().isEnabled()) {
      check(sender).delete(request);
    }
    alarms.checkChange();
    final MvccStore.WriteTxn txn = store.write(responseBytesMax);
    final DeleteRangeResponse response = TxnRun.delete(request, txn).build();
    return written(response, txn);
  }

  private Outcome txn(TxnRequest request, Identity sender) {
    if (access.state().isEnabled()) {
      check(sender).txn(request);
    }
    alarms.checkTxn(request);
    final TxnPlan plan = TxnPlan.of(request, store::page);
    TxnCheck.check(plan, store, lessor);
    final MvccStore.WriteTxn txn = store.write(responseBytesMax);
    final Outcome outcome = written(runChecked(plan, txn), txn);
    return outcome.response() != null
        ? outcome
        : new Outcome(
            null, null, outcome.revision(), outcome.events(), plan.comparisons().toList());
  }

  private static TxnResponse runChecked(TxnPlan plan, MvccStore.WriteTxn txn) {
    try {
      return TxnRun.run(plan, txn);
    } catch (RefusedException e) {
      // Some writes may already be done, so an error response would be wrong.
      throw new IllegalStateException("a validated transaction was refused", e);
    }
  }

  /** Without a caller, the response only serves to count the operations. */
  private Outcome written(Message response, MvccStore.WriteTxn txn) {
    final List<Event> events = commit(txn);
    final boolean isDropped = responseBytesMax >= 0 && txn.isResponseDropped();
    return new Outcome(isDropped ? null : response, null, store.currentRevision(), events);
  }

  /** Publishes the changes and updates the keys' leases in the lessor. */
  private List<Event> commit(MvccStore.WriteTxn txn) {
    final List<Event> events = txn.commit();
    for (Event event : events) {
      // The lease is 0 in a deletion.
      lessor.attach(event.getKv().getKey(), event.getKv().getLease());
    }
    return events;
  }

  private Outcome compact(CompactionRequest request) {
    alarms.checkChange();
    store.compact(request.getRevision());
    return done(CompactionResponse.getDefaultInstance(), List.of());
  }

  private Outcome grant(LeaseGrantRequest request) {
    Invariant.check(request.getID() != 0, "a lease must have an id before it is proposed");
    alarms.checkGrowth();
    if (request.getTTL() > Lessor.TTL_SECONDS_MAX) {
      throw new RefusedException(EtcdError.LEASE_TTL_TOO_LARGE);
    }
    lessor.grant(request.getID(), request.getTTL());
    countLeases(1);
    keep(request.getID(), new LeaseState(request.getTTL(), 0));
    final LeaseGrantResponse response =
        LeaseGrantResponse.newBuilder().setID(request.getID()).setTTL(request.getTTL()).build();
    return done(response, List.of());
  }

  private Outcome revoke(LeaseRevokeRequest request, Identity sender) {
    if (access.state().isEnabled()) {
      check(sender).writeLease(request.getID());
    }
    alarms.checkChange();
    final List<ByteString> keys = lessor.revoke(request.getID());
    countLeases(-1);
    engine.removeState(LEASE_BUCKET, Ids.encode(request.getID()));
    final MvccStore.WriteTxn txn = store.write(responseBytesMax);
    for (ByteString key : keys) {
      txn.delete(key, ByteString.EMPTY);
    }
    return done(LeaseRevokeResponse.getDefaultInstance(), commit(txn));
  }

  /** Ignores leases that no longer exist. A remaining TTL of 0 resets the checkpoint. */
  private Outcome checkpoint(LeaseCheckpointRequest request) {
    for (LeaseCheckpoint one : request.getCheckpointsList()) {
      final long id = one.getID();
      if (lessor.checkpoint(id, one.getRemainingTTL())) {
        keep(id, new LeaseState(lessor.grantedSeconds(id), lessor.checkpointSeconds(id)));
      }
    }
    return done(LeaseCheckpointResponse.getDefaultInstance(), List.of());
  }

  private void countLeases(int change) {
    final long before = leaseCount; // Only the apply thread writes.
    leaseCount = before + change;
  }

  private void keep(long leaseId, LeaseState state) {
    engine.putState(LEASE_BUCKET, Ids.encode(leaseId), state.encode());
  }

  private Outcome raise(VersionRaise raise) {
    clusterVersion = raise.apply(engine, clusterVersion, members.members());
    return done(Empty.getDefaultInstance(), List.of());
  }

  private Outcome alarm(AlarmRequest request, Identity sender) {
    CommandAccess.check(request, sender, access.state());
    return done(alarms.run(request), List.of());
  }

  private Outcome done(Message response, List<Event> events) {
    return new Outcome(response, null, store.currentRevision(), events);
  }

  /** Reads a range for a caller. Any thread. */
  public RangeResult range(RangeRequest request, Identity caller) {
    return range(request, true, caller, ReadAllowance.UNLIMITED);
  }

  /** Like {@link #range}, but does not count the keys beyond the limit. */
  public RangeResult page(RangeRequest request, Identity caller) {
    return range(request, false, caller, ReadAllowance.UNLIMITED);
  }

  /** Like {@link #range}, or {@link #page} unless {@code countsAll}, with limited memory. */
  public RangeResult range(
      RangeRequest request, boolean countsAll, Identity caller, ReadAllowance allowance) {
    return access.read(
        caller, check -> check.range(request), () -> store.range(request, countsAll, allowance));
  }

  /**
   * Executes a transaction that contains only ranges, at one pinned revision and without locks. Any
   * thread.
   *
   * @throws IllegalArgumentException if the selected branch contains another operation
   */
  public Outcome readTxn(TxnRequest request, Identity caller) {
    return readTxn(request, caller, ReadAllowance.UNLIMITED);
  }

  /** Like the other {@code readTxn}, with one limit for all its ranges. */
  public Outcome readTxn(TxnRequest request, Identity caller, ReadAllowance allowance) {
    return access.read(
        caller, check -> check.txn(request), () -> ReadTxn.run(store, request, allowance));
  }

  /**
   * Returns the id of a lease.
   *
   * @throws RefusedException if the caller may not write all keys that are attached to it
   */
  public long permittedLease(long leaseId, Identity caller) {
    check(caller).writeLease(leaseId);
    return leaseId;
  }

  /**
   * Returns the ids of all leases, ascending.
   *
   * @throws RefusedException if the caller may not read all keys that are attached to them
   */
  public List<Long> leases(Identity caller, ReadAllowance allowance) {
    allowance.take(leaseCount * LISTED_LEASE_BYTES);
    final List<Long> ids = List.copyOf(lessor.leases());
    if (access.state().isEnabled()) {
      check(caller).readLeases(ids);
    }
    return ids;
  }

  /**
   * Advances the applied position past an entry without a command, such as the first entry of a
   * term.
   */
  public void skip(LogPosition position) {
    checkNext(position);
    noteApplied(position, 0);
  }

  /** The last applied position. Any thread. */
  public LogPosition applied() {
    return applied;
  }

  /**
   * The number of changes since the last {@link #commit}; every applied entry counts as at least
   * one.
   */
  public int uncommittedChanges() {
    return uncommittedChanges;
  }

  /** Commits the applied position to the engine; it becomes durable with the engine's next sync. */
  public void commit() {
    engine.commit(applied);
    uncommittedChanges = 0;
  }
}
