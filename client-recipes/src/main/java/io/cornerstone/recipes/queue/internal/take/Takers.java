package io.cornerstone.recipes.queue.internal.take;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.delivery.TakenItem;
import io.cornerstone.recipes.queue.internal.line.ExtraTurns;
import io.cornerstone.recipes.queue.internal.line.FleetSize;
import io.cornerstone.recipes.queue.internal.line.LineView;
import io.cornerstone.recipes.queue.internal.line.StaleKeyCleaner;
import io.cornerstone.recipes.queue.internal.line.TakerLine;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The callers of this process that want items. One state machine takes items for all of them.
 *
 * <pre>
 * IDLE        a caller comes                       TAKING, or NO_SESSION
 * NO_SESSION  a session begins                     TAKING
 * TAKING      items, or others were faster         TAKING
 * TAKING      no free item                         WAITING if in the line, else JOINING
 * JOINING     at the front of the line             TAKING
 * JOINING     behind the front                     WAITING
 * WAITING     its turn, or a caller cannot wait    TAKING
 * any         no caller, and no request under way  IDLE
 * </pre>
 */
public final class Takers<T> implements TakerLine.Listener {
  private final SessionKeeper sessions;
  private final QueueSpec<T> spec;
  private final SerialExecutor owner;
  private final FleetSize fleet = new FleetSize();
  private final Claims<T> claims;
  private final StaleKeyCleaner staleKeys;
  private final Supplier<Registration> keepOpen;
  private final SequencedSet<Caller<?>> callers = new LinkedHashSet<>();
  private final List<Registration> sessionWait = new ArrayList<>();
  private final CompletableFuture<Void> closed = new ParkingFuture<>();

  /** Each completes when its attempt has ended, and its items have a caller or are back. */
  private final List<CompletableFuture<Void>> attempts = new ArrayList<>();

  /** The deliveries that have not ended. Each removes itself, on any thread. */
  private final Set<TakenItem<T>> delivered = ConcurrentHashMap.newKeySet();

  private State state = State.IDLE;
  private boolean isClosing;
  private boolean hasLostRace; // Others were faster in the last attempt.
  private ExtraTurns extraTurns = ExtraTurns.NONE;
  private int cleanups; // Deletions of keys and cancellations that are under way.
  private @Nullable TakerLine line;

  /** The read before the consumer began to join the line; null if it may have missed an item. */
  private @Nullable EmptyRead beforeJoining;

  private enum State {
    IDLE,
    NO_SESSION,
    TAKING,
    JOINING,
    WAITING
  }

  private final class Caller<R> {
    final int count;
    final boolean canWait;
    final Function<List<Delivery<T>>, R> toResult;
    final CompletableFuture<R> result = new ParkingFuture<>();
    Runnable whenNoItem = () -> {};
    @Nullable WorkerTakes worker; // Null if the application takes the items itself.

    Caller(int count, boolean canWait, Function<List<Delivery<T>>, R> toResult) {
      this.count = count;
      this.canWait = canWait;
      this.toResult = toResult;
    }

    /** Items for a caller that has stopped waiting return to the queue. */
    CompletableFuture<Void> give(List<TakenItem<T>> items) {
      return undo(result.complete(toResult.apply(List.copyOf(items))) ? List.of() : items);
    }
  }

  /**
   * @param keepOpen keeps this object from being closed as idle. While an item is taken, the key of
   *     the consumer must stay, since its note tells operators which instance has the item
   */
  public Takers(SessionKeeper sessions, QueueSpec<T> spec, Supplier<Registration> keepOpen) {
    this.keepOpen = keepOpen;
    this.sessions = sessions;
    this.spec = spec;
    this.owner = new SerialExecutor(Environment.of(sessions.client()));
    this.claims = new Claims<>(sessions, spec, owner, fleet, this::mayHaveMissed);
    this.staleKeys = new StaleKeyCleaner(sessions, spec.layout().takersInLine(), owner);
    spec.onFailure().set(() -> owner.execute(this::giveWay));
  }

  /**
   * @param foundNone is completed when the caller has to wait
   */
  public CompletableFuture<Delivery<T>> take(CompletableFuture<Void> foundNone) {
    Caller<Delivery<T>> caller = new Caller<>(1, true, items -> items.get(0));
    caller.whenNoItem = () -> foundNone.complete(null);
    return add(caller);
  }

  public CompletableFuture<Delivery<T>> takeFor(WorkerTakes worker) {
    Caller<Delivery<T>> caller = new Caller<>(1, true, items -> items.get(0));
    caller.worker = worker;
    return add(caller);
  }

  public CompletableFuture<List<Delivery<T>>> takeBatch(int count) {
    return add(new Caller<>(Math.min(count, QueueSpec.BATCH_MAX), true, items -> items));
  }

  public CompletableFuture<Optional<Delivery<T>>> tryTake() {
    return add(new Caller<>(1, false, items -> items.stream().findFirst()));
  }

