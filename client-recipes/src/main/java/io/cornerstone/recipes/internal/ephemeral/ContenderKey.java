package io.cornerstone.recipes.internal.ephemeral;

import static io.cornerstone.internal.environment.WaiterFuture.completeOn;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.WaiterFuture;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.shared.Describer;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The key of one contender in a queue. It is only created if it does not exist, so that a request
 * with an unknown outcome can be repeated.
 *
 * <p>The session reuses the name after the key was removed. It does not if a delayed request could
 * still arrive, which would create or delete the key of the next contender.
 *
 * <pre>
 * ABSENT   a request has created the key, or may have   PRESENT
 *          remove                                       REMOVED
 * PRESENT  a deletion succeeded, or the session ended   REMOVED
 * </pre>
 */
public final class ContenderKey {
  /** The default limit of a server for each branch of a transaction. */
  public static final int OPERATIONS_MAX = 128;

  private final Session session;
  private final Client client;
  private final String suffix;
  private final Bytes key;
  private volatile Bytes value;

  private final Optional<Subject> subject;
  private final Optional<Describer.Draft> note;
  private final SerialExecutor steps;

  private enum State {
    ABSENT,
    PRESENT,
    REMOVED
  }

  private State state = State.ABSENT;
  private boolean isPutInDoubt; // A delayed request may still create the key.
  private boolean isDeleteInDoubt; // A delayed request may still delete the key.
  private boolean ownsSuffix = true; // The session has handed it out, and does not have it back.

  /** A place whose key, {@code prefix} and a suffix of the session, does not exist yet. */
  public ContenderKey(Session session, Bytes prefix, Bytes value) {
    this(session, prefix, SessionAccess.get().takeSuffix(session), value, Optional.empty());
  }

  /** The place that stands for a request in its recipe: it has a note, and observers hear of it. */
  public ContenderKey(Session session, QueueRule rule) {
    this(
        session,
        rule.ownPrefix(),
        SessionAccess.get().takeSuffix(session),
        rule.value(),
        rule.subject());
  }

  /** A place with an empty value and a note. */
  public ContenderKey(Session session, Bytes prefix, Subject subject) {
    this(
        session,
        prefix,
        SessionAccess.get().takeSuffix(session),
        Bytes.EMPTY,
        Optional.of(subject));
  }

  private ContenderKey(
      Session session, Bytes prefix, String suffix, Bytes value, Optional<Subject> subject) {
    this.subject = subject;
    this.note = subject.flatMap(recipe -> Describer.of(session).draft(session, recipe, suffix));
    this.session = session;
    this.client = session.client();
    this.suffix = suffix;
    this.key = prefix.concat(Bytes.of(suffix));
    this.value = value;
    this.steps = SerialExecutor.withoutHandOff(Environment.of(client));
  }

  /** A place for the only key of a session, which has the lease id alone as its suffix. */
  public static ContenderKey single(Session session, Bytes prefix, Bytes value) {
    ContenderKey place =
        new ContenderKey(session, prefix, session.leaseId().hex(), value, Optional.empty());
    place.ownsSuffix = false;
    return place;
  }

  /** A place whose key exists and is attached to the lease of the session. */
  public static ContenderKey existing(Session session, Bytes prefix, Bytes key) {
    ContenderKey place =
        new ContenderKey(
            session, prefix, key.substring(prefix.size()).utf8(), Bytes.EMPTY, Optional.empty());
    place.state = State.PRESENT;
    place.ownsSuffix = false;
    return place;
  }

  /** The session whose lease the key is attached to. */
  public Session session() {
    return session;
  }

  /** The key, which need not exist. */
  public Bytes key() {
    return key;
  }

  /** The recipe in which this key stands for a request. */
  public Optional<Subject> subject() {
    return subject;
  }

  /** Whether another key under the same prefix belongs to this process and session. */
  public boolean isOfSameProcess(KeyValue other) {
    String name = other.key().utf8();
    return other.lease().equals(session.leaseId())
        && !SessionAccess.get().isInherited(session, name.substring(name.lastIndexOf('/') + 1));
  }

