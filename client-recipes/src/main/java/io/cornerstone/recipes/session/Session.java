package io.cornerstone.recipes.session;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners;
import io.cornerstone.recipes.internal.plumbing.ChangeListeners.Immediate;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.internal.plumbing.UrgentReads;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A lease that this process keeps alive. Recipes attach their keys to it, so the cluster deletes
 * all of these keys when the process dies or is disconnected for too long.
 *
 * <pre>{@code
 * Session session = Session.open(client, Duration.ofSeconds(10)).join();
 * session.lost().thenRun(this::stopWorking);
 * }</pre>
 *
 * <p>A session is lost when the cluster has ended its lease, when the lease was not renewed in time
 * by the monotonic clock of this process, when the cluster was restored from a backup or has lost
 * its data, or when the client is closed. A lost session cannot be restored; open another one, or
 * use a {@link SessionKeeper}.
 *
 * <p>A lease that was not renewed in time may still exist, because a cluster extends all leases
 * after an outage. The session revokes it once the cluster responds, unless the session is detached
 * or the cluster was restored. Thread-safe.
 */
public final class Session implements AutoCloseable {
  private static final Log LOG = Log.of(Session.class);

  /** The default TTL, as in etcd's Go client. */
  public static final Duration TTL_DEFAULT = Duration.ofSeconds(60);

  /** A resumed session starts its key suffixes at the revision of the store, times 2^20. */
  private static final int SUFFIXES_PER_REVISION_LOG = 20;

  static {
    SessionAccess.register(new SessionInternals());
  }

  private final AtomicBoolean isClosed = new AtomicBoolean(); // Or detached, by the user.
  private final AtomicReference<@Nullable LeaseState> finalState = new AtomicReference<>();
  private final Suffixes suffixes;
  private final Attachments attachments;
  private final Client client;
  private final KeepAlive keepAlive;
  private final ChangeListeners<LeaseState> states;
  private final SessionLog log;
  private final Listeners<LeaseState> endListeners;
  private final CompletableFuture<LeaseState> endReport = new ParkingFuture<>();
  private final CompletableFuture<Void> lost = new ParkingFuture<>();
  private final CompletableFuture<Void> revoked = new ParkingFuture<>();
  private final LostLease lostLease;

  private Session(
      Client client,
      KeepAlive keepAlive,
      ChangeListeners<LeaseState> states,
      long firstSuffix,
      Attachments attachments) {
    this.client = client;
    this.keepAlive = keepAlive;
    this.states = states;
    this.suffixes = new Suffixes(keepAlive.id(), firstSuffix);
    this.attachments = attachments;
    this.endListeners = new Listeners<>(client.callbackExecutor());
    this.lostLease = new LostLease(client, keepAlive);
    this.log = new SessionLog(keepAlive.id());
    Registration _ = states.add((Immediate<LeaseState>) log::changed);
    var _ =
        keepAlive
            .ended()
            .thenAccept(last -> {
              states.finish();
              ended(last);
            });
  }

  private static ChangeListeners<LeaseState> stateListeners(Client client) {
    return new ChangeListeners<>(client.callbackExecutor(), LOG, "the state of a session");
  }

  /** Opens a session with {@link #TTL_DEFAULT}; see {@link #open(Client, Duration)}. */
  public static CompletableFuture<Session> open(Client client) {
    return open(client, TTL_DEFAULT);
  }

  /**
   * Grants a lease and keeps it alive until the session is closed.
   *
   * <p>It is safe to retry after a failure: a lease that was granted without a response expires. If
   * the returned future is cancelled or completed by the caller, the lease is revoked as soon as it
   * is granted.
   *
   * @param ttl the time after which the cluster ends the session of a dead process; in whole
   *     seconds, and at least the minimum of the server (2 s by default). Above about 285 years,
   *     the future fails with {@code LEASE_TTL_TOO_LARGE}
   * @throws IllegalArgumentException if the TTL is not positive
   */
  public static CompletableFuture<Session> open(Client client, Duration ttl) {
    return open(
        requireNonNull(client, "client"),
        Arguments.requirePositive(ttl, "ttl"),
        new Attachments(null));
  }

  static CompletableFuture<Session> open(Client client, Duration ttl, Attachments attachments) {
    CompletableFuture<Session> result = new ParkingFuture<>();
    grant(client, ttl, attachments, result, true);
    return result;
  }

  /**
   * The guaranteed lifetime counts from the request. If an outage has used up most of it, the lease
   * is replaced, once.
   */
  private static void grant(
      Client client,
      Duration ttl,
      Attachments attachments,
      CompletableFuture<Session> result,
      boolean mayReplace) {
    ChangeListeners<LeaseState> states = stateListeners(client);
    var _ =
        client
            .leases()
            .grantAndKeepAlive(ttl, states::report)
            .whenComplete((keepAlive, failure) -> {
              if (failure != null) {
                result.completeExceptionally(Failures.unwrap(failure));
                return;
              }
              Session session = new Session(client, keepAlive, states, 0, attachments);
              boolean isLate = keepAlive.remaining().compareTo(ttl.dividedBy(3)) < 0;
              if (isLate && mayReplace && !result.isDone()) {
                session.closeAsync();
                grant(client, ttl, attachments, result, false);
              } else {
                handOut(session, ttl, result);
              }
            });
  }

