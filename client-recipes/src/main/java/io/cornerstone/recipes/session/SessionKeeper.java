package io.cornerstone.recipes.session;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.OpeningFailure;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.internal.watch.Handover;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Always keeps a session open: when one is lost, it opens another. For recipes that recover
 * automatically, such as a {@link io.cornerstone.recipes.election.Candidate}.
 *
 * <pre>{@code
 * SessionKeeper sessions = coordinator.sessions();
 * sessions.onSession(session -> report(session.leaseId()));
 * }</pre>
 *
 * <p>Locks and other holds of a lost session stay lost. The listeners receive each new session and
 * acquire what they need again. Thread-safe.
 */
public final class SessionKeeper implements AutoCloseable {
  private static final Log LOG = Log.of(SessionKeeper.class);

  private static final Duration PAUSE_FIRST = Duration.ofMillis(50);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

  /**
   * The longest pause after an attempt that no member has answered. All work of the process waits
   * for the session after an outage, and the client has already paused between its own attempts.
   */
  private static final Duration PAUSE_UNANSWERED_MAX = Duration.ofMillis(500);

  /** The longest time for which a new session waits until the lease of the lost one is revoked. */
  private static final Duration REVOCATION_WAIT = Duration.ofSeconds(10);

  private final Client client;
  private final Duration ttl;
  private final Backoff failures;
  private final Listeners<Boolean> endListeners;
  private final SerialExecutor steps;
  private final Attachments attachments = new Attachments(null);
  private final OpeningFailure lastFailure =
      attachments.get(OpeningFailure.class, OpeningFailure::new);
  private final List<Consumer<? super Session>> listeners = new ArrayList<>();
  private final List<Handover<? super Session>> handovers = new ArrayList<>();

  /**
   * The states of the keeper.
   *
   * <pre>
   * OPENING   a session                              OPEN; after a loss: REVOKING
   *           a failure                              PAUSING; the client is closed: ENDED
   * PAUSING   the pause is over, or a handover       OPENING
   * REVOKING  the lost lease is gone, or it is late  OPEN
   * OPEN      the session ends                       OPENING
   * any       close or detach                        ENDED
   * </pre>
   */
  private enum State {
    OPENING,
    PAUSING,
    REVOKING,
    OPEN,
    ENDED
  }

  private State state = State.OPENING;
  private boolean hasWarned; // Since the last session was opened.
  private CompletableFuture<Session> lastOpening = new ParkingFuture<>();
  private @Nullable Session previous; // The last session that was lost.
  private Registration pause = new Slot();

  /** The revocation of the lost lease waits for this, while it is not complete. */
  private CompletableFuture<Void> handedOver = ParkingFuture.completedFuture(null);

  private volatile @Nullable Session current; // Only steps write it.

  private SessionKeeper(Client client, Duration ttl) {
    this.failures = new Backoff(Environment.of(client), PAUSE_FIRST, PAUSE_MAX);
    this.client = client;
    this.ttl = ttl;
    this.steps = new SerialExecutor(Environment.of(client));
    this.endListeners = new Listeners<>(client.callbackExecutor());
  }

  /**
   * Opens a session, and another one after each loss, until the keeper is closed. Retries while the
   * cluster is unreachable.
   *
   * @param ttl see {@link Session#open(Client, Duration)}
   * @throws IllegalArgumentException if the TTL is not positive, or exceeds about 285 years
   */
  public static SessionKeeper start(Client client, Duration ttl) {
    requireNonNull(client, "client");
    SessionKeeper keeper = new SessionKeeper(client, Arguments.requireTtl(ttl, "ttl"));
    keeper.steps.execute(keeper::open);
    return keeper;
  }

  /** The client of the sessions. */
  public Client client() {
    return client;
  }

  /** The current session; empty while there is none. */
  public Optional<Session> current() {
    return Optional.ofNullable(current).filter(session -> !session.state().isFinal());
  }

  /**
   * Completes with the current session, or with the next one while there is none, as right after
   * {@link #start}. Fails with {@link SessionExpiredException} when the keeper {@linkplain #onEnded
   * ends}. It has no timeout. Cancelling it, or {@code orTimeout}, ends only this wait.
   */
  public CompletableFuture<Session> session() {
    return current().map(ParkingFuture::completedFuture).orElseGet(this::nextSession);
  }

  private CompletableFuture<Session> nextSession() {
    CompletableFuture<Session> next = new ParkingFuture<>();
    // The session of the event may have ended since.
    Registration opened = onSession(session -> current().ifPresent(next::complete));
    Registration ended =
        onEnded(() ->
            next.completeExceptionally(
                new SessionExpiredException("the session keeper or its client is closed")));
    var _ =
        next.whenComplete((session, failure) -> {
          opened.close();
          ended.close();
        });
    return next;
  }

  /**
   * Calls a listener on the client's callback executor with the current session, if there is one,
   * and with each later one.
   *
   * @return removes the listener
   */
  public Registration onSession(Consumer<? super Session> listener) {
    requireNonNull(listener, "listener");
    Consumer<Session> added =
        listener::accept; // A distinct object, so that equal listeners are removed separately.
    steps.execute(() -> {
      if (state != State.ENDED) {
        listeners.add(added);
        if (listener instanceof Handover<? super Session> handover) {
          handovers.add(handover);
        }
      }
      if (current != null) {
        inform(added, current);
      }
    });
    return () ->
        steps.execute(() -> {
          listeners.remove(added);
          handovers.remove(listener);
        });
  }

  /**
   * Calls a listener once, on the client's callback executor, when this keeper opens no further
   * session: it is closed or detached, or its client is closed. Calls it at once if that has
   * happened.
   *
   * @return removes the listener
   */
  public Registration onEnded(Runnable listener) {
    requireNonNull(listener, "listener");
    return endListeners.add(ended -> listener.run());
  }

