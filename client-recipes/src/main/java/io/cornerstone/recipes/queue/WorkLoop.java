package io.cornerstone.recipes.queue;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.Delays;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.internal.contention.Acquirer;
import io.cornerstone.recipes.internal.contention.OwnedKey;
import io.cornerstone.recipes.internal.contention.QueueRule;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Executes steps for the waiting callers of this process, one at a time, until no caller waits.
 *
 * <p>If a step cannot proceed, the process joins a line of all processes in the same situation.
 * Only the first process in the line retries at once after a change. The others retry after a short
 * wait, since the first may be dead. The line only reduces the number of requests; steps are
 * correct without it.
 *
 * <p>After the loss of a session, the loop continues with the next one.
 */
final class WorkLoop {
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  /** How long after a change a process waits for its turn. */
  private static final Duration TURN_WAIT = Duration.ofMillis(500);

  private final SessionKeeper sessions;
  private final QueueRule line;
  private final KeyRange watched;
  private final Predicate<WatchEvent> isRelevant;
  private final Work work;
  private final AtomicBoolean isRunning = new AtomicBoolean();

  /** What the loop waits for between two steps. */
  private volatile CompletableFuture<?> pause = DONE;

  private volatile CompletableFuture<Void> lastRound = DONE;

  /** The work of the loop. */
  interface Work {
    /** Whether any caller waits. */
    boolean isWanted();

    /** Does a part of the work, or returns why it cannot proceed. One call at a time. */
    CompletableFuture<Optional<Obstacle>> step(Session session);

    /** Called after every round, including a failed or cancelled one. */
    default void roundEnded() {}

    /** The work has failed. Reports the failure to all waiting callers. */
    void fail(Throwable failure);
  }

  /**
   * The reason why a step could not proceed.
   *
   * @param revision of the data that the step has read
   * @param pause after which the step must be tried again even if nothing has changed
   */
  record Obstacle(long revision, Duration pause) {
    static final Duration NO_LIMIT = Duration.ofDays(365);
  }

  /**
   * @param line the processes that wait for the same change
   * @param watched the keys whose changes may remove an obstacle
   * @param isRelevant which of these changes do
   */
  WorkLoop(
      SessionKeeper sessions,
      QueueRule line,
      KeyRange watched,
      Predicate<WatchEvent> isRelevant,
      Work work) {
    this.sessions = sessions;
    this.line = line;
    this.watched = watched;
    this.isRelevant = isRelevant;
    this.work = work;
  }

  private Client client() {
    return sessions.client();
  }

  /** To be called when a caller begins to wait. */
  void start() {
    if (isRunning.compareAndSet(false, true)) {
      next();
    }
  }

  /** To be called when a caller has stopped waiting: ends a pause that no caller needs. */
  void callerLeft() {
    if (!work.isWanted()) {
      pause.cancel(true);
    }
  }

  /** Completes when the current round has ended. */
  CompletableFuture<Void> lastRound() {
    return lastRound.copy();
  }

