package io.cornerstone.recipes.internal.contention;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.WaiterFuture;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.contention.KeptWatches.Scope;
import io.cornerstone.recipes.internal.contention.KeptWatches.Subscription;
import io.cornerstone.recipes.internal.contention.KeptWatches.Update;
import io.cornerstone.recipes.internal.contention.PositionRule.Next;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.watch.KeyWatch;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Follows one queue until it has room for a contender. {@link PositionRule} decides each step; this
 * class sends the reads, keeps the watchers and sets the timers. Runs on the steps of the {@link
 * Contender}.
 *
 * <pre>
 * state             step of the rule       new state
 * READING           ADMIT                  HAS_ROOM
 *                   WAIT                   WAITING
 *                   READ_ON                READING
 * WAITING           ADMIT                  HAS_ROOM
 *                   STAY, START_OVER_SOON  WAITING
 *                   START_OVER, MOVE_UP    READING
 * any               (close)                CLOSED
 * </pre>
 */
final class QueuePosition {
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

  private enum State {
    READING,
    WAITING,
    HAS_ROOM,
    CLOSED
  }

  private final SerialExecutor steps;
  private final Client client;
  private final QueueRule queue;
  private final Predecessors known;
  private final ContenderKey own;
  private final long createRevision;
  private final Owner owner;

  /** The open subscriptions. They stay open during a read, so that no event is missed. */
  private final Map<Scope, Subscription> watches = new LinkedHashMap<>();

  private State state = State.READING;
  private @Nullable Registration postponedRead;
  private @Nullable Registration longWaitTimer;
  private boolean isLongWait;
  private boolean hasMovedUp;
  private boolean hasReadAgain;

  /**
   * @param createRevision that of the own key; 0 for a try that has no key yet
   */
  QueuePosition(
      SerialExecutor steps, QueueRule queue, ContenderKey own, long createRevision, Owner owner) {
    this.steps = steps;
    this.client = own.session().client();
    this.queue = queue;
    this.own = own;
    this.createRevision = createRevision;
    this.owner = owner;
    this.known = new Predecessors(new Predecessors.Request(queue, own.key(), createRevision));
  }

  /** Starts with the result of {@link PredecessorScan#newest}, read without the own keys. */
  void start(GetResult firstPage, long readAt) {
    known.start(firstPage, readAt);
    decideAfterRead();
  }

  /** Reads the predecessors anew. */
  void recheck() {
    read(known.startOver());
  }

  QueueRule queue() {
    return queue;
  }

  boolean hasRoom() {
    return state == State.HAS_ROOM;
  }

  /** See {@link PredecessorList#hasAmpleRoom}. */
  boolean hasAmpleRoom() {
    return known.list().hasAmpleRoom();
  }

  /** Whether the decision rests on a later state than that of the first page. */
  boolean hasReadAgain() {
    return hasReadAgain;
  }

  /** All keys that were created up to this revision are taken into account. */
  long readAt() {
    return known.readAt();
  }

  void close() {
    stop(State.CLOSED);
  }

  /** The holder that this position waits for, if the reads have shown it. */
  Optional<KeyValue> holder() {
    return state == State.WAITING ? known.list().holder() : Optional.empty();
  }

  private void take(Next step) {
    switch (step) {
      case ADMIT -> {
        stop(State.HAS_ROOM);
        owner.onRoom();
      }
      case WAIT -> {
        owner.onBlocked();
        if (state != State.CLOSED) {
          await();
        }
      }
      case STAY -> {}
      case READ_ON -> read(known.nextRead());
      case START_OVER -> recheck();
      case START_OVER_SOON -> {
        if (postponedRead == null) {
          postponedRead = steps.schedule(RECHECK_PAUSE, this::recheck);
        }
      }
      case MOVE_UP -> moveUp();
    }
  }

  private void decideAfterRead() {
    if (known.isDecided()) {
      QueueWarnings.check(own.session(), queue, known.list());
    }
    take(PositionRule.afterRead(known));
  }

  private void read(Predecessors.Read read) {
    Txn ofOwnKey = client.txn().then(Op.get(own.key())).otherwise(Op.get(own.key()));
    Txn reads = read.addTo().apply(ofOwnKey);
    cancelPostponedRead();
    state = State.READING;
    hasReadAgain = true;
    steps.whenDone(
        Retry.untilAnswered(
            client,
            () -> WaiterFuture.completeOn(owner.answers(), reads.commit()),
            owner::shouldAbort),
        seen -> onRead(read, seen),
        failure -> {
          if (state == State.READING) {
            owner.onFailure(failure);
          }
        });
  }

  private void onRead(Predecessors.Read read, TxnResult seen) {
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
      read.onAnswer().accept(seen);
      decideAfterRead();
    }
  }

  private void await() {
    state = State.WAITING;
    hasReadAgain = true;
    PositionRule.Watch wanted = PositionRule.watch(known, isLongWait, own::isOfSameProcess);
    if (!wanted.hasPuts() && longWaitTimer == null) {
      longWaitTimer = steps.schedule(LONG_WAIT, this::beginLongWait);
    }
    watch(
        wanted.ranges().stream()
            .map(range -> new Scope(own.session(), range, wanted.hasPuts(), wanted.hasPrevKvs()))
            .toList());
    takeUpdates();
  }

  private void beginLongWait() {
    isLongWait = true;
    if (state == State.WAITING && known.isCounted()) {
      // The new watcher may deliver a deletion again, which a count would subtract twice.
      recheck();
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
    if (hasMovedUp && scope.range().equals(queue.rivals())) {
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
      } else if (scope.range().equals(queue.rivals())) {
        boolean isCertain = known.follow(update);
        take(PositionRule.whenNear(known, isCertain, own.session().isAlive()));
      } else {
        take(PositionRule.whenFar(known, update));
      }
    }
  }

  /** The watcher starts before the read, so that no second read has to cover a gap. */
  private void moveUp() {
    hasMovedUp = true;
    endLongWait();
    watch(List.of(new Scope(own.session(), queue.rivals(), false, false)));
    recheck();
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