  /**
   * Creates the key unless it exists. The results are those of {@code before}, which run before the
   * key is created, and that of the put; if the key existed, the only result is the key.
   *
   * <p>If the cluster reports that the lease does not exist, the session ends. If the session has
   * already ended, no request is sent and the future fails.
   */
  public CompletableFuture<TxnResult> enter(List<Op> before, Predicate<Throwable> shouldAbort) {
    return enter(List.of(this), before, shouldAbort, client.callbackExecutor());
  }

  /** As {@link #enter(List, Predicate)}, but a request has no effect while another key exists. */
  public CompletableFuture<TxnResult> enterUnless(
      Bytes other, List<Op> before, Predicate<Throwable> shouldAbort) {
    List<ContenderKey> keys = List.of(this);
    Txn entry = entryOf(keys, before).when(Compare.missing(other));
    Executor answers = client.callbackExecutor();
    return withNotes(
        keys, entry, before.size(), txn -> send(keys, txn, result -> true, shouldAbort, answers));
  }

  /**
   * As {@link #enter(List, Predicate)}, for several keys at one revision: all or none.
   *
   * @param answers see {@link WaiterFuture#completeOn}
   */
  public static CompletableFuture<TxnResult> enter(
      List<ContenderKey> keys,
      List<Op> before,
      Predicate<Throwable> shouldAbort,
      Executor answers) {
    return withNotes(
        keys,
        entryOf(keys, before),
        before.size(),
        txn -> send(keys, txn, result -> true, shouldAbort, answers));
  }

  private static Txn entryOf(List<ContenderKey> keys, List<Op> before) {
    List<Compare> missing = new ArrayList<>();
    List<Op> then = new ArrayList<>(before);
    List<Op> gets = new ArrayList<>();
    for (ContenderKey own : keys) {
      missing.add(Compare.missing(own.key));
      then.add(own.put());
      gets.add(Op.get(own.key));
    }
    return keys.get(0).client.txn().when(missing).then(then).otherwise(gets);
  }

  /**
   * Creates the keys if they do not exist and the conditions hold. Otherwise the results are the
   * first key, if it exists, and those of {@code otherwise}.
   */
  public static CompletableFuture<TxnResult> enterIf(
      List<ContenderKey> keys,
      List<Compare> conditions,
      List<Op> otherwise,
      Predicate<Throwable> shouldAbort,
      Executor answers) {
    ContenderKey first = keys.get(0);
    List<Op> puts = new ArrayList<>();
    for (ContenderKey own : keys) {
      puts.add(own.put());
    }
    Txn entry =
        first
            .client
            .txn()
            .when(Compare.missing(first.key))
            .when(conditions)
            .then(puts)
            .otherwise(Op.get(first.key))
            .otherwise(otherwise);
    return withNotes(
        keys, entry, 0, txn -> send(keys, txn, TxnResult::succeeded, shouldAbort, answers));
  }

  /**
   * Creates the key together with other writes, if the conditions hold. The writes must make the
   * conditions false, so that a repeated request has no effect.
   *
   * @return the create revision of the key; empty if it does not exist
   */
  public CompletableFuture<Optional<Long>> enterWith(
      List<Compare> conditions, List<Op> writes, Predicate<Throwable> shouldAbort) {
    Txn entry = client.txn().when(conditions).then(put()).then(writes).otherwise(Op.get(key));
    return send(List.of(this), entry, TxnResult::succeeded, shouldAbort, client.callbackExecutor())
        .thenApply(result ->
            result.succeeded()
                ? Optional.of(result.revision())
                : result.get(0).first().map(KeyValue::createRevision));
  }

  /** Sends an entry with as many notes as fit, and without them if the user may not write them. */
  private static CompletableFuture<TxnResult> withNotes(
      List<ContenderKey> keys,
      Txn entry,
      int otherOps,
      Function<Txn, CompletableFuture<TxnResult>> send) {
    int room = OPERATIONS_MAX - keys.size() - otherOps;
    List<Describer.Draft> notes = new ArrayList<>();
    List<Op> puts = new ArrayList<>();
    for (ContenderKey own : keys) {
      if (notes.size() < room && own.hasNote()) {
        notes.add(own.note.orElseThrow());
        puts.add(own.note.orElseThrow().put());
      }
    }
    if (notes.isEmpty()) {
      return send.apply(entry);
    }
    return send.apply(entry.then(puts))
        .exceptionallyCompose(failure ->
            Failures.isDenied(failure)
                ? send.apply(entry)
                    .whenComplete((entered, refusal) -> {
                      if (refusal == null) {
                        notes.forEach(Describer.Draft::refused);
                      }
                    })
                : ParkingFuture.failedFuture(failure));
  }