  private static void handOut(Session session, Duration ttl, CompletableFuture<Session> result) {
    var _ =
        RenewalCheck.run(session.client, session.leaseId(), ttl)
            .whenComplete((done, refusal) -> {
              if (refusal != null) {
                session.closeAsync();
                result.completeExceptionally(Failures.unwrap(refusal));
              } else if (!result.complete(session)) {
                session.closeAsync();
              }
            });
  }

  /**
   * Continues the session of a process that has ended, or that called {@link #detach}. Its keys
   * stay in the cluster; {@link io.cornerstone.recipes.lock.Mutex#resume} returns the hold of a
   * lock.
   *
   * <p>Fails with {@link SessionExpiredException} if the lease is gone. Only one process at a time
   * may use a session. If the returned future is cancelled, the lease is no longer renewed.
   *
   * @param lease the {@link #leaseId} of that session, which the process has stored
   */
  public static CompletableFuture<Session> resume(Client client, LeaseId lease) {
    requireNonNull(client, "client");
    requireNonNull(lease, "lease");
    CompletableFuture<Session> result = new ParkingFuture<>();
    // The keys that the former process left were named when the store had fewer revisions.
    var _ =
        currentRevision(client)
            .whenComplete((revision, failure) -> {
              if (failure != null) {
                result.completeExceptionally(Failures.unwrap(failure));
              } else if (!result.isDone()) {
                resume(client, lease, revision << SUFFIXES_PER_REVISION_LOG, result);
              }
            });
    return result;
  }

  /** A grant is linearizable too, and needs no permission for any key. Its lease expires. */
  private static CompletableFuture<Long> currentRevision(Client client) {
    return UrgentReads.of(client)
        .get(KeyRange.single("session"), GetOptions.DEFAULT.withCountOnly())
        .thenApply(GetResult::revision)
        .exceptionallyCompose(failure ->
            Failures.isDenied(failure)
                ? client
                    .leases()
                    .grant(Duration.ofSeconds(1))
                    .thenApply(granted -> granted.header().revision())
                : ParkingFuture.failedFuture(failure));
  }

  private static void resume(
      Client client, LeaseId lease, long firstSuffix, CompletableFuture<Session> result) {
    ChangeListeners<LeaseState> states = stateListeners(client);
    Session session =
        new Session(
            client,
            client.leases().keepAlive(lease, states::report),
            states,
            firstSuffix,
            new Attachments(null));
    Registration confirmation = session.onState(state -> session.resumed(result));
    Registration end = session.onEnded(last -> result.completeExceptionally(session.expired()));
    var _ =
        result.whenComplete((resumed, failure) -> {
          confirmation.close();
          end.close();
          if (failure != null) {
            session.detach();
          }
        });
    session.resumed(result);
  }

  private void resumed(CompletableFuture<Session> result) {
    if (isAlive()) {
      result.complete(this);
    }
  }

  private void ended(LeaseState last) {
    boolean isLoss = !isClosed.get(); // First, since a listener may close the session.
    if (!finalState.compareAndSet(null, last)) {
      return;
    }
    log.ended(last, lossDetail());
    endListeners.notifyListeners(last);
    if (last.equals(new LeaseState.Lost(LeaseState.LostCause.NOT_CONFIRMED_IN_TIME))) {
      lostLease.revoke();
    } else {
      lostLease.leave();
    }
    // The stages of the user may block, and the caller may be a step of a recipe.
    client.callbackExecutor().execute(() -> endReport.complete(last));
    if (isLoss) {
      client.callbackExecutor().execute(() -> lost.complete(null));
    }
  }

  /** The client that the session was opened on. */
  public Client client() {
    return client;
  }

  /** The lease to attach keys to. */
  public LeaseId leaseId() {
    return keepAlive.id();
  }

  /** The state of the lease, as known to this process. */
  public LeaseState state() {
    LeaseState last = finalState.get();
    return last != null ? last : keepAlive.state();
  }

  /**
   * What is known about a loss beyond the {@link #state}, as a text for people. Present if the
   * session was lost because the cluster has another history, as after a restore from a backup.
   */
  public Optional<String> lossDetail() {
    return keepAlive.lossDetail();
  }

  /** The guaranteed remaining lifetime; zero if the session may have expired or has ended. */
  public Duration remaining() {
    return finalState.get() != null ? Duration.ZERO : keepAlive.remaining();
  }

  /** Whether the session is guaranteed to be alive at this moment. */
  public boolean isAlive() {
    return !remaining().isZero();
  }

