package io.cornerstone.recipes.internal.contention;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.WaiterFuture;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.contention.JointAcquirer.Part;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.JointDeletion;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.meters.Meters;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One request for locks, permits or a leadership, from the first transaction to the admission or
 * the end of the wait. One transaction creates all its keys, and a {@link QueuePosition} follows
 * each queue that they join.
 *
 * <p>A try creates its keys only on the condition that no key has joined its queues since it saw
 * room there, so a failed try writes nothing. If others get in between repeatedly, it enters as a
 * waiting contender does, and leaves if it is not admitted.
 *
 * <p>When the number of a semaphore's permits is changed, a waiter stores the new number in its
 * keys before it decides by it. A try may keep the number with which it began.
 *
 * <pre>
 * NEW         start                             ENTERING; a try: PROBING
 * PROBING     keys created                      DONE, admitted
 *             condition failed                  SURVEYING
 * SURVEYING   room in all queues                PROBING or ENTERING
 * ENTERING    keys created                      QUEUED
 * QUEUED      room in all queues                DONE, admitted; several keys: CONFIRMING
 *             key deleted                       ENTERING; several keys: DONE, failed
 *             a DeadlockCheck says: give way    DONE, failed
 *             the number of permits changed     RESIZING
 * RESIZING    the write has ended               QUEUED; after another change: RESIZING
 * CONFIRMING  all keys are intact, or not       DONE, admitted or failed
 *             the number of permits changed     RESIZING, after the response
 * PROBING, ENTERING   cancelled, late, too large, session ended   WITHDRAWING; after the response: DONE
 * others      the same, a refusal, or a try without room   DONE
 * </pre>
 *
 * <p>The caller can complete the result at any time, for example by cancelling it. A contender that
 * fails first sends the requests that remove its keys, and then completes the result: the callbacks
 * of the caller could block, or contend for the same name. A caller that only waits for the result
 * runs the steps itself; see {@link WaiterFuture}.
 *
 * @param <T> what the caller gets
 */
final class Contender<T> {

  /** How often a try attempts to create its keys on a condition. */
  private static final int PROBES_MAX = 4;

  private enum State {
    NEW,
    PROBING,
    SURVEYING,
    ENTERING,
    QUEUED,
    RESIZING,
    CONFIRMING,
    WITHDRAWING,
    DONE
  }

  private final Client client;
  private final SerialExecutor steps;
  private final List<ContenderKey> keys = new ArrayList<>();
  private final List<Session> sessions;
  private final JoinedQueues queues;
  private final LongFunction<T> whenAdmitted;
  private final @Nullable T whenBlocked; // Null for a contender that waits.
  private final WaiterFuture<T> result;
  private final CompletableFuture<Void> blocked = new ParkingFuture<>();
  private final List<Registration> listeners = new ArrayList<>();

  private State state = State.NEW;
  private long createRevision; // Of the keys, from QUEUED on.
  private long writtenUpTo; // No known write to the keys is later.
  private int probes;
  private @Nullable AtomicInteger stalls; // Null for a request that has only one key.
  private @Nullable DeadlockCheck deadlockCheck;
  private @Nullable Throwable lastFailure; // Of a request that is repeated.

  /**
   * @param parts keys that do not exist yet
   * @param whenAdmitted makes the result from the create revision of the keys
   * @param whenBlocked the result of a try that finds no room; null for a contender that waits
   */
  Contender(List<Part> parts, LongFunction<T> whenAdmitted, @Nullable T whenBlocked) {
    for (Part part : parts) {
      keys.add(part.key());
    }
    this.queues = new JoinedQueues(parts);
    this.sessions = ContenderKey.sessionsOf(keys);
    this.client = sessions.get(0).client();
    this.steps = SerialExecutor.withoutHandOff(Environment.of(client));
    this.result = new WaiterFuture<>(Environment.of(client));
    this.whenAdmitted = whenAdmitted;
    this.whenBlocked = whenBlocked;
  }

  /** Starts to contend with one key. Call it once. */
  @CanIgnoreReturnValue
  CompletableFuture<T> start() {
    Meters.request(client, this::subjects, result, whenBlocked);
    return startAttempt(null);
  }

  /**
   * Starts one attempt of a request, which the caller measures. If one of several keys is deleted,
   * or the request gives way, the result fails with {@link HoldLostException}.
   */
  CompletableFuture<T> startAttempt(@Nullable AtomicInteger stallsOfRequest) {
    stalls = stallsOfRequest;
    steps.execute(this::begin);
    steps.whenDone(result, () -> withdraw());
    result.markOwnStages();
    return result;
  }

  /** Starts to contend for a limited time; the result then fails with {@link TimeoutException}. */
  CompletableFuture<T> start(Duration timeout) {
    start();
    Runnable late = () -> describeTimeout(timeout, this::fail);
    if (whenBlocked != null) {
      late = Timeouts.unlessExtended(client, result, Deadline.ofRequest(client), late);
    }
    Timeouts.limitWait(client, result, timeout, blocked, late);
    result.markOwnStages();
    return result;
  }