  Attachments attachments() {
    return attachments;
  }

  private void open() {
    if (state != State.ENDED) {
      state = State.OPENING;
      CompletableFuture<Session> opening = Session.open(client, ttl, new Attachments(attachments));
      lastOpening = opening;
      steps.whenDone(
          opening,
          this::granted,
          failure -> {
            if (opening.equals(lastOpening)) { // Otherwise a handover has replaced it.
              failed(failure);
            }
          });
    }
  }

  /**
   * The keys of the lost session go first, so that a process is never in a group twice. Only a
   * {@link Handover} gets the session earlier.
   */
  private void granted(Session session) {
    lastFailure.set(null);
    if (state == State.ENDED || previous == null) {
      opened(session);
      return;
    }
    state = State.REVOKING;
    handOver(session);
    CompletableFuture<Void> settled = previous.lostLease().settled();
    Timeouts.complete(client, settled, null, REVOCATION_WAIT);
    var _ =
        settled.thenRunAsync(() -> steps.execute(() -> opened(session)), client.callbackExecutor());
  }

  /** The cluster responds again, and the lease of a lost session is about to be revoked. */
  private void beforeRevocation(Session lost, CompletableFuture<Void> done) {
    // The keeper may not have seen the loss yet, or may have stopped waiting for this revocation.
    if (handovers.isEmpty() || !lost.equals(current != null ? current : previous)) {
      done.complete(null);
      return;
    }
    handedOver = done;
    failures.reset();
    // A grant from the outage may be in a pause of the client, which can take the whole second.
    if (state == State.PAUSING || (state == State.OPENING && lastOpening.cancel(false))) {
      pause.close();
      open();
    } else if (state == State.REVOKING) {
      handOver(Waiting.join(lastOpening));
    }
  }

  private void handOver(Session next) {
    CompletableFuture<Void> done = handedOver;
    if (!done.isDone()) {
      steps.whenDone(
          ParkingFuture.allOf(
              handovers.stream()
                  .map(handover -> handover.handOver(next))
                  .toArray(CompletableFuture<?>[]::new)),
          () -> done.complete(null));
    }
  }

  private void opened(Session session) {
    if (state == State.ENDED) {
      return; // The close or the detach has taken over the session.
    }

    state = State.OPEN;
    current = session;
    if (previous != null || hasWarned) {
      LOG.info("recovered with the new session {}", session.leaseId());
    }
    hasWarned = false;
    failures.reset();
    session
        .lostLease()
        .beforeRevocation(done -> steps.execute(() -> beforeRevocation(session, done)));
    var _ = session.onEnded(last -> steps.execute(this::reopen));
    listeners.forEach(listener -> inform(listener, session));
  }

  private void inform(Consumer<? super Session> listener, Session session) {
    steps.deliver(() -> {
      Listeners.callLogged(
          LOG,
          "a listener for new sessions threw; the others are still called",
          () -> listener.accept(session));
    });
  }

  private void reopen() {
    previous = current;
    current = null;
    open();
  }

  private void failed(Throwable failure) {
    if (Failures.isClientClosed(failure)) {
      end();
    } else if (state != State.ENDED) {
      // An embedded cluster may still be forming. The client warns of endpoints that are down.
      final boolean isWaiting = previous == null && Failures.isUnanswered(failure);
      if (isWaiting && !failures.hasFailed()) {
        LOG.info("waiting for the cluster to open the first session");
      } else if (!isWaiting && !hasWarned) {
        hasWarned = true;
        LOG.warn("no session can be opened: {}; trying again", failure.getMessage());
      }
      lastFailure.set(failure);
      state = State.PAUSING;
      pause = steps.schedule(pauseAfter(failure), this::open);
    }
  }

  private Duration pauseAfter(Throwable failure) {
    Duration grown = failures.next();
    return Failures.isUnanswered(failure) && grown.compareTo(PAUSE_UNANSWERED_MAX) > 0
        ? Backoff.about(PAUSE_UNANSWERED_MAX, client)
        : grown;
  }

  private void end() {
    state = State.ENDED;
    listeners.clear();
    handovers.clear();
    handedOver.complete(null);

    steps.deliver(() -> endListeners.notifyListeners(true));
  }

  /**
   * Detaches the current session, as {@link Session#detach} does, and opens no other. The keys of
   * the session stay until its TTL has passed.
   */
  public void detach() {
    steps.execute(() -> {
      end();
      steps.whenDone(lastOpening, Session::detach, none -> {});
      if (previous != null) {
        previous.detach();
      }
    });
    current().ifPresent(Session::detach); // At once, even if another thread runs the step.
  }

  /** Closes the current session, as {@link Session#closeAsync} does, and opens no other. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    CompletableFuture<Void> closed = new ParkingFuture<>();
    steps.execute(() -> {
      end();
      steps.whenDone(
          lastOpening.exceptionally(none -> null).thenCompose(SessionKeeper::closeIfPresent),
          done -> steps.deliver(() -> closed.complete(null)),
          failure -> steps.deliver(() -> closed.completeExceptionally(failure)));
    });
    current().ifPresent(Session::closeAsync); // At once, even if another thread runs the step.
    return closed;
  }

  private static CompletableFuture<Void> closeIfPresent(@Nullable Session session) {
    return session == null ? ParkingFuture.completedFuture(null) : session.closeAsync();
  }

  /** Closes the current session, as {@link Session#close} does, and opens no other. */
  @Override
  public void close() {
    Blocking.awaitEnd(client, closeAsync());
  }
}