  /** Completes when the items that were taken for callers who have left are back. */
  public CompletableFuture<Void> settled() {
    CompletableFuture<Void> settled = new ParkingFuture<>();
    owner.execute(
        () -> owner.whenDone(all(attempts), () -> owner.deliver(() -> settled.complete(null))));
    return settled;
  }

  private static CompletableFuture<Void> all(List<? extends CompletableFuture<?>> futures) {
    return ParkingFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
  }

  private static CompletableFuture<Void> undo(List<? extends TakenItem<?>> items) {
    return all(items.stream().map(TakenItem::undo).toList());
  }

  /** Cancels all callers. Completes when the keys of this consumer are gone. */
  public CompletableFuture<Void> close() {
    owner.execute(() -> {
      isClosing = true;
      staleKeys.close();
      for (Caller<?> caller : callers) {
        owner.deliver(() -> caller.result.cancel(false));
        closeAfter(caller.result);
      }
      callers.clear();
      closeAfter(all(attempts));
      advanceUnlessBusy();
    });
    return closed.copy();
  }

  private <R> CompletableFuture<R> add(Caller<R> caller) {
    owner.execute(() -> arrived(caller));
    owner.whenDone(caller.result, () -> left(caller));
    return caller.result;
  }

  private void arrived(Caller<?> caller) {
    if (isClosing) {
      owner.deliver(() -> caller.result.cancel(false));
      return;
    }
    callers.add(caller);
    if (state == State.IDLE || (state == State.WAITING && !caller.canWait)) {
      advance();
    } else if (state == State.WAITING) {
      caller.whenNoItem.run();
    }
  }

  private void left(Caller<?> caller) {
    if (callers.remove(caller) && callers.isEmpty()) {
      advanceUnlessBusy();
    }
  }

  private void advanceUnlessBusy() {
    if (state != State.TAKING && state != State.JOINING) {
      advance();
    }
  }

  /** Chooses the next state. No request is under way. */
  private void advance() {
    endSessionWait();
    while (!callers.isEmpty() && callers.getFirst().result.isDone()) {
      callers.removeFirst(); // Its own step may come later.
    }
    Session session = callers.isEmpty() ? null : sessions.current().orElse(null);
    if (line != null && line.session() != session) {
      leaveLine();
    }
    if (session != null) {
      take(session);
    } else if (!callers.isEmpty()) {
      state = State.NO_SESSION;
      sessionWait.add(sessions.onSession(next -> owner.execute(this::sessionBegan)));
      sessionWait.add(sessions.onEnded(() -> owner.execute(this::keeperEnded)));
    } else {
      state = State.IDLE;
      extraTurns = ExtraTurns.NONE;
      if (isClosing) {
        closeAfter(claims.close());
      }
    }
  }

  /** An attempt has failed in this process, so the next ones should go to other consumers. */
  private void giveWay() {
    extraTurns = ExtraTurns.NONE;
    if (line != null && state != State.JOINING && line.mustLeaveAfterFailure()) {
      leaveLine();
      advanceUnlessBusy();
    }
  }

  private void mayHaveMissed() {
    beforeJoining = null;
    if (state == State.WAITING) {
      advance();
    }
  }

  private void sessionBegan() {
    if (state == State.NO_SESSION && sessions.current().isPresent()) {
      advance();
    }
  }

  private void keeperEnded() {
    if (state == State.NO_SESSION) {
      failCallers(new SessionExpiredException("the session keeper or its client is closed"));
      advance();
    }
  }

  private void endSessionWait() {
    sessionWait.forEach(Registration::close);
    sessionWait.clear();
  }

  private void take(Session session) {
    state = State.TAKING;
    if (line != null) {
      line.beginTaking();
    }
    // The read says nothing about the time of callers that come while it is under way.
    List<Caller<?>> present = callers.stream().filter(caller -> !caller.canWait).toList();
    int count = callers.stream().limit(ClaimSize.LARGE).mapToInt(c -> c.count).sum();
    CompletableFuture<Void> attempt = new ParkingFuture<>();
    attempts.removeIf(CompletableFuture::isDone);
    attempts.add(attempt);
    Demand demand = new Demand(count, !present.isEmpty(), anyWorker(), yieldsTo());
    claims.take(session, demand, result -> ended(session, present, result, attempt));
  }

  /**
   * In a large fleet, a worker that has lost a race lets the consumers ahead go first. Otherwise
   * all losers would race for each new item, and each lost claim is a write. Other callers do not
   * yield, since they may give up when they find no item.
   */
  private int yieldsTo() {
    if (!hasLostRace || callers.stream().anyMatch(caller -> caller.worker == null)) {
      return 0;
    } else if (line != null) {
      return line.ahead();
    }
    return fleet.isLarge() ? LineView.FRONT : 0;
  }

  /** Any caller can get any item of a claim, so the rules of a worker then apply to all of them. */
  private @Nullable WorkerTakes anyWorker() {
    for (Caller<?> caller : callers) {
      if (caller.worker != null) {
        return caller.worker;
      }
    }
    return null;
  }

