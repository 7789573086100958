package io.cornerstone.recipes.election;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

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
  private static final Log LOG = Log.of(Candidate.class);

  /** Pause after the cluster has refused an attempt or the listener has thrown an exception. */
  private static final Duration FAILURE_PAUSE = Duration.ofSeconds(5);

  private final Election election;
  private final Bytes value;
  private final Listener listener;
  private final Slot sessions = new Slot();
  private final Slot counted = new Slot();
  private final Slot pause = new Slot();
  private final SerialExecutor steps;

  /**
   * The listener gets the calls for one leadership before the next campaign starts.
   *
   * <pre>
   * IDLE         a session is open                              CAMPAIGNING
   * CAMPAIGNING  elected                                        LEADING
   *              the session has ended, or closed               IDLE
   *              the cluster refuses                            PAUSED
   * LEADING      the listener knows of the end                  IDLE
   *              the same, after onElected has thrown           PAUSED
   * PAUSED       the pause is over, or a new session is open    IDLE
   * </pre>
   *
   * A closed candidate stays IDLE.
   */
  private enum State {
    IDLE,
    CAMPAIGNING,
    LEADING,
    PAUSED
  }

  private State state = State.IDLE;
  private @Nullable Session session; // The newest.
  private CompletableFuture<LeaderKey> candidacy = new ParkingFuture<>(); // Or the last one.
  private boolean isRefused; // Since the last election.

  /** The current or the last leadership. Steps publish it for the threads of the user. */
  private volatile @Nullable LeaderKey leader;

  /** Set by the thread that closes, so that it takes effect before steps that are queued. */
  private volatile boolean isClosed;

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
    this.steps = new SerialExecutor(Environment.of(election.client()));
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
    candidate.counted.put(election.countCandidate());
    candidate.sessions.put(
        sessions.onSession(next -> candidate.steps.execute(() -> candidate.opened(next))));
    return candidate;
  }

  /** The current leadership; empty while this process does not lead. */
  public Optional<Leadership> leadership() {
    return Optional.<Leadership>ofNullable(leader).filter(Leadership::isHeld);
  }

  private void opened(Session next) {
    if (next.state().isFinal() || next.equals(session)) {
      return; // Its successor may have been reported first.
    }
    session = next;
    // A candidacy that cannot be cancelled has a result, whose step follows.
    if (state == State.CAMPAIGNING ? candidacy.cancel(true) : state != State.LEADING) {
      campaign();
    }
  }

  private void campaign() {
    state = State.IDLE;
    pause.put(() -> {});
    Session current = session;
    if (isClosed || current == null || current.state().isFinal()) {
      return;
    }
    state = State.CAMPAIGNING;
    CompletableFuture<LeaderKey> next = new ParkingFuture<>();
    candidacy = next;
    steps.whenDone(
        next,
        this::elected,
        failure -> {
          if (next == candidacy) {
            failed(current, failure);
          }
        });
    steps.deliver(() -> contend(current, next));
  }

  /** Not a step, so that a slow start does not delay the campaign of the next session. */
  private void contend(Session current, CompletableFuture<LeaderKey> result) {
    if (result.isDone()) {
      return;
    }
    CompletableFuture<LeaderKey> won = election.candidacy(current, value, LeaderKey::won).acquire();
    var _ = result.whenComplete((key, failure) -> won.cancel(true));
    var _ =
        won.whenComplete((key, failure) -> {
          if (failure != null) {
            result.completeExceptionally(failure);
          } else if (!result.complete(key)) {
            key.release();
          }
        });
  }

  private void failed(Session used, Throwable failure) {
    if (isClosed || used.state().isFinal()) {
      campaign();
      return;
    }
    if (!isRefused) {
      isRefused = true;
      LOG.warn("the cluster refuses a candidacy; trying again", failure);
    }
    campaignLater();
  }

  private void campaignLater() {
    state = State.PAUSED;
    pause.put(steps.schedule(Backoff.about(FAILURE_PAUSE, election.client()), this::campaign));
  }

  private void elected(LeaderKey key) {
    state = State.LEADING;
    isRefused = false;
    leader = key;
    steps.deliver(() -> lead(key));
  }

  /** Makes all calls of the listener for one leadership. Not a step. */
  private void lead(LeaderKey key) {
    if (isClosed) {
      steps.execute(this::campaign); // The close releases the leadership.
      return;
    }
    try {
      listener.onElected(key);
    } catch (Throwable e) {
      LOG.error("a listener threw an exception when it was elected; the leadership is released", e);
      var _ =
          key.release()
              .whenComplete((outcome, refusal) -> {
                reportEnd(key);
                steps.execute(this::campaignLater);
              });
      return;
    }
    Registration _ = key.onReleaseRequested(request -> listener.onReleaseRequested(key, request));
    var _ =
        key.over()
            .thenRun(() -> {
              key.loss().ifPresent(cause -> reportLoss(key, cause));
              reportEnd(key);
              steps.execute(this::campaign);
            });
  }

  private void reportEnd(LeaderKey key) {
    Listeners.callLogged(
        LOG,
        "a listener threw at the end of a leadership; it campaigns again",
        () -> listener.onEnded(key));
  }

  private void reportLoss(LeaderKey key, LossCause cause) {
    Listeners.callLogged(
        LOG,
        "a listener threw when it lost the leadership; it campaigns again",
        () -> listener.onLost(key, cause));
  }

  /**
   * Ends the candidacy, and releases the leadership if there is one. For a leader, completes when
   * the work in {@link Leadership#call} has ended and the cluster has done so. A waiting candidate
   * does not wait for the cluster, and its key is deleted in the background. The sessions stay
   * open.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    isClosed = true;
    counted.close();
    sessions.close();
    pause.close();
    LeaderKey current = leader;
    // On this thread, since work that closes its own candidate must not be interrupted.
    CompletableFuture<?> released =
        current == null ? ParkingFuture.completedFuture(null) : current.release();
    CompletableFuture<Void> withdrawn = new ParkingFuture<>();
    steps.execute(() -> withdraw(current, withdrawn));
    return ParkingFuture.allOf(released, withdrawn);
  }

  /** Ends the last candidacy, which may have been won since the close looked at the leader. */
  private void withdraw(@Nullable LeaderKey released, CompletableFuture<Void> withdrawn) {
    CompletableFuture<LeaderKey> last = candidacy;
    if (last.cancel(true)
        || last.isCompletedExceptionally()
        || Waiting.join(last).equals(released)) {
      steps.deliver(() -> withdrawn.complete(null));
    } else {
      steps.whenDone(
          Waiting.join(last).release(),
          outcome -> steps.deliver(() -> withdrawn.complete(null)),
          refusal -> steps.deliver(() -> withdrawn.completeExceptionally(refusal)));
    }
  }

  /** As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. */
  @Override
  public void close() {
    Blocking.awaitEnd(election.client(), closeAsync());
  }
}
