package io.cornerstone.server.rpc.lock;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Compare;
import io.cornerstone.protocol.wire.Compare.CompareResult;
import io.cornerstone.protocol.wire.Compare.CompareTarget;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.LeaseGrantResponse;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.protocol.wire.TxnResponse;
import io.cornerstone.protocol.wire.WatchCreateRequest.FilterType;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.refusal.RefusedException;
import io.cornerstone.server.rpc.check.AdmissionCheck;
import io.cornerstone.server.rpc.check.Quota;
import io.grpc.SynchronizationContext;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Acquires ownership of a name, for locks and elections. Each candidate creates a key {@code
 * name/lease} and waits until there is no older key with the prefix {@code name/}.
 *
 * <p>Create revisions define the order of the queue. Each candidate watches only its predecessor,
 * so that a release wakes a single candidate. The key layout is that of etcd's own recipes, so that
 * clients that implement the queue themselves and callers of this service share it.
 *
 * <p>If a candidate gives up or fails while waiting, its key is deleted. If the outcome of creating
 * the key is unknown, the key is kept: it expires with its lease, and a later call with the same
 * lease reuses it. A call that reuses a key never deletes it while it is the oldest, since an
 * earlier call may have reported the ownership. The same holds for the call that has created the
 * key, once another call shares it. That call may run at another member, so it tells the creator by
 * writing the key again.
 */
final class Candidacy {
  /** TTL of the lease for callers without one. Nothing renews it. */
  private static final long LEASE_SECONDS = 60;

  /**
   * Ownership of a name.
   *
   * @param key key of the owner
   * @param createRevision create revision of the key, which is the fencing token
   * @param enteredRevision store revision when the candidate joined the queue
   * @param wonRevision store revision at which the key was found to be the oldest; 0 until then
   */
  record Won(
      ByteString key, long createRevision, long lease, long enteredRevision, long wonRevision) {
    private Won at(long revision) {
      return new Won(key, createRevision, lease, enteredRevision, revision);
    }
  }

  private final MemberApi member;
  private final CallerKv kv;
  private final AnsweredKeys answered;
  private final ByteString name;
  private final ByteString value;
  private final boolean replacesValue;
  private final EtcdError keyIsGone;
  private final CompletableFuture<Won> result = new CompletableFuture<>();

  // Serializes callbacks from member threads and from the end of the call.
  private final SynchronizationContext turn =
      new SynchronizationContext((thread, failure) -> fail(failure));

  private @Nullable KeyWatch watch; // Accessed only within the context.
  private volatile boolean reusesKey; // Set before the candidate waits.

  private Candidacy(
      MemberApi member,
      CallerKv kv,
      AnsweredKeys answered,
      ByteString name,
      ByteString value,
      boolean replacesValue,
      EtcdError keyIsGone) {
    this.member = member;
    this.kv = kv;
    this.answered = answered;
    this.name = name;
    this.value = value;
    this.replacesValue = replacesValue;
    this.keyIsGone = keyIsGone;
  }

  /** Acquires a lock. The key has no value. */
  static CompletableFuture<Won> lock(
      MemberApi member, CallerKv kv, AnsweredKeys answered, ByteString name, long lease) {
    return new Candidacy(
            member, kv, answered, name, ByteString.EMPTY, false, EtcdError.LOCK_SESSION_EXPIRED)
        .begin(lease);
  }

  /**
   * Campaigns for leadership. The key contains the given value, even if the key already existed.
   */
  static CompletableFuture<Won> campaign(
      MemberApi member,
      CallerKv kv,
      AnsweredKeys answered,
      ByteString name,
      ByteString value,
      long lease) {
    return new Candidacy(member, kv, answered, name, value, true, EtcdError.ELECTION_NOT_LEADER)
        .begin(lease);
  }

  private CompletableFuture<Won> begin(long lease) {
    CompletableFuture<Won> entered = leaseOf(lease).thenCompose(this::enter);
    var _ = entered.whenComplete((won, failure) -> entered(won, failure));
    return result.thenApply(this::remembered);
  }

  /** Runs before the answer, so that the caller's next call finds the key remembered. */
  private Won remembered(Won won) {
    if (!reusesKey) {
      answered.add(won.createRevision());
    }
    return won;
  }

  private CompletableFuture<Long> leaseOf(long lease) {
    if (lease != 0) {
      return CompletableFuture.completedFuture(lease);
    }
    LeaseGrantRequest grant =
        LeaseGrantRequest.newBuilder().setID(member.nextId()).setTTL(LEASE_SECONDS).build();
    return kv.propose(CommandKind.LEASE_GRANT, grant, Quota.LEASE_COST)
        .thenApply(outcome -> AdmissionCheck.response(outcome, LeaseGrantResponse.class).getID());
  }