  /** Runs a short action when the contender first has to wait for others. */
  void whenBlocked(Runnable action) {
    var _ = blocked.thenRun(action);
  }

  /** Passes the error for a wait that has timed out to a step. */
  void describeTimeout(Duration timeout, Consumer<TimeoutException> step) {
    steps.execute(() -> step.accept(Timeouts.notAcquired(timeout, queues.describe(), lastFailure)));
  }

  List<Subject> subjects() {
    return keys.stream().flatMap(key -> key.subject().stream()).toList();
  }

  private void begin() {
    for (Session session : sessions) {
      listeners.add(
          session.onEnded(last -> steps.execute(() -> fail(SessionAccess.get().expired(session)))));
    }
    if (whenBlocked == null) {
      if (queues.currentRule().canChange()) {
        listeners.add(queues.onRuleChange(() -> result.dispatch(this::noticeRuleChange)));
      }
      enter();
    } else if (adoptRule()) {
      probe();
    }
  }

  private void noticeRuleChange() {
    steps.execute(() -> {
      queues.currentRule().excess().ifPresent(this::fail); // Also during an outage.
      if (state == State.QUEUED && isOutdated()) {
        resize();
      }
    });
  }

  /** Each state in which the contender waits for a response checks this afterwards. */
  private boolean isOutdated() {
    return whenBlocked == null && queues.hasRuleChanged();
  }

  /** Returns false if the request has failed instead, since it would block all later ones. */
  private boolean adoptRule() {
    QueueRule rule = queues.currentRule();
    if (!rule.canChange()) {
      return !isOver();
    }
    rule.excess().ifPresent(this::fail);
    if (queues.adopt(rule)) {
      keys.forEach(key -> key.setValue(rule.value()));
    }
    return !isOver();
  }

  /** Tools, and the next waiter of this process, tell holders from waiters by the stored number. */
  private void resize() {
    moveTo(State.RESIZING); // First: a failure in ENTERING would await a response that has come.
    if (adoptRule()) {
      steps.whenDone(
          new QueuedKeys(keys, createRevision).rewrite(writtenUpTo, this::shouldAbort),
          this::resized,
          refusal -> resized(writtenUpTo)); // The new number also applies with a full store.
    }
  }

  private void resized(long revision) {
    writtenUpTo = revision;
    if (state == State.RESIZING && isOutdated()) {
      resize();
    } else if (state == State.RESIZING) {
      follow(State.QUEUED);
      queues.positions().get(0).recheck();
    }
  }

  private void probe() {
    List<Compare> conditions = queues.noneHasJoined();
    probes++;
    moveTo(State.PROBING);
    awaitWrite(
        ContenderKey.enterIf(
            keys, conditions, queues.firstPages(), this::shouldAbort, result::dispatch),
        this::probed);
  }

  private void probed(TxnResult probed) {
    if (probed.succeeded()) {
      admit(probed.revision());
    } else if (!probed.get(0).kvs().isEmpty()) { // From an attempt whose response was lost.
      admit(probed.get(0).kvs().get(0).createRevision());
    } else {
      createRevision = 0;
      follow(State.SURVEYING);
      for (int i = 0; i < queues.size() && state == State.SURVEYING; i++) {
        queues.positions().get(i).start(probed.get(i + 1), probed.revision());
      }
    }
  }

  private void enter() {
    if (!adoptRule()) {
      return;
    }
    boolean hasPages = queues.size() + keys.size() <= ContenderKey.OPERATIONS_MAX;
    moveTo(State.ENTERING);
    awaitWrite(
        ContenderKey.enter(
            keys, hasPages ? queues.firstPages() : List.of(), this::shouldAbort, result::dispatch),
        entered -> entered(entered, hasPages && entered.succeeded()));
  }

  private void entered(TxnResult entered, boolean hasPages) {
    createRevision = ContenderKey.createRevision(entered);
    writtenUpTo = entered.revision();
    if (isOutdated()) {
      resize();
      return;
    }
    follow(State.QUEUED);
    if (stalls != null && queues.size() > 1) {
      Runnable giveWay = () -> fail(new HoldLostException("the request has given way", false));
      deadlockCheck =
          new DeadlockCheck(
              sessions.get(0), steps, queues.positions(), createRevision, stalls, giveWay);
    }
    for (int i = 0; i < queues.size() && state == State.QUEUED; i++) {
      if (hasPages) {
        queues.positions().get(i).start(entered.get(i), entered.revision());
      } else {
        queues.positions().get(i).recheck();
      }
    }
  }

  /** The keys cannot be removed before the response to a request that may create them. */
  private void awaitWrite(CompletableFuture<TxnResult> write, Consumer<TxnResult> next) {
    steps.whenDone(
        write,
        response -> {
          if (state == State.WITHDRAWING) {
            removeKeys();
          } else {
            next.accept(response);
          }
        },
        failure -> {
          removeKeys();
          deliverFailure(failure);
        });
  }

