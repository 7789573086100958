package io.cornerstone.recipes.election;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.Blocking;
import io.cornerstone.recipes.internal.Delays;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.Slot;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes part in an election until it is closed. It campaigns, calls a listener when it is elected
 * and when it loses the leadership, and then campaigns again.
 *
 * <pre>{@code
 * SessionKeeper sessions = SessionKeeper.start(client, Duration.ofSeconds(10));
 * Candidate candidate =
 *     Candidate.start(election, sessions, Bytes.of("host-1"), leadership -> schedule(leadership));
 * }</pre>
 *
 * <p>A leader that {@linkplain Leadership#release releases} its leadership goes to the end of the
 * queue, so processes can take turns. Thread-safe.
 */
public final class Candidate implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Candidate.class);

  /** Pause after the cluster has refused an attempt or the listener has thrown an exception. */
  private static final Duration FAILURE_PAUSE = Duration.ofSeconds(5);

  private final Election election;
  private final Bytes value;
  private final Listener listener;
  private final Slot sessions = new Slot();

  /** The current or the last candidacy. */
  private final AtomicReference<CompletableFuture<LeaderKey>> candidacy =
      new AtomicReference<>(new CompletableFuture<>());

  private volatile boolean isClosed;
  private volatile boolean isRefused; // Since the last election.

  /** Called on the client's callback executor. */
  @FunctionalInterface
  public interface Listener {
    /**
     * This process is the leader. The method can start work on other threads, or run it with {@link
     * Leadership#call}, which interrupts the work when the leadership is lost.
     */
    void onElected(Leadership leadership);

    /**
     * The leadership was lost without being released. Called once after {@link #onElected} has
     * returned. The candidate campaigns again after this method has returned.
     */
    default void onLost(Leadership leadership, LossCause cause) {}

    /**
     * The leadership has ended, by a release or a loss. Called once for each {@link #onElected},
     * after that method and {@link #onLost} have returned or thrown. After a release, the next
     * leader may already run: work that must stop before belongs in {@link Leadership#call}. The
     * candidate campaigns again after this method has returned.
     */
    default void onEnded(Leadership leadership) {}

    /**
     * Another process asks for the leadership, as with {@link Election#takeOver}. By default this
     * process resigns immediately, and then campaigns again. If it does not resign within the grace
     * period, it loses the leadership. Called only after {@link #onElected} has returned.
     */
    default void onReleaseRequested(Leadership leadership, ReleaseRequest request) {
      leadership.release();
    }
  }

  private Candidate(Election election, Bytes value, Listener listener) {
    this.election = election;
    this.value = value;
    this.listener = listener;
  }

  /**
   * Starts to campaign, with each session of the keeper.
   *
   * @param value the value that observers receive while this process leads, such as its address
   */
  public static Candidate start(
      Election election, SessionKeeper sessions, Bytes value, Listener listener) {
    Candidate candidate =
        new Candidate(
            requireNonNull(election, "election"),
            requireNonNull(value, "value"),
            requireNonNull(listener, "listener"));
    candidate.sessions.put(sessions.onSession(candidate::campaign));
    return candidate;
  }

  /** The current leadership; empty while this process does not lead. */
  public Optional<Leadership> leadership() {
    CompletableFuture<LeaderKey> last = requireNonNull(candidacy.get());
    return last.isDone() && !last.isCompletedExceptionally()
        ? Optional.<Leadership>of(last.join()).filter(Leadership::isHeld)
        : Optional.empty();
  }

  private void campaign(Session session) {
    if (isClosed || session.state().isFinal()) {
      return; // Continues with the next session of the keeper.
    }
    CompletableFuture<LeaderKey> elected =
        election.candidacy(session, value, LeaderKey::won).acquire();
    // If the session has ended meanwhile, the next one may already have a candidacy.
    var unusedCurrent = candidacy.updateAndGet(last -> session.state().isFinal() ? last : elected);
    if (isClosed) {
      closeAsync();
    }
    var unused =
        elected.whenComplete(
            (key, failure) -> {
              if (failure == null) {
                elected(session, key);
              } else {
                failed(session, Retry.unwrap(failure));
              }
            });
  }

  private void failed(Session session, Throwable failure) {
    if (isClosed || session.state().isFinal()) {
      return;
    }
    if (!isRefused) {
      isRefused = true;
      LOG.warn("the cluster refuses a candidacy; trying again", failure);
    }
    campaignLater(session);
  }

  private void campaignLater(Session session) {
    Delays.after(FAILURE_PAUSE, session.client().callbackExecutor())
        .execute(() -> campaign(session));
  }

  private void elected(Session session, LeaderKey key) {
    isRefused = false;
    if (isClosed) {
      return; // The close releases the leadership.
    }
    try {
      listener.onElected(key);
    } catch (Throwable e) {
      LOG.error("a listener threw an exception when it was elected; the leadership is released", e);
      var unused =
          key.release()
              .whenComplete(
                  (outcome, refusal) -> {
                    reportEnd(key);
                    campaignLater(session);
                  });
      return;
    }
    Registration unusedRequests =
        key.onReleaseRequested(request -> listener.onReleaseRequested(key, request));
    CompletableFuture<LossCause> lost = key.lost();
    var unusedEnd =
        key.over()
            .thenRun(
                () -> {
                  if (lost.isDone()) {
                    reportLoss(key, lost.join());
                  }
                  reportEnd(key);
                  campaign(session);
                });
  }

  private void reportEnd(LeaderKey key) {
    try {
      listener.onEnded(key);
    } catch (Throwable e) {
      LOG.error("a listener threw at the end of a leadership; it campaigns again", e);
    }
  }

  private void reportLoss(LeaderKey key, LossCause cause) {
    try {
      listener.onLost(key, cause);
    } catch (Throwable e) {
      LOG.error("a listener threw when it lost the leadership; it campaigns again", e);
    }
  }

  /**
   * Ends the candidacy, and releases the leadership if there is one. Completes when the cluster has
   * done so. The sessions stay open.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    isClosed = true;
    sessions.close();
    CompletableFuture<LeaderKey> last = requireNonNull(candidacy.get());
    return last.cancel(true) || last.isCompletedExceptionally()
        ? CompletableFuture.completedFuture(null)
        : last.join().release().thenAccept(outcome -> {});
  }

  /** As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. */
  @Override
  public void close() {
    Blocking.awaitEnd(election.client(), closeAsync());
  }
}