  private void ended(
      Session session,
      List<Caller<?>> present,
      ClaimResult<T> result,
      CompletableFuture<Void> attempt) {
    hasLostRace = result instanceof ClaimResult.Claimed<T> claim && claim.items().isEmpty();
    switch (result) {
      case ClaimResult.Claimed<T> claimed -> {
        boolean overlaps = delivered.stream().anyMatch(TakenItem::isInProgress);
        claimed.items().forEach(this::keepUntilEnd);
        var _ = handOut(claimed.items()).whenComplete((done, failure) -> attempt.complete(null));
        if (!claimed.items().isEmpty()) {
          won(claimed, overlaps);
        }
        advance();
      }
      case ClaimResult.Empty<T>(var read) -> {
        attempt.complete(null);
        present.forEach(caller -> give(caller, List.of()));
        callers.forEach(caller -> caller.whenNoItem.run());
        await(session, read);
      }
      case ClaimResult.Failed<T>(var cause) -> {
        attempt.complete(null);
        failed(session, cause);
        advance();
      }
    }
  }

  private void won(ClaimResult.Claimed<T> claimed, boolean overlaps) {
    long earlierDeliveries =
        claimed.items().stream().mapToLong(item -> item.countBefore().deliveries()).sum();
    extraTurns = extraTurns.afterClaim(earlierDeliveries, overlaps);
    if (line != null
        && line.mustLeaveAfterClaim(
            claimed.leavesBacklog(), overlaps && !extraTurns.keepsPlace())) {
      leaveLine();
    }
  }

  private void keepUntilEnd(TakenItem<T> item) {
    delivered.add(item);
    item.keepUntilEnd(() -> delivered.remove(item));
    item.keepUntilEnd(keepOpen.get());
  }

  private void await(Session session, EmptyRead empty) {
    if (callers.isEmpty() || callers.stream().anyMatch(caller -> !caller.canWait)) {
      advance();
    } else if (line == null || line.mustLeaveAfter(empty)) {
      leaveLine();
      state = State.JOINING;
      beforeJoining = empty;
      line = new TakerLine(spec.layout(), owner, session, empty, this);
      line.join();
      staleKeys.joined(session);
    } else {
      state = State.WAITING;
      fleet.waitsInLine(line.isCrowded());
      line.await(empty);
    }
  }

  private CompletableFuture<Void> handOut(List<TakenItem<T>> items) {
    List<CompletableFuture<Void>> handed = new ArrayList<>();
    int next = 0;
    while (next < items.size() && !callers.isEmpty()) {
      Caller<?> caller = callers.getFirst();
      int end = caller.result.isDone() ? next : Math.min(items.size(), next + caller.count);
      handed.add(give(caller, items.subList(next, end)));
      next = end;
    }
    handed.add(undo(items.subList(next, items.size())));
    return all(handed);
  }

  /** Completes when the caller has the items, or they are back. */
  @CanIgnoreReturnValue
  private CompletableFuture<Void> give(Caller<?> caller, List<TakenItem<T>> items) {
    callers.remove(caller);
    if (items.isEmpty() && caller.canWait) {
      return ParkingFuture.completedFuture(null);
    }
    CompletableFuture<Void> given = new ParkingFuture<>();
    // The stages of the caller may block, and may wait for the close.
    var _ = caller.result.thenRun(() -> given.complete(null));
    owner.deliver(() -> {
      var _ = caller.give(items).whenComplete((done, failure) -> given.complete(null));
    });
    return given;
  }

  @Override
  public void onTurn() {
    advance();
  }

  @Override
  public void onQueued() {
    if (line == null || beforeJoining == null) {
      advance();
    } else {
      callers.forEach(caller -> caller.whenNoItem.run());
      await(line.session(), beforeJoining);
    }
  }

  @Override
  public void onBroken(@Nullable Throwable failure) {
    if (line != null && (failure != null || line.session().state().isFinal())) {
      failed(
          line.session(), failure == null ? SessionAccess.get().expired(line.session()) : failure);
    }
    leaveLine();
    if (state != State.TAKING) {
      advance();
    }
  }

  /** Another session follows one that was lost, but none follows one that was closed. */
  private void failed(Session session, Throwable failure) {
    if (Failures.is(failure, EtcdError.LEASE_NOT_FOUND)) {
      SessionAccess.get().leaseIsGone(session);
    }
    if (!(session.state() instanceof LeaseState.Lost)) {
      failCallers(session.state().isFinal() ? SessionAccess.get().expired(session) : failure);
    }
  }

  private void failCallers(Throwable failure) {
    for (Caller<?> caller : callers) {
      owner.deliver(() -> caller.result.completeExceptionally(failure));
    }
    callers.clear();
  }

  private void leaveLine() {
    if (line != null) {
      closeAfter(line.leave());
      line = null;
    }
  }

  private void closeAfter(CompletableFuture<?> cleanup) {
    cleanups++;
    owner.whenDone(cleanup, () -> cleanedUp());
  }

  private void cleanedUp() {
    if (--cleanups == 0 && isClosing && state == State.IDLE) {
      owner.deliver(() -> closed.complete(null));
    }
  }
}