  private void follow(State next) {
    moveTo(next);
    queues.follow(steps, createRevision, new PositionEvents());
  }

  private void hasRoomEverywhere() {
    if (state == State.SURVEYING) {
      if (probes == PROBES_MAX || queues.isEverywhere(QueuePosition::hasAmpleRoom)) {
        enter();
      } else {
        probe();
      }
    } else if (isOutdated()) {
      resize();
    } else if (queues.isEverywhere(position -> !position.hasReadAgain())) {
      admit(createRevision);
    } else if (keys.size() == 1) {
      admitAfterWait();
    } else {
      confirm();
    }
  }

  /** A position checks one key, and only until it has room. */
  private void confirm() {
    moveTo(State.CONFIRMING);
    steps.whenDone(
        new QueuedKeys(keys, createRevision).areIntact(this::shouldAbort),
        areIntact -> {
          if (state != State.CONFIRMING || !areIntact) {
            fail(keyDeleted());
          } else if (isOutdated()) {
            resize();
          } else {
            admitAfterWait();
          }
        },
        this::fail);
  }

  private HoldLostException keyDeleted() {
    return new HoldLostException(
        "deleted or overwritten before it was held: " + keys.get(0).key(), false);
  }

  /**
   * The waiter behind a permit's key may watch only that key, so it is written again. That comes
   * first, since the callbacks of the caller may block.
   */
  private void admitAfterWait() {
    if (queues.hasSeveralPermits()) {
      var _ = // After a refusal, the waiter continues when the key is deleted.
          new QueuedKeys(keys, createRevision).touch(failure -> endedSession().isPresent());
    }
    admit(createRevision);
  }

  private void admit(long revision) {
    // The session may have ended after the response if the process was suspended.
    Optional<Session> ended = endedSession();
    if (ended.isPresent()) {
      removeKeys();
      deliverFailure(SessionAccess.get().expired(ended.get()));
      return;
    }
    moveTo(State.DONE);
    steps.deliver(() -> {
      if (result.isDone() || !result.complete(whenAdmitted.apply(revision))) {
        JointDeletion.abandon(keys);
      }
    });
  }

  /**
   * Ends a failed try once its keys, if it has any, are removed: etcd may reorder requests, and the
   * keys would block the caller's next one. The try does not wait out an outage.
   */
  private void refuse(T none) {
    CompletableFuture<Void> removal = removeKeys();
    Duration limit = client.config().callTimeout().dividedBy(4);
    Timeouts.complete(client, removal, null, limit);
    var _ = removal.thenRunAsync(() -> result.complete(none), client.callbackExecutor());
  }

  private void fail(Throwable failure) {
    if (!isOver()) {
      withdraw();
      deliverFailure(failure);
    }
  }

  private void deliverFailure(Throwable failure) {
    Throwable reported =
        endedSession().<Throwable>map(SessionAccess.get()::expired).orElse(failure);
    steps.deliver(() -> result.completeExceptionally(reported));
  }

  private void withdraw() {
    if (state == State.PROBING || state == State.ENTERING) {
      moveTo(State.WITHDRAWING);
    } else if (!isOver()) {
      removeKeys();
    }
  }

  @CanIgnoreReturnValue
  private CompletableFuture<Void> removeKeys() {
    moveTo(State.DONE);
    return JointDeletion.abandon(keys);
  }

  private void moveTo(State next) {
    state = next;
    for (QueuePosition position : queues.positions()) {
      position.close();
    }
    if (deadlockCheck != null) {
      deadlockCheck.close();
    }
    if (isOver()) {
      for (Registration listener : listeners) {
        listener.close();
      }
    }
  }

  private boolean isOver() {
    return state == State.WITHDRAWING || state == State.DONE;
  }

  private Optional<Session> endedSession() {
    return ContenderKey.firstEnded(sessions);
  }

  /** Whether a failed request must not be repeated. Called outside of the steps. */
  private boolean shouldAbort(Throwable failure) {
    steps.execute(() -> lastFailure = failure);
    return result.isDone() || endedSession().isPresent();
  }

  private final class PositionEvents implements QueuePosition.Owner {
    @Override
    public void onRoom() {
      if (queues.isEverywhere(QueuePosition::hasRoom)) {
        hasRoomEverywhere();
      } else if (deadlockCheck != null) {
        deadlockCheck.start();
      }
    }

    @Override
    public void onBlocked() {
      if (whenBlocked != null) {
        refuse(whenBlocked);
      } else {
        blocked.complete(null);
      }
    }

    @Override
    public void onKeyDeleted() {
      if (keys.size() == 1) {
        enter(); // Fails if the key was deleted with the session.
      } else {
        fail(keyDeleted()); // A new key would be behind the others.
      }
    }

    @Override
    public void onFailure(Throwable failure) {
      fail(failure);
    }

    @Override
    public boolean shouldAbort(Throwable failure) {
      return Contender.this.shouldAbort(failure);
    }

    @Override
    public Executor answers() {
      return result::dispatch;
    }
  }
}
