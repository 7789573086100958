package io.cornerstone.recipes.session;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.internal.Blocking;
import io.cornerstone.recipes.internal.Delays;
import io.cornerstone.recipes.internal.Listeners;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.SessionControl;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Always keeps a session open: when one is lost, it opens another. For recipes that recover
 * automatically, such as a {@link io.cornerstone.recipes.election.Candidate}.
 *
 * <p>Locks and other holds of a lost session stay lost. The listeners receive each new session and
 * acquire what they need again. Thread-safe.
 */
public final class SessionKeeper implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SessionKeeper.class);

  private static final long PAUSE_MILLIS = 50;
  private static final long PAUSE_MILLIS_MAX = 5_000;

  /** The longest time for which a new session waits until the lease of the lost one is revoked. */
  private static final Duration REVOCATION_WAIT = Duration.ofSeconds(10);

  static {
    SessionControl.registerKeepers(SessionKeeper::start);
  }

  private final Client client;
  private final Duration ttl;
  private final Consumer<Session> prepare;
  private final Listeners<Boolean> endListeners;
  private final Object lock = new Object();
  // Guarded by the lock.
  private final List<Consumer<? super Session>> listeners = new ArrayList<>();
  private CompletableFuture<Session> lastOpening = new CompletableFuture<>();
  private @Nullable Session current;
  private @Nullable Session previous; // The last session that was lost.
  private boolean isClosed;
  private boolean isRecovering; // A session was lost, or could not be opened.

  private SessionKeeper(Client client, Duration ttl, Consumer<Session> prepare) {
    this.prepare = prepare;
    this.client = client;
    this.ttl = ttl;
    this.endListeners = new Listeners<>(client.callbackExecutor());
  }

  /**
   * Opens a session, and another one after each loss, until the keeper is closed. Retries while the
   * cluster is unreachable.
   *
   * @param ttl see {@link Session#open(Client, Duration)}
   * @throws IllegalArgumentException if the TTL is not positive
   */
  public static SessionKeeper start(Client client, Duration ttl) {
    return start(client, ttl, session -> {});
  }

  private static SessionKeeper start(Client client, Duration ttl, Consumer<Session> prepare) {
    requireNonNull(client, "client");
    SessionKeeper keeper = new SessionKeeper(client, Session.requireTtl(ttl), prepare);
    keeper.open(PAUSE_MILLIS);
    return keeper;
  }

  /** The client of the sessions. */
  public Client client() {
    return client;
  }

  /** The current session; empty while there is none. */
  public Optional<Session> current() {
    synchronized (lock) {
      return Optional.ofNullable(current).filter(session -> !session.state().isFinal());
    }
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
    Session session;
    synchronized (lock) {
      listeners.add(added);
      session = current;
    }
    if (session != null) {
      inform(added, session);
    }
    return () -> {
      synchronized (lock) {
        listeners.remove(added);
      }
    };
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

  private void open(long pauseMillis) {
    CompletableFuture<Session> opening;
    Session lost;
    synchronized (lock) {
      if (isClosed) {
        return;
      }
      opening = Session.open(client, ttl);
      lastOpening = opening;
      lost = previous;
    }
    var unused =
        opening.whenComplete(
            (session, failure) -> {
              if (failure == null) {
                afterRevocation(lost, () -> opened(session));
              } else {
                failed(Retry.unwrap(failure), pauseMillis);
              }
            });
  }

  /** The keys of the lost session go first, so that a process is never in a group twice. */
  private void afterRevocation(@Nullable Session lost, Runnable then) {
    if (lost == null) {
      then.run();
      return;
    }
    CompletableFuture<Void> settled = lost.settled();
    Delays.limit(settled, null, REVOCATION_WAIT, client.callbackExecutor());
    var unused = settled.thenRunAsync(then, client.callbackExecutor());
  }

  private void opened(Session session) {
    prepare.accept(session);
    List<Consumer<? super Session>> informed = List.of();
    boolean isWanted;
    boolean hasRecovered;
    synchronized (lock) {
      hasRecovered = isRecovering;
      isWanted = !isClosed;
      if (isWanted) {
        current = session;
        informed = List.copyOf(listeners);
      }
    }
    if (!isWanted) {
      return; // The close or the detach has taken over the session.
    }
    if (hasRecovered) {
      LOG.info("recovered with the new session {}", session.leaseId());
    }
    var unused = session.onEnded(last -> reopen());
    informed.forEach(listener -> inform(listener, session));
  }

  private void inform(Consumer<? super Session> listener, Session session) {
    client
        .callbackExecutor()
        .execute(
            () -> {
              try {
                listener.accept(session);
              } catch (Throwable e) {
                LOG.error("a listener for new sessions threw; the others are still called", e);
              }
            });
  }

  private void reopen() {
    synchronized (lock) {
      previous = current;
      current = null;
      isRecovering = true;
    }
    open(PAUSE_MILLIS);
  }

  private void failed(Throwable failure, long pauseMillis) {
    boolean isClientClosed = failure instanceof EtcdException e && e.code() == StatusCode.CANCELLED;
    if (isClientClosed) {
      endListeners.tell(true);
      return;
    }
    synchronized (lock) {
      if (isClosed) {
        return;
      }
      isRecovering = true;
    }
    if (pauseMillis == PAUSE_MILLIS) { // The first failure of a series.
      LOG.warn("no session can be opened: {}; trying again", failure.getMessage());
    }
    Delays.after(Duration.ofMillis(pauseMillis), client.callbackExecutor())
        .execute(() -> open(Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX)));
  }

  /**
   * Detaches the current session, as {@link Session#detach} does, and opens no other. The keys of
   * the session stay until its TTL has passed.
   */
  public void detach() {
    var unused = stop().thenAccept(Session::detach);
    Session lost;
    synchronized (lock) {
      lost = previous;
    }
    if (lost != null) {
      lost.detach();
    }
  }

  /** Prevents further sessions, and returns the last one. */
  private CompletableFuture<Session> stop() {
    CompletableFuture<Session> last;
    synchronized (lock) {
      isClosed = true;
      listeners.clear();
      last = lastOpening;
    }
    endListeners.tell(true);
    return last;
  }

  /** Closes the current session, as {@link Session#closeAsync} does, and opens no other. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    return stop()
        .handle((session, failure) -> Optional.ofNullable(session))
        .thenCompose(
            session ->
                session.map(Session::closeAsync).orElse(CompletableFuture.completedFuture(null)));
  }

  /** Closes the current session, as {@link Session#close} does, and opens no other. */
  @Override
  public void close() {
    Blocking.awaitEnd(client, closeAsync());
  }
}