  private void next() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    lastRound = ended; // Before isWanted(), so that a concurrent close waits for this round.
    if (!work.isWanted()) {
      ended.complete(null);
      isRunning.set(false);
      if (work.isWanted()) {
        start(); // For a caller that came after the first look.
      }
      return;
    }
    CompletableFuture<Void> round = pausing(session(sessions)).thenCompose(this::round);
    var unusedEnd = round.whenComplete((done, failure) -> ended.complete(null));
    var unused =
        round.whenCompleteAsync(
            (done, failure) -> {
              work.roundEnded();
              if (failure != null && !(Retry.unwrap(failure) instanceof CancellationException)) {
                work.fail(Retry.unwrap(failure));
              }
              next();
            },
            client().callbackExecutor());
  }

  private <F extends CompletableFuture<?>> F pausing(F next) {
    pause = next;
    callerLeft(); // A caller that left before this line has cancelled the last pause.
    return next;
  }

  /** The current session, or the next one if there is none. */
  static CompletableFuture<Session> session(SessionKeeper sessions) {
    Optional<Session> present = sessions.current();
    if (present.isPresent()) {
      return CompletableFuture.completedFuture(present.get());
    }
    CompletableFuture<Session> next = new CompletableFuture<>();
    Registration listener =
        sessions.onSession(
            session -> {
              if (!session.state().isFinal()) {
                next.complete(session);
              }
            });
    var unused = next.whenComplete((session, failure) -> listener.close());
    return next;
  }

  private CompletableFuture<Void> round(Session session) {
    return work.step(session)
        .thenCompose(obstacle -> obstacle.isEmpty() ? DONE : inLine(session, obstacle.get()))
        .thenCompose(done -> session.state().isFinal() ? sessionOver(session) : DONE)
        .exceptionallyCompose(failure -> failed(session, Retry.unwrap(failure)));
  }

  /** The loss of a session does not make the work fail. */
  private static CompletableFuture<Void> failed(Session session, Throwable failure) {
    if (isLeaseGone(failure)) {
      session.leaseIsGone();
    }
    return session.state().isFinal()
        ? sessionOver(session)
        : CompletableFuture.failedFuture(failure);
  }

  /** Another session follows one that was lost, but none follows one that was closed. */
  private static CompletableFuture<Void> sessionOver(Session session) {
    return session.state() instanceof LeaseState.Lost
        ? DONE
        : CompletableFuture.failedFuture(session.expired());
  }

  /** Whether the cluster refused a request since the lease of the session is gone. */
  static boolean isLeaseGone(Throwable failure) {
    return failure instanceof EtcdException refused
        && refused.error().filter(error -> error == EtcdError.LEASE_NOT_FOUND).isPresent();
  }

  private CompletableFuture<Void> inLine(Session session, Obstacle obstacle) {
    CompletableFuture<Hold> turn =
        pausing(new Acquirer<Hold>(session, line, OwnedKey::new).acquire());
    leaveIfStalled(session, obstacle, turn);
    return turn.thenCompose(
        first -> {
          CompletableFuture<Void> result = new CompletableFuture<>();
          stepAfterStep(session, result);
          return result.whenComplete((done, failure) -> first.release());
        });
  }

  /** The processes ahead may be dead: cancelling the turn starts a round outside of the line. */
  private void leaveIfStalled(Session session, Obstacle obstacle, CompletableFuture<?> turn) {
    CompletableFuture<Void> changed = change(session, obstacle);
    var unusedEnd = turn.whenComplete((first, failure) -> changed.cancel(false));
    var unused =
        changed.thenRun(() -> Timeouts.limit(client(), turn, TURN_WAIT, () -> turn.cancel(true)));
  }

  private void stepAfterStep(Session session, CompletableFuture<Void> result) {
    if (session.state().isFinal()) {
      result.completeExceptionally(session.expired());
      return;
    }
    if (!work.isWanted()) {
      result.complete(null);
      return;
    }
    var unused =
        work.step(session)
            .whenComplete(
                (obstacle, failure) -> {
                  if (failure != null) {
                    result.completeExceptionally(Retry.unwrap(failure));
                  } else if (obstacle.isEmpty()) {
                    result.complete(null);
                  } else {
                    stepAfterChange(session, obstacle.get(), result);
                  }
                });
  }

  private void stepAfterChange(Session session, Obstacle obstacle, CompletableFuture<Void> result) {
    var unused =
        pausing(change(session, obstacle))
            .whenCompleteAsync(
                (done, failure) -> {
                  if (failure != null) {
                    result.completeExceptionally(failure);
                  } else {
                    stepAfterStep(session, result);
                  }
                },
                client().callbackExecutor());
  }

  /** Completes when an obstacle may be gone, or the session has ended. */
  private CompletableFuture<Void> change(Session session, Obstacle obstacle) {
    CompletableFuture<Void> changed = new CompletableFuture<>();
    Registration sessionEnd = session.onEnded(last -> changed.complete(null));
    Watcher watcher =
        client().watch().range(watched).from(obstacle.revision() + 1).listen(new Changes(changed));
    Delays.limit(changed, null, obstacle.pause(), client().callbackExecutor());
    var unused =
        changed.whenComplete(
            (done, failure) -> {
              watcher.close();
              sessionEnd.close();
            });
    return changed;
  }

  private final class Changes implements WatchListener {
    private final CompletableFuture<Void> changed;

    Changes(CompletableFuture<Void> changed) {
      this.changed = changed;
    }

    @Override
    public void onEvents(WatchBatch batch) {
      if (batch.events().stream().anyMatch(isRelevant)) {
        changed.complete(null);
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      if (end instanceof WatchEnd.Refused refused && !refused.isHistoryChange()) {
        changed.completeExceptionally(
            new EtcdException(
                StatusCode.FAILED_PRECONDITION, refused.error().orElse(null), refused.reason()));
      } else {
        changed.complete(null); // Events are missing, or the client was closed.
      }
    }
  }
}