  private static CompletableFuture<TxnResult> send(
      List<ContenderKey> keys,
      Txn entry,
      Predicate<TxnResult> showsKeys,
      Predicate<Throwable> shouldAbort,
      Executor answers) {
    List<Session> sessions = sessionsOf(keys);
    Optional<Session> over = firstEnded(sessions);
    if (over.isPresent()) {
      return ParkingFuture.failedFuture(SessionAccess.get().expired(over.get()));
    }
    return Retry.outcome(keys.get(0).client, () -> completeOn(answers, entry.commit()), shouldAbort)
        .thenCompose(outcome -> {
          boolean isInDoubt = outcome.doubt() != null;
          if (isInDoubt
              || (outcome instanceof Outcome.Answered<TxnResult> last
                  && showsKeys.test(last.response()))) {
            keys.forEach(own -> own.steps.execute(() -> own.created(isInDoubt)));
          }
          return outcome instanceof Outcome.Failed<TxnResult> failed
                  && Failures.is(failed.cause(), EtcdError.LEASE_NOT_FOUND)
              ? endSessionsWithoutLease(sessions).thenCompose(ended -> outcome.toFuture())
              : outcome.toFuture();
        });
  }

  /** The distinct sessions of keys. */
  public static List<Session> sessionsOf(List<ContenderKey> keys) {
    List<Session> sessions = new ArrayList<>();
    for (ContenderKey own : keys) {
      if (!sessions.contains(own.session)) {
        sessions.add(own.session);
      }
    }
    return sessions;
  }

  public static Optional<Session> firstEnded(List<Session> sessions) {
    for (Session session : sessions) {
      if (session.state().isFinal()) {
        return Optional.of(session);
      }
    }
    return Optional.empty();
  }

  /** The refusal of a transaction does not say which of its leases is gone. */
  private static CompletableFuture<Void> endSessionsWithoutLease(List<Session> sessions) {
    if (sessions.size() == 1) {
      SessionAccess.get().leaseIsGone(sessions.get(0));
      return ParkingFuture.completedFuture(null);
    }
    return ParkingFuture.allOf(
        sessions.stream().map(ContenderKey::endIfLeaseIsGone).toArray(CompletableFuture<?>[]::new));
  }

  private static CompletableFuture<Void> endIfLeaseIsGone(Session session) {
    return session
        .client()
        .leases()
        .keepAliveOnce(session.leaseId())
        .handle((renewed, failure) -> {
          if (Failures.is(failure, EtcdError.LEASE_NOT_FOUND)) {
            SessionAccess.get().leaseIsGone(session);
          }
          return null;
        });
  }

  /** The value that the next write stores. */
  public Bytes value() {
    return value;
  }

  public void setValue(Bytes next) {
    value = next;
  }

  /** Writes the key. */
  Op put() {
    return Op.put(key, value, PutOptions.DEFAULT.withLease(session.leaseId()));
  }

  /** Writes the existing key again. If it has lost its lease, it must not count again. */
  public Op touch() {
    return Op.put(key, value, PutOptions.DEFAULT.withIgnoreLease());
  }

  private void created(boolean isInDoubt) {
    state = State.PRESENT;
    isPutInDoubt |= isInDoubt;
  }

  /** When the keys were created, from the result of {@link #enter}. */
  public static long createRevision(TxnResult entered) {
    return entered.succeeded()
        ? entered.revision()
        : entered.results().stream()
            .flatMap(result -> ((OpResult.Get) result).result().first().stream())
            .mapToLong(KeyValue::createRevision)
            .findFirst()
            .orElseThrow(); // At least one key exists, or the transaction had succeeded.
  }

  /**
   * Deletes the key. Completes when the cluster has done so, or when the session is over, which
   * deletes its keys. Fails if the cluster refuses it; the key then stays.
   *
   * @return whether the key existed until now; also true if an earlier attempt of unknown outcome
   *     may have deleted it
   */
  public CompletableFuture<Boolean> remove() {
    return remove(client.callbackExecutor(), null);
  }