  /**
   * Completes on the client's callback executor when the session is lost; never if it is closed.
   * The process must then stop all work that depends on the session.
   *
   * <p>Each call uses memory until the session ends. Use {@link #onEnded} for listeners that are
   * removed earlier.
   */
  public CompletableFuture<Void> lost() {
    return lost.copy();
  }

  /** Completes when the session is lost or closed. Uses memory as {@link #lost} does. */
  public CompletableFuture<LeaseState> ended() {
    LeaseState last = finalState.get();
    return last == null ? endReport.copy() : ParkingFuture.completedFuture(last);
  }

  /**
   * Calls a listener once, on the client's callback executor, when the session is lost or closed,
   * or immediately if that has happened.
   *
   * @return removes the listener
   */
  public Registration onEnded(Consumer<? super LeaseState> listener) {
    return endListeners.add(requireNonNull(listener, "listener"));
  }

  /**
   * Calls a listener for each change of state. {@link LeaseState.AtRisk} is an early warning: a
   * renewal is late, and the session may be lost soon. The calls run on the client's callback
   * executor, one at a time. Neither other listeners nor {@link #ended} wait for them.
   *
   * @return removes the listener
   */
  public Registration onState(Consumer<? super LeaseState> listener) {
    if (requireNonNull(listener, "listener") instanceof Immediate) {
      return states.add(listener);
    }
    // If a recipe notices the loss first, the keep-alive only knows that it was closed.
    return states.add(next -> listener.accept(next.isFinal() ? state() : next));
  }

  /** What revokes the lease if this session is lost. */
  LostLease lostLease() {
    return lostLease;
  }

  /** The number of listeners for the end of the session. */
  int listeners() {
    return endListeners.size();
  }

  Attachments attachments() {
    return attachments;
  }

  Suffixes suffixes() {
    return suffixes;
  }

  void leaseIsGone() {
    ended(new LeaseState.Lost(LeaseState.LostCause.GONE_AT_SERVER));
    keepAlive.close();
  }

  SessionExpiredException expired() {
    String detail = lossDetail().map(reason -> ": " + reason).orElse("");
    return new SessionExpiredException("session " + leaseId() + " is over: " + state() + detail);
  }

  /**
   * Ends the session and deletes all its keys. Completes when the cluster has done so. Transient
   * failures are retried within the client's call timeout. If the future fails, the keys may exist
   * until the TTL has passed. Has no effect if the session or the client is already closed.
   *
   * <p>Work in {@link io.cornerstone.recipes.Hold#call} or {@code callAsync} is stopped, and the
   * keys stay until it has ended or the lease has expired. A thread that runs under a {@link
   * io.cornerstone.recipes.lock.MutexLock} is not stopped, but the keys stay in the same way until
   * it unlocks. If work still runs after the call timeout, the future completes although the keys
   * exist. Work that closes the session on its own thread is not awaited.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    if (isClosed.compareAndSet(false, true)) {
      boolean isClientClosed = state() instanceof LeaseState.Closed;
      keepAlive.close();
      if (isClientClosed) {
        revoked.complete(null);
      } else {
        revokeAfterWork();
      }
    }
    return revoked.copy();
  }

  /**
   * Stops renewing the lease without revoking it: all keys of the session stay until the TTL has
   * passed, and another process can {@link #resume} the session before that. For this process, the
   * session is closed.
   */
  public void detach() {
    lostLease.leave();
    if (isClosed.compareAndSet(false, true)) {
      keepAlive.close();
      revoked.complete(null);
    }
  }

  /** The end of the keep-alive has told the work to stop, and lets no further work begin. */
  private void revokeAfterWork() {
    CompletableFuture<Void> workEnded = Environment.of(client).leaseWork().ended(leaseId().value());
    if (!workEnded.isDone()) {
      Timeouts.limit(
          client,
          workEnded,
          client.config().callTimeout(),
          () -> {
            LOG.warn(
                "work still runs in the closed session {}; what it holds stays held until the work"
                    + " ends or the session expires",
                leaseId());
            revoked.complete(null);
          });
    }
    var _ = workEnded.thenRun(this::revoke);
  }

  private void revoke() {
    Deadline deadline = Deadline.ofCall(client);
    var _ =
        Retry.untilAnswered(
                client,
                () -> client.leases().revoke(leaseId()),
                failure -> deadline.leftNanos() == 0)
            .whenComplete((answer, failure) -> {
              if (failure == null
                  || Failures.is(failure, EtcdError.LEASE_NOT_FOUND)
                  || Failures.isClientClosed(failure)) {
                revoked.complete(null);
              } else {
                revoked.completeExceptionally(failure);
              }
            });
  }

  /**
   * Ends the session as {@link #closeAsync} does, and waits for it, at most as long as the client's
   * call timeout. Use {@link #closeAsync} on a callback executor of your own. Idempotent.
   */
  @Override
  public void close() {
    Blocking.awaitEnd(client, closeAsync());
  }
}
