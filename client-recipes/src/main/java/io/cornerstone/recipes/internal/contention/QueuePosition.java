package io.cornerstone.recipes.internal.contention;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.internal.environment.WaiterFuture;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.contention.KeptWatches.Scope;
import io.cornerstone.recipes.internal.contention.KeptWatches.Subscription;
import io.cornerstone.recipes.internal.contention.KeptWatches.Update;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Once;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.watch.KeyWatch;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one queue until it has room for a contender. Runs on the steps of the {@link Contender}.
 *
 * <p>Far from the front, it watches the keys that {@link Predecessors#keysToWatch} selects, and
 * reads again when one changes. Near the front, it watches all deletions in the queue. These arrive
 * in order and include its own key, so it needs no read once it knows all predecessors. No wait
 * depends on an action of another process, which may be dead.
 *
 * <p>A waiter for a lock moves from far to near one turn before its own. So its read overlaps with
 * that turn, and the hand-over takes one round trip: the release, and its event.
 *
 * <p>A rival also leaves if someone overwrites its key without the lease. That is rare, and puts
 * would double the events, so the watch includes them only after {@link #LONG_WAIT}.
 *
 * <p>Behind many holders, it keeps a {@link PredecessorCount} instead of their keys, if it can.
 *
 * <pre>
 * READING  few enough predecessors                          HAS_ROOM
 *          too many                                         WAITING
 * WAITING  enough of all predecessors deleted               HAS_ROOM
 *          other change that matters, or a gap in events    READING
 * any      close                                            CLOSED
 * </pre>
 */
final class QueuePosition {
  private static final Logger LOG = LoggerFactory.getLogger(QueuePosition.class);

  /**
   * The server scans all keys under the name for each request. From this many keys of other data
   * on, that is worth a warning. A lower value would warn of names that cost little.
   */
  private static final int DATA_KEYS_TO_WARN = 1_000;

  /**
   * If the watcher has started a few revisions after the read, the watched keys have probably not
   * changed in between. The read that makes sure is delayed by this time, since an event is likely
   * to cause a read anyway. If they have changed, the contender is this much late.
   */
  private static final Duration RECHECK_PAUSE = Duration.ofMillis(200);

  /**
   * After this time, the watch includes puts. Shorter waits thus get no further events, and a rival
   * that has lost its lease by a put blocks the contender for about this long.
   */
  private static final Duration LONG_WAIT = Duration.ofSeconds(5);

  /** Called in a step, and never after {@link #close}. Each method may close the position. */
  interface Owner {
    void onRoom();

    /** The position is about to wait. */
    void onBlocked();

    void onKeyDeleted();

    void onFailure(Throwable failure);

    /** Whether a failed read must not be repeated. Called on any thread, at any time. */
    boolean shouldAbort(Throwable failure);

    /** Runs the tasks that handle answers and events. They must be idempotent. */
    Executor answers();
  }

  /** The subjects of the warnings so far. */
  private record Warned(Once subjects) {}

  private enum State {
    READING,
    WAITING,
    HAS_ROOM,
    CLOSED
  }

  private final SerialExecutor steps;
  private final Client client;
  private final QueueRule rule;
  private final ContenderKey own;
  private final long createRevision;
  private final Owner owner;

  /** The open subscriptions. They stay open during a read, so that no event is missed. */
  private final Map<Scope, Subscription> watches = new LinkedHashMap<>();

  private State state = State.READING;
  private Predecessors predecessors;
  private @Nullable PredecessorCount count; // If present, it replaces the predecessors.

  /** Becomes false when a count has met a key that may be no rival. */
  private boolean mayCount = true;

  /** Whether this position watches all deletions in the queue, and not single keys. */
  private boolean isNear;

  /** Whether this position was far from the front at first, and has moved near since. */
  private boolean hasMovedUp;

  private @Nullable Registration postponedRead;
  private @Nullable Registration longWaitTimer;
  private boolean isLongWait;
  private boolean hasReadAgain;

  /**
   * @param createRevision that of the own key; 0 for a try that has no key yet
   */
  QueuePosition(
      SerialExecutor steps, QueueRule rule, ContenderKey own, long createRevision, Owner owner) {
    this.steps = steps;
    this.client = own.session().client();
    this.rule = rule;
    this.own = own;
    this.createRevision = createRevision;
    this.owner = owner;
    this.predecessors = new Predecessors(rule, own.key());
  }

  /** Starts with the result of {@link Predecessors#newest}, read without the own keys. */
  void start(GetResult firstPage, long readAt) {
    predecessors.add(firstPage, readAt);
    decide();
  }

  /** Reads the predecessors anew. */
  void recheck() {
    cancelPostponedRead();
    if (count != null) {
      readCount();
    } else {
      predecessors = predecessors.again();
      read(readOwnKey().then(predecessors.newestBefore(createRevision)), this::onPage);
    }
  }

  QueueRule rule() {
    return rule;
  }

  boolean hasRoom() {
    return state == State.HAS_ROOM;
  }

  /** See {@link Predecessors#hasAmpleRoom}. */
  boolean hasAmpleRoom() {
    return predecessors.hasAmpleRoom();
  }

  /** Whether the decision rests on a later state than that of the first page. */
  boolean hasReadAgain() {
    return hasReadAgain;
  }

  /** All keys that were created up to this revision are taken into account. */
  long readAt() {
    return count != null ? count.readAt() : predecessors.readAt();
  }

  void close() {
    stop(State.CLOSED);
  }

  /** The holder that this position waits for, if the reads have shown it. */
  Optional<KeyValue> holder() {
    return state == State.WAITING ? predecessors.holder() : Optional.empty();
  }

  private Txn readOwnKey() {
    return client.txn().then(Op.get(own.key())).otherwise(Op.get(own.key()));
  }

  private void readCount() {
    read(PredecessorCount.read(readOwnKey(), rule, createRevision), this::onCount);
  }

  private void read(Txn reads, Consumer<TxnResult> next) {
    state = State.READING;
    hasReadAgain = true;
    steps.whenDone(
        Retry.untilAnswered(
            client,
            () -> WaiterFuture.completeOn(owner.answers(), reads.commit()),
            owner::shouldAbort),
        seen -> onRead(seen, next),
        failure -> {
          if (state == State.READING) {
            owner.onFailure(failure);
          }
        });
  }

  private void onRead(TxnResult seen, Consumer<TxnResult> next) {
    if (state != State.READING) {
      return;
    }
    Optional<KeyValue> key =
        seen.get(0).first().filter(kv -> kv.createRevision() == createRevision);
    if (createRevision > 0 && key.isEmpty()) {
      owner.onKeyDeleted();
    } else if (key.isPresent() && !key.get().lease().equals(own.session().leaseId())) {
      owner.onFailure( // The others no longer wait for this contender.
          new HoldLostException("overwritten before it was held: " + own.key(), false));
    } else {
      next.accept(seen);
    }
  }

  private void onCount(TxnResult seen) {
    if (seen.succeeded()) {
      count = new PredecessorCount(rule, createRevision, seen);
      conclude();
      return;
    }
    mayCount = false;
    if (count == null) {
      decide();
    } else { // The pages have missed the deletions since the first count.
      count = null;
      recheck();
    }
  }

  private void onPage(TxnResult seen) {
    predecessors.add(seen);
    decide();
  }

  private void decide() {
    if (predecessors.isDecided()) {
      conclude();
    } else if (mayCount && predecessors.isWorthCounting()) {
      readCount();
    } else {
      read(predecessors.next(readOwnKey()), this::onPage);
    }
  }

  private boolean areFewEnough() {
    return count != null ? count.areFewEnough() : predecessors.areFewEnough();
  }

  private void warnOfData() {
    long keys = predecessors.scannedData();
    if (keys >= DATA_KEYS_TO_WARN) {
      String name = rule.subject().map(Subject::name).orElse(rule.ownPrefix().utf8());
      if (isFirstWarning(name)) {
        LOG.warn(
            "each request for {} makes the server scan {} other keys under that name;"
                + " use a name without data below it, such as locks/{}",
            name,
            keys,
            name);
      }
    }
  }

  private boolean isFirstWarning(String subject) {
    return SessionAccess.get()
        .attachment(own.session(), Warned.class, () -> new Warned(new Once(100)))
        .subjects()
        .isFirst(subject);
  }

  private void conclude() {
    warnOfData();
    rule.differenceFrom(predecessors.known()).filter(this::isFirstWarning).ifPresent(LOG::warn);
    if (areFewEnough()) {
      reportRoom();
    } else {
      owner.onBlocked();
      if (state != State.CLOSED) {
        await();
      }
    }
  }

  private void reportRoom() {
    stop(State.HAS_ROOM);
    owner.onRoom();
  }

  private void await() {
    state = State.WAITING;
    hasReadAgain = true;
    List<KeyValue> watched =
        count != null ? List.of() : predecessors.keysToWatch(own::isOfSameProcess);
    if (isLongWait && rule.permits() == 1 && count == null) { // Puts in the range may be data.
      watched = List.of(predecessors.rivalToWatch());
    }
    isNear = watched.isEmpty();
    boolean hasPuts = isLongWait || (!isNear && (rule.permits() > 1 || rule.readsValues()));
    if (!hasPuts && longWaitTimer == null) {
      longWaitTimer = steps.schedule(LONG_WAIT, this::beginLongWait);
    }
    watch(
        isNear
            ? List.of(new Scope(own.session(), rule.rivals(), hasPuts, count != null))
            : watched.stream()
                .map(kv -> new Scope(own.session(), KeyRange.single(kv.key()), hasPuts, false))
                .toList());
    takeUpdates();
  }

  private void beginLongWait() {
    isLongWait = true;
    if (state == State.WAITING && count != null) {
      recheck(); // Another watcher may remember deletions that the count has had already.
    } else if (state == State.WAITING) {
      await();
    }
  }

  private void watch(List<Scope> scopes) {
    for (Scope scope : List.copyOf(watches.keySet())) {
      if (!scopes.contains(scope)) {
        unwatch(scope);
      }
    }
    KeptWatches kept = KeptWatches.of(own.session());
    for (Scope scope : scopes) {
      watches.computeIfAbsent(scope, added -> kept.subscribe(added, this::onUpdate));
    }
  }

  private void unwatch(Scope scope) {
    Subscription subscription = requireNonNull(watches.remove(scope));
    if (hasMovedUp && scope.range().equals(rule.rivals())) {
      subscription.discard(); // In a long queue, it would receive the turns of all others.
    } else {
      subscription.close();
    }
  }

  private void onUpdate() {
    owner.answers().execute(() -> steps.execute(this::takeUpdates));
  }

  private void takeUpdates() {
    for (Scope scope : List.copyOf(watches.keySet())) {
      if (state != State.WAITING) {
        return;
      }
      Update update = requireNonNull(watches.get(scope)).take();
      if (update.end() != null) {
        unwatch(scope);
        KeyWatch.refusal(update.end()).ifPresentOrElse(owner::onFailure, this::recheck);
      } else if (isNear) {
        applyDepartures(update);
      } else {
        applyChanges(update);
      }
    }
  }

  /** Handles an update of the single keys that a position far from the front watches. */
  private void applyChanges(Update update) {
    // The watcher cannot tell what has happened in this many revisions after the read.
    long missed = update.after() - readAt();
    boolean isChanged =
        update.events().stream().anyMatch(change -> change.modRevision() > readAt());
    if (isChanged && predecessors.looksAhead()) {
      moveUp();
    } else if (isChanged || missed > predecessors.calmRevisions()) {
      recheck();
    } else if (missed > 0 && postponedRead == null) {
      postponedRead = steps.schedule(RECHECK_PAUSE, this::recheck);
    }
  }

  /**
   * Changes from far to near. The watcher starts before the read, so that no second read has to
   * cover a gap.
   */
  private void moveUp() {
    hasMovedUp = true;
    endLongWait();
    watch(List.of(new Scope(own.session(), rule.rivals(), false, false)));
    recheck();
  }

  /**
   * Handles an update near the front, by removing the rivals that have left. It reads again if
   * events are missing, if its own key is affected, or if the room that it finds is not certain.
   */
  private void applyDepartures(Update update) {
    boolean isUncertain = update.after() > readAt(); // Events in between are missing.
    for (WatchEvent event : update.events()) {
      boolean isRival = event instanceof WatchEvent.Put put && rule.isRival(put.kv());
      if (event.modRevision() > readAt() && !isRival) {
        isUncertain |= event.key().equals(own.key());
        if (count != null) {
          isUncertain |= event instanceof WatchEvent.Put || !count.remove(event);
        } else {
          predecessors.remove(event.key());
        }
      }
    }
    if (isUncertain) {
      recheck();
    } else if (areFewEnough()) {
      if ((count != null || predecessors.areAllKnown()) && own.session().isAlive()) {
        reportRoom();
      } else {
        recheck();
      }
    }
  }

  private void stop(State next) {
    state = next;
    cancelPostponedRead();
    endLongWait();
    List.copyOf(watches.keySet()).forEach(this::unwatch);
  }

  private void endLongWait() {
    isLongWait = false;
    if (longWaitTimer != null) {
      longWaitTimer.close();
      longWaitTimer = null;
    }
  }

  private void cancelPostponedRead() {
    if (postponedRead != null) {
      postponedRead.close();
      postponedRead = null;
    }
  }
}