  /**
   * @param answers see {@link WaiterFuture#completeOn}
   * @param joint null to delete this key alone
   */
  public CompletableFuture<Boolean> remove(Executor answers, @Nullable JointDeletion joint) {
    CompletableFuture<Boolean> removed = new ParkingFuture<>();
    steps.execute(() -> remove(removed, answers, joint));
    return removed;
  }

  private void remove(
      CompletableFuture<Boolean> removed, Executor answers, @Nullable JointDeletion joint) {
    if (state != State.PRESENT || isSessionOver()) {
      JointDeletion.skip(joint);
      gone(removed, false);
      return;
    }
    Supplier<CompletableFuture<DeleteResult>> alone = () -> deleteWithNote(answers);
    var attempts = joint == null ? alone : joint.join(deletions(), alone);
    steps.whenDone(
        Retry.outcome(client, attempts, failure -> isSessionOver()),
        outcome -> deleted(outcome, removed));
    if (isPutInDoubt) {
      LateDeletion.start(session, () -> deleteWithNote(client.callbackExecutor()));
    }
  }

  private void deleted(Outcome<DeleteResult> outcome, CompletableFuture<Boolean> removed) {
    isDeleteInDoubt |= outcome.doubt() != null;
    outcome.accept(
        deleted -> gone(removed, deleted.deleted() > 0 || isDeleteInDoubt),
        failure -> {
          // When a client is closed, its sessions end, but their state may change a moment later.
          if (isSessionOver() || Failures.isClientClosed(failure)) {
            steps.deliver(() -> removed.complete(false));
          } else {
            steps.deliver(() -> removed.completeExceptionally(failure));
          }
        });
  }

  /**
   * Records that a transaction of the caller has run the {@link #deletions}. It must compare the
   * create revision, since the session reuses the name.
   */
  public void deletedByCaller() {
    steps.execute(() -> gone(new ParkingFuture<>(), true));
  }

  /** Leaves out a note that did not fit into the entry, so that all deletions fit as well. */
  public List<Op> deletions() {
    return note.filter(Describer.Draft::mayExist)
        .map(written -> List.<Op>of(Op.delete(key), written.delete()))
        .orElse(List.of(Op.delete(key)));
  }

  private boolean hasNote() {
    return note.isPresent() && note.get().isWanted();
  }

  private CompletableFuture<DeleteResult> deleteWithNote(Executor answers) {
    if (!hasNote()) {
      return completeOn(answers, client.kv().delete(key));
    }
    return completeOn(
            answers, client.txn().then(Op.delete(key), note.orElseThrow().delete()).commit())
        .thenApply(deleted -> deleted.delete(0))
        .exceptionallyCompose(failure ->
            Failures.isDenied(failure)
                ? client.kv().delete(key).thenApply(this::thenDeleteNote)
                : ParkingFuture.failedFuture(Failures.unwrap(failure)));
  }

  /**
   * A refusal does not say for which key it was, and the permission for both may be back. Nobody
   * waits for this deletion, so it spares the note of a later key with the same suffix.
   */
  private DeleteResult thenDeleteNote(DeleteResult deleted) {
    Describer.Draft own = note.orElseThrow();
    var _ = client.txn().when(own.isNotAfter(deleted.revision())).then(own.delete()).commit();
    return deleted;
  }

  private void gone(CompletableFuture<Boolean> removed, boolean hasExisted) {
    state = State.REMOVED;
    if (ownsSuffix && !isPutInDoubt && !isDeleteInDoubt) {
      ownsSuffix = false;
      SessionAccess.get().returnSuffix(session, suffix);
    }
    steps.deliver(() -> removed.complete(hasExisted));
  }

  /** Deletes the key. The returned future never fails: a refused deletion is repeated. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> abandon() {
    return abandon(null);
  }

  CompletableFuture<Void> abandon(@Nullable JointDeletion joint) {
    return remove(client.callbackExecutor(), joint)
        .handle((done, failure) -> {
          if (failure != null) {
            steps.execute(() -> ownsSuffix = false); // A repetition may overlap another call.
            RefusedDeletion.repeat(session, key, this::remove);
          }
          return null;
        });
  }

  private boolean isSessionOver() {
    return session.state().isFinal();
  }
}