  private CompletableFuture<Won> enter(long lease) {
    ByteString key =
        CallerKv.prefixOf(name).concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
    TxnRequest txn =
        TxnRequest.newBuilder()
            .addCompare(CallerKv.createdAt(key, 0))
            .addSuccess(CallerKv.put(key, value, lease))
            .addSuccess(RequestOp.newBuilder().setRequestRange(countOfCandidates()))
            .addFailure(
                RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)))
            .build();
    // Not cancelled with the call: a key that is written after a cancellation would never be
    // deleted.
    return kv.detached().txn(txn).thenCompose(outcome -> entered(key, lease, outcome));
  }

  private RangeRequest.Builder countOfCandidates() {
    ByteString prefix = CallerKv.prefixOf(name);
    return RangeRequest.newBuilder()
        .setKey(prefix)
        .setRangeEnd(CallerKv.prefixEnd(prefix))
        .setCountOnly(true);
  }

  private CompletableFuture<Won> entered(ByteString key, long lease, Outcome outcome) {
    TxnResponse response = CallerKv.response(outcome);
    if (response.getSucceeded()) {
      long revision = outcome.revision();
      boolean isAlone = response.getResponses(1).getResponseRange().getCount() == 1;
      return CompletableFuture.completedFuture(
          new Won(key, revision, lease, revision, isAlone ? revision : 0));
    }
    reusesKey = true;
    KeyValue own = response.getResponses(0).getResponseRange().getKvs(0);
    Won won = new Won(key, own.getCreateRevision(), lease, outcome.revision(), 0);
    if (replacesValue && !own.getValue().equals(value)) {
      return rewrite(won, CallerKv.put(key, value, lease));
    }
    if (own.getVersion() == 1 && !answered.contains(won.createRevision())) {
      return rewrite(won, CallerKv.touch(key));
    }
    return CompletableFuture.completedFuture(won);
  }

  private CompletableFuture<Won> rewrite(Won won, RequestOp put) {
    return kv.ifCreatedAt(won.key(), won.createRevision(), put)
        .thenApply(written -> {
          refuseUnless(CallerKv.response(written), keyIsGone);
          return won;
        });
  }

  private void entered(@Nullable Won won, @Nullable Throwable failure) {
    if (won == null) {
      fail(failure == null ? new NullPointerException("neither result nor failure") : failure);
      return;
    }
    var _ =
        result.whenComplete((done, reason) -> {
          turn.execute(this::stopWatching);
          if (reason != null) {
            leave(won);
          }
        });
    kv.onCallerGone(() -> fail(new RefusedException(EtcdError.CONTEXT_CANCELED)));
    if (won.wonRevision() == 0) {
      turn.execute(() -> await(won));
    } else {
      result.complete(won);
    }
  }

  /** Waits for the next older key. Without one, the candidate is the owner. */
  private void await(Won won) {
    if (result.isDone()) {
      return;
    }
    CompletableFuture<RangeResult> before =
        kv.range(CallerKv.youngestBefore(CallerKv.prefixOf(name), won.createRevision()));
    var _ = before.whenComplete((found, failure) -> turn.execute(() -> found(won, found, failure)));
  }

  private void found(Won won, @Nullable RangeResult found, @Nullable Throwable failure) {
    if (found == null) {
      fail(failure == null ? new NullPointerException("neither result nor failure") : failure);
    } else if (found.kvs().isEmpty()) {
      confirm(won, found.revision());
    } else if (!result.isDone()) {
      awaitDeletion(found.kvs().get(0).getKey(), found.revision(), won);
    }
  }

  /**
   * Checks that the key still exists, since its lease may have ended while the candidate waited.
   */
  private void confirm(Won won, long revision) {
    if (revision == won.enteredRevision()) {
      result.complete(won.at(revision));
      return;
    }
    var _ =
        kv.range(RangeRequest.newBuilder().setKey(won.key()).build())
            .whenComplete((own, failure) -> {
              if (failure != null) {
                fail(failure);
              } else if (own.kvs().isEmpty()
                  || own.kvs().get(0).getCreateRevision() != won.createRevision()) {
                fail(new RefusedException(keyIsGone));
              } else {
                result.complete(won.at(own.revision()));
              }
            });
  }

  private void awaitDeletion(ByteString key, long seenRevision, Won won) {
    watch =
        KeyWatch.open(
            member.watches(),
            KeyWatch.from(key, seenRevision + 1).addFilters(FilterType.NOPUT).build(),
            response ->
                turn.execute(() -> {
                  stopWatching();
                  await(won);
                }));
  }

  private void stopWatching() {
    if (watch != null) {
      watch.close();
      watch = null;
    }
  }

  private void fail(Throwable failure) {
    result.completeExceptionally(failure);
  }

  /**
   * Deletes the key of a candidate, even after the call has ended. Never retried, since by then
   * another call with the same lease may own the lock with the same key.
   */
  private void leave(Won won) {
    TxnRequest deletion =
        TxnRequest.newBuilder()
            .addCompare(CallerKv.createdAt(won.key(), won.createRevision()))
            .addSuccess(CallerKv.remove(won.key()))
            .build();
    TxnRequest ifShared = unlessOldest(won, deletion);
    var _ = kv.detached().txn(reusesKey ? ifShared : deleteUnlessShared(won, ifShared));
  }

  private static TxnRequest deleteUnlessShared(Won won, TxnRequest ifShared) {
    Compare isUnchanged =
        Compare.newBuilder()
            .setTarget(CompareTarget.MOD)
            .setKey(won.key())
            .setModRevision(won.createRevision())
            .build();
    return TxnRequest.newBuilder()
        .addCompare(isUnchanged)
        .addSuccess(CallerKv.remove(won.key()))
        .addFailure(RequestOp.newBuilder().setRequestTxn(ifShared))
        .build();
  }

  private TxnRequest unlessOldest(Won won, TxnRequest change) {
    ByteString prefix = CallerKv.prefixOf(name);
    Compare noneIsOlder =
        CallerKv.createdAt(prefix, won.createRevision() - 1).toBuilder()
            .setRangeEnd(CallerKv.prefixEnd(prefix))
            .setResult(CompareResult.GREATER)
            .build();
    return TxnRequest.newBuilder()
        .addCompare(noneIsOlder)
        .addFailure(RequestOp.newBuilder().setRequestTxn(change))
        .build();
  }

  static void refuseUnless(TxnResponse response, EtcdError error) {
    if (!response.getSucceeded()) {
      throw new RefusedException(error);
    }
  }
}
