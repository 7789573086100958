package io.cornerstone.recipes.internal.contention;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.Delays;
import io.cornerstone.recipes.internal.KeyWatch;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.Slot;
import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One request for a lock, permit or leadership, from the first transaction to the admission or the
 * end of the wait.
 *
 * <p>One transaction reads the newest rivals and creates the key of this contender. The contender
 * is admitted if fewer rivals are older than there are places (one for a lock). Otherwise it waits
 * until a certain rival leaves, and reads again. Each contender watches another key, so a release
 * wakes only one of them:
 *
 * <ul>
 *   <li>With one place, a contender watches the rival right before it.
 *   <li>With several places, the first waiting contender watches for any deletion. The others watch
 *       the rival right before them, which writes its key again when it is admitted after a wait.
 * </ul>
 *
 * <p>A contender either has one pending request or waits. The caller can complete {@link #result}
 * at any time, for example by cancelling it. The key is then removed immediately if the contender
 * waits, and otherwise after the response to the pending request, which may create it.
 *
 * <p>If the contender fails, it first sends the request that removes its key, and then completes
 * the result. The callbacks of the caller run during the completion, and could block or contend for
 * the same name.
 *
 * @param <T> what the caller gets
 */
public final class Contender<T> {
  private final Session session;
  private final Client client;
  private final QueueRule rule;
  private final ContenderKey place;
  private final long enteredAt; // The create revision of a key that exists from the start, or 0.
  private final BiFunction<ContenderKey, Long, T> whenAdmitted;
  private final @Nullable Supplier<T> whenBlocked; // Null for a contender that waits.
  private final CompletableFuture<T> result = new CompletableFuture<>();
  private final AtomicBoolean waits = new AtomicBoolean();
  private final Slot watch = new Slot(); // Of the rival, or rivals, that it waits for.
  private volatile @Nullable Throwable lastFailure; // Of a request that is tried again.

  private Contender(
      Session session,
      QueueRule rule,
      ContenderKey place,
      long enteredAt,
      BiFunction<ContenderKey, Long, T> whenAdmitted,
      @Nullable Supplier<T> whenBlocked) {
    this.session = session;
    this.client = session.client();
    this.rule = rule;
    this.place = place;
    this.enteredAt = enteredAt;
    this.whenAdmitted = whenAdmitted;
    this.whenBlocked = whenBlocked;
  }

  /**
   * A contender that waits until it is admitted.
   *
   * @param whenAdmitted makes the hold from its key and the key's create revision
   */
  public static <T> Contender<T> waiting(
      Session session, QueueRule rule, BiFunction<ContenderKey, Long, T> whenAdmitted) {
    return new Contender<>(session, rule, placeOf(session, rule), 0, whenAdmitted, null);
  }

  /** A contender that does not wait: its result is empty if it is not admitted immediately. */
  public static <T> Contender<Optional<T>> trying(
      Session session, QueueRule rule, BiFunction<ContenderKey, Long, T> whenAdmitted) {
    return new Contender<>(
        session,
        rule,
        placeOf(session, rule),
        0,
        (place, revision) -> Optional.of(whenAdmitted.apply(place, revision)),
        Optional::empty);
  }

  /**
   * A contender whose key was created before, together with others. If the key is deleted while it
   * waits, it fails with {@link HoldLostException}: a new key would be behind the others.
   *
   * @param enteredAt the create revision of the key
   * @param waits whether it waits; otherwise its result is empty if it is not admitted immediately
   */
  static Contender<Optional<OwnedKey>> entered(
      QueueRule rule, ContenderKey place, long enteredAt, boolean waits) {
    return new Contender<>(
        place.session(),
        rule,
        place,
        enteredAt,
        (own, revision) -> Optional.of(new OwnedKey(own, revision)),
        waits ? null : Optional::empty);
  }

  private static ContenderKey placeOf(Session session, QueueRule rule) {
    return new ContenderKey(session, rule.ownPrefix(), rule.value());
  }

  /** Starts to contend. Call it once. */
  @CanIgnoreReturnValue
  public CompletableFuture<T> start() {
    Registration sessionEnd =
        session.onEnded(last -> result.completeExceptionally(session.expired()));
    var unused =
        result.whenComplete(
            (value, failure) -> {
              sessionEnd.close();
              leave();
            });
    if (enteredAt == 0) {
      enter();
    } else {
      look(enteredAt);
    }
    return result;
  }

  /** Starts to contend for a limited time; the result then fails with {@link TimeoutException}. */
  public CompletableFuture<T> start(Duration timeout) {
    start();
    Timeouts.limit(client, result, timeout, () -> giveUp(timeout));
    return result;
  }

  private void giveUp(Duration timeout) {
    TimeoutException late = new TimeoutException("not acquired within " + timeout);
    late.initCause(lastFailure);
    leave();
    result.completeExceptionally(late);
  }

  /** Removes the key if the contender waits. Otherwise this happens after the pending request. */
  private void leave() {
    if (waits.compareAndSet(true, false)) {
      watch.close();
      place.abandon();
    }
  }

  /** Whether a failed request must not be retried, because the result is complete. */
  private boolean isPointless(Throwable failure) {
    lastFailure = failure;
    return result.isDone();
  }

  private void enter() {
    Predecessors rivals = new Predecessors(rule);
    var unused =
        place
            .enter(List.of(rivals.newest()), this::isPointless)
            .whenComplete(
                (entered, failure) -> {
                  if (goesOn(failure)) {
                    entered(entered, rivals);
                  }
                });
  }

  private void entered(TxnResult entered, Predecessors rivals) {
    if (enteredAt > 0) { // The attempt only showed that the session still lives.
      place.abandon();
      result.completeExceptionally(
          new HoldLostException("deleted before it was held: " + place.key()));
    } else if (entered.succeeded()) {
      rivals.add(entered.get(0), entered.revision());
      decide(entered.revision(), rivals, true);
    } else { // The key exists, from a request whose answer was lost.
      look(ContenderKey.createRevision(entered));
    }
  }

  /** Whether to continue after a request. If not, removes the key. */
  private boolean goesOn(@Nullable Throwable failure) {
    // The session may have ended after the response if the process was suspended.
    boolean isExpired = session.state().isFinal();
    if (failure == null && !isExpired && !result.isDone()) {
      return true;
    }
    place.abandon();
    if (isExpired) {
      result.completeExceptionally(session.expired());
    } else if (failure != null) {
      result.completeExceptionally(failure);
    }
    return false;
  }

  /** Reads the older rivals anew. */
  private void look(long revision) {
    Predecessors rivals = new Predecessors(rule);
    look(revision, rivals, readOwnKey().then(rivals.newestBefore(revision)));
  }

  /**
   * @param revision the create revision of the own key
   */
  private void look(long revision, Predecessors rivals, Txn reads) {
    var unused =
        Retry.untilAnswered(client, reads::commit, this::isPointless)
            .whenComplete(
                (seen, failure) -> {
                  if (!goesOn(failure)) {
                    return;
                  }
                  if (seen.get(0).kvs().stream().anyMatch(kv -> kv.createRevision() == revision)) {
                    rivals.add(seen);
                    decide(revision, rivals, false);
                  } else {
                    enter(); // The key was deleted, by hand or with the session: queue up again.
                  }
                });
  }

  private Txn readOwnKey() {
    return client.txn().then(Op.get(place.key())).otherwise(Op.get(place.key()));
  }

  private void decide(long revision, Predecessors rivals, boolean isFirstLook) {
    if (!rivals.isDecided()) {
      look(revision, rivals, rivals.next(readOwnKey()));
    } else if (!rivals.areFewEnough()) {
      blocked(rivals, revision);
    } else {
      if (rule.permits() > 1 && !isFirstLook) {
        touch(revision); // First, since the caller's callbacks may block.
      }
      if (!result.complete(whenAdmitted.apply(place, revision))) {
        place.abandon();
      }
    }
  }

  /** Changes the key, to notify the next contender that this one no longer waits. */
  private void touch(long revision) {
    PutOptions attached = PutOptions.DEFAULT.withLease(session.leaseId());
    Txn put =
        client
            .txn()
            .when(Compare.createRevision(place.key(), Relation.EQUAL, revision))
            .then(Op.put(place.key(), rule.value(), attached));
    var unused = Retry.untilAnswered(client, put::commit, failure -> session.state().isFinal());
  }

  private void blocked(Predecessors rivals, long revision) {
    if (whenBlocked != null) {
      T none = whenBlocked.get();
      afterRemoval(client, place.abandon(), () -> result.complete(none));
      return;
    }
    KeyWatch next = new KeyWatch(client, new Wake(revision));
    watch.put(next);
    waits.set(true);
    if (rivals.isNextInLine()) {
      next.startForDeletions(rule.rivalPrefix(), rivals.watchFrom());
    } else {
      next.start(rivals.newestRival().key(), rivals.watchFrom());
    }
    if (result.isDone()) {
      leave();
    }
  }

  /**
   * Ends a failed try once its keys are removed: etcd may reorder requests, and the keys would
   * block the caller's next one. The try does not wait out an outage; the removal then goes on.
   */
  static void afterRemoval(Client client, CompletableFuture<?> removal, Runnable end) {
    CompletableFuture<Void> over = removal.handle((done, failure) -> null);
    Delays.limit(over, null, client.config().callTimeout().dividedBy(4), client.callbackExecutor());
    var unused = over.thenRunAsync(end, client.callbackExecutor());
  }

  /** Ends a wait. */
  private final class Wake implements KeyWatch.Listener {
    private final long revision;

    Wake(long revision) {
      this.revision = revision;
    }

    @Override
    public void onChange(boolean isDeleted) {
      if (waits.compareAndSet(true, false)) {
        look(revision);
      }
    }

    @Override
    public void onRefused(EtcdException reason) {
      leave();
      result.completeExceptionally(reason);
    }
  }
}
