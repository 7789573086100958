package io.cornerstone.client.internal.transport;

import com.google.protobuf.MessageLite;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.history.HistoryTracker.Verdict;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.client.internal.retry.FailureKind;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.CallOutcome;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One call with all its attempts, which share one deadline.
 *
 * <p>A failed attempt is repeated if no server can have applied it. After an unknown outcome it is
 * repeated only if that does no harm, as for a read. A refusal ends the call, except for a few that
 * another attempt can overcome, such as those of an overloaded member or of an outdated token. If a
 * write fails and any of its attempts may have been applied, its outcome is unknown, even if the
 * last attempt was refused.
 *
 * <p>An attempt that may be repeated usually gets half of the remaining time. So with a timeout of
 * 4 s and members that do not answer, a read waits 2 s for the first member, and 1 s for the
 * second. An ordinary write waits the whole 4 s for the first.
 *
 * <p>The first attempt starts on the caller's thread, unless the call must wait in its {@link
 * CallLine}. Later ones start on the client loop. Only one attempt runs at a time and starts the
 * next, so the fields need no lock.
 */
final class UnaryCall<Q, P, R> implements CallLine.Call {
  /**
   * The time that an attempt should have at least. The halving stops here, and the pauses after an
   * overload or a rejected token leave up to this much before the deadline. A shorter time would
   * allow more attempts, but would cut off more answers that are on their way.
   */
  private static final long ATTEMPT_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /**
   * With less time left than this, a failed attempt is not repeated. The retry would probably time
   * out, and its timeout would replace the failure that names the cause.
   */
  private static final long LAST_ATTEMPT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * How often a call is repeated at once after a rejected token. A new token usually helps, so the
   * first repeats do not wait. Later ones follow a pause, so that the call does not log in in a
   * tight loop.
   */
  private static final int LOGINS_AT_ONCE = 2;

  private final Transport transport;
  private final EndpointPool pool;
  private final CallSpec<Q, P, R> spec;
  private final Q request;
  private final long revision;
  private ClientFuture<R> future; // Not replaced after the start.
  private Transport.@Nullable Fallback<R> ifTooLarge;
  private @Nullable Runnable beforeSending;
  private CallLine.@Nullable Ticket ticket; // Not replaced after the start.

  private volatile @Nullable Attempt<Q, P> current;
  private volatile boolean abandoned;
  private long timeoutNanos;
  private long deadline;
  private int attempts;
  private int failures;

  /** The failure of the latest attempt that may have been applied; null if there was none. */
  private @Nullable Failure unknown;

  private boolean wasRefusedAsBusy;
  private boolean wasDeferred;
  private int logins;
  private boolean withoutToken;
  private boolean isOnLoop;

  UnaryCall(
      Transport transport, EndpointPool pool, CallSpec<Q, P, R> spec, Q request, long revision) {
    this.transport = transport;
    this.pool = pool;
    this.spec = spec;
    this.request = request;
    this.revision = revision;
    this.future = new ClientFuture<>(transport.callbacks());
  }

  /** Starts the call when there is room for it. One that blocks on purpose needs none. */
  ClientFuture<R> startInLine(CallTimeout timeout) {
    if (spec.waits()) {
      return start(timeout.duration());
    }
    begin(timeout.duration());
    int bytes = request instanceof MessageLite message ? message.getSerializedSize() : 0;
    CallLine line = transport.lines().of(CallKind.of(spec, request, timeout, isOnLoop));
    ticket = line.new Ticket(this, bytes, timeoutNanos, deadline);
    ticket.enter();
    return future;
  }

  @Override
  public void send(@Nullable Endpoint endpoint, long deadline) {
    this.deadline = deadline;
    attempt(endpoint);
  }

  @Override
  public void refuse(Failure failure) {
    wasDeferred = true;
    fail(failure, null);
  }

  private void begin(Duration timeout) {
    timeoutNanos = TimeLimits.nanos(timeout);
    deadline = now() + timeoutNanos;
    future.onAbandoned(this::abandon);
    observe();
  }

  /** Starts the call at once. */
  ClientFuture<R> start(Duration timeout) {
    begin(timeout);
    if (spec.waits()) {
      transport
          .seams()
          .loop()
          .execute(() -> prepared(null)); // The loop owns the connection's check.
    } else {
      attempt();
    }
    return future;
  }

  /** Sets what happens if the response is too large. Called before the start. */
  UnaryCall<Q, P, R> ifTooLarge(Transport.Fallback<R> fallback) {
    ifTooLarge = fallback;
    return this;
  }

  /** Sets what runs before each attempt, until one may have been applied. */
  UnaryCall<Q, P, R> beforeSending(Runnable action) {
    beforeSending = action;
    return this;
  }

  /** Lets the future complete on the client loop. Called before the start. */
  UnaryCall<Q, P, R> onLoop() {
    isOnLoop = true;
    future = new ClientFuture<>(transport.seams().loop());
    return this;
  }

  private void observe() {
    String method = spec.method().getFullMethodName();
    CallObserver observer =
        isOnLoop
            ? transport.observers().ownCallStarted(method)
            : transport.observers().callStarted(method);
    if (observer == CallObserver.NONE) {
      return;
    }
    BiConsumer<R, @Nullable Throwable> ended =
        (result, failure) -> observer.ended(outcome(failure));
    CompletableFuture<R> _ =
        isOnLoop
            ? future.whenCompleteAsync(ended, transport.callbacks())
            : future.whenComplete(ended);
  }

  private CallOutcome outcome(@Nullable Throwable failure) {
    Attempt<Q, P> last = current;
    Optional<String> endpoint =
        last == null ? Optional.empty() : Optional.of(last.endpoint.toString());
    return new CallOutcome(endpoint, attempts, Optional.ofNullable(failure));
  }

  ClientFuture<R> startWithoutToken(Duration timeout) {
    withoutToken = true;
    return start(timeout);
  }

  /** This is no stage of the future, since that would keep a waiting thread from completing it. */
  private void leaveLine(CallLine.End end) {
    if (ticket != null) {
      ticket.leave(end);
    }
  }

  private void abandon() {
    leaveLine(CallLine.End.CANCELLED);
    abandoned = true;
    Attempt<Q, P> running = current;
    if (running != null) {
      running.cancel();
    }
  }

  private void attempt() {
    attempt(null);
  }

  private void attempt(@Nullable Endpoint chosen) {
    long left = deadline - now();
    if (left <= 0) {
      fail(
          Failure.of(
              false,
              StatusCode.DEADLINE_EXCEEDED,
              "the deadline passed before the request was sent"),
          null);
      return;
    }
    if (!Prerequisites.areMet(transport, pool, !withoutToken)) {
      Prerequisites.await(transport, pool, !withoutToken, left, this::prepared);
      return;
    }
    Endpoint endpoint = chosen != null ? chosen : pick(left);
    if (Redial.defers(endpoint, left, this::resumeAfterRedial)) {
      return;
    }
    if (beforeSending != null && unknown == null) {
      beforeSending.run();
    }
    String token = withoutToken ? null : transport.tokens().current();
    Attempt<Q, P> attempt =
        new Attempt<>(transport, endpoint, token, attemptNanos(left), this::closed);
    attempts++;
    current = attempt;
    if (spec.waits()) {
      attempt.connection.add(transport, attempt);
    }
    attempt.start(spec.method(), request);
    if (abandoned) {
      attempt.cancel();
    }
  }

  private Endpoint pick(long left) {
    // Not at the first refusal: another member may be frozen, which leaves a write indeterminate.
    return wasRefusedAsBusy && left <= timeoutNanos / 2 ? pool.pick(attempts) : pool.pick();
  }

  /** Runs on the client loop. */
  private void resumeAfterRedial() {
    wasDeferred = true;
    prepared(null);
  }

  /** Continues when the request can be sent, or fails. Runs on the client loop. */
  private void prepared(@Nullable Failure failure) {
    if (failure != null) {
      fail(failure, null);
    } else if (!abandoned) {
      attempt();
    }
  }

  /**
   * The time limit of an attempt. A read is limited to half of the remaining time, so that another
   * member can answer if this one does not. A write gets all of it, because it cannot be sent to
   * another member. A repeatable write is limited even with a single member, because only its
   * answer may be lost.
   */
  private long attemptNanos(long left) {
    boolean shared = spec.mayRepeat() && (pool.size() > 1 || spec.isWrite());
    return shared ? Math.min(left, Math.max(left / 2, ATTEMPT_MIN_NANOS)) : left;
  }

  private void closed(Attempt<Q, P> attempt, Status status, @Nullable P answer) {
    if (spec.waits()) {
      transport.seams().loop().execute(() -> attempt.connection.remove(attempt));
    }
    if (status.isOk() && answer != null) {
      attempt.connection.succeeded();
      // Calls to one endpoint are not checked: it may be that of another cluster on purpose.
      if (pool != transport.pool()
          || transport.history().accepts(attempt.history, attempt.floor, request, answer)) {
        succeed(answer, attempt.endpoint);
      } else {
        transport.seams().loop().execute(() -> checkHistory(attempt, answer));
      }
      return;
    }
    if (attempt.mark.isSent() && (abandoned || attempt.isLate())) {
      transport.tokens().unanswered(attempt.token, attempt.endpoint);
    }
    if (abandoned) {
      return; // The user has cancelled the call.
    }
    Failure reported = Statuses.failure(attempt.endpoint, attempt.mark.isSent(), status);
    Failure failure = request instanceof MessageLite sent ? reported.ofRequest(sent) : reported;
    if (!withoutToken && transport.tokens().isRejected(attempt.token, failure.error())) {
      transport.tokens().discard(attempt.token);
      transport.seams().loop().execute(() -> retryWithNewToken(failure, attempt.endpoint));
      return;
    }
    if (attempt.isLate() && !spec.isWrite()) { // A write may wait for a lock.
      pool.silent(attempt.connection, failure, attempt.timeoutNanos);
    }
    pool.failed(attempt.connection, failure, spec.waits() ? now() : attempt.startedAt);
    failures++;
    if (failure.kind() == FailureKind.UNKNOWN_OUTCOME
        || failure.kind() == FailureKind.UNKNOWN_OUTCOME_FINAL) {
      unknown = failure;
    } else if (isRefusedAsRepeated(failure)) {
      return;
    }
    continueAfter(failure, attempt.endpoint);
  }

  private void continueAfter(Failure failure, Endpoint endpoint) {
    if (transport.isClosed()) {
      fail(failure, endpoint);
    } else if (failure.isOverload()) {
      transport.seams().loop().execute(() -> retryWhenLessBusy(failure, endpoint));
    } else if (failure.isResponseTooLarge() && ifTooLarge != null) {
      fallBack(ifTooLarge, failure, endpoint);
    } else if (failure.error() == EtcdError.LEASE_NOT_FOUND && pool.size() > 1) {
      // This refusal ends sessions, so it must not come from another cluster.
      checkCluster(failure, endpoint, Verdict.FOREIGN, () -> retry(failure, endpoint));
    } else if (failure.mayRetry(!spec.mayRepeat())) {
      transport.seams().loop().execute(() -> retry(failure, endpoint));
    } else {
      fail(failure, endpoint);
    }
  }

  /**
   * Repeats a call that was one of too many. Each call has its own pauses, so none waits for
   * another. The last attempt starts well before the deadline, because one with too little time
   * would turn a write that certainly had no effect into one of unknown outcome. Runs on the client
   * loop.
   */
  private void retryWhenLessBusy(Failure refusal, Endpoint endpoint) {
    wasRefusedAsBusy = true;
    long spare = deadline - now() - Math.min(ATTEMPT_MIN_NANOS, timeoutNanos / 4);
    if (spare <= 0) {
      fail(refusal, endpoint);
    } else {
      long pause = Math.min(transport.backoff().pauseNanos(failures), spare);
      transport.pauses().begin(pause, () -> prepared(null));
    }
  }

  /**
   * Repeats the call until its deadline: each change of a role invalidates all JSON web tokens, so
   * new tokens may be rejected too. Runs on the client loop.
   */
  private void retryWithNewToken(Failure failure, Endpoint endpoint) {
    if (++logins <= LOGINS_AT_ONCE) {
      attempt();
      return;
    }
    long pause = transport.backoff().pauseNanos(logins - LOGINS_AT_ONCE);
    if (deadline - now() - pause < ATTEMPT_MIN_NANOS) {
      fail(failure, endpoint);
    } else {
      transport.pauses().begin(pause, () -> prepared(null));
    }
  }

  /** Holds back an answer that contradicts the known history. Runs on the client loop. */
  private void checkHistory(Attempt<Q, P> attempt, P answer) {
    String late = "the answer contradicts earlier ones, and was not verified in time";
    Loop.Timer limit =
        failAtDeadline(Failure.of(true, StatusCode.DEADLINE_EXCEEDED, late), attempt.endpoint);
    transport
        .history()
        .check(
            attempt.endpoint.toString(),
            answer,
            isOwn -> {
              limit.cancel();
              if (isOwn && !abandoned) {
                succeed(answer, attempt.endpoint);
              } else {
                String foreign = "the endpoint belongs to another cluster";
                closed(attempt, Status.UNAVAILABLE.withDescription(foreign), null);
              }
            });
  }

  /** The result of a write that another cluster has applied cannot be read from ours. */
  private void fallBack(Transport.Fallback<R> fallback, Failure refusal, Endpoint endpoint) {
    leaveLine(CallLine.End.ANSWERED); // The fallback makes calls of its own.
    Runnable start = () -> fallback.start(future, deadline, exception(refusal, endpoint));
    if (spec.isWrite() && pool.size() > 1) {
      transport.history().applied(request);
      checkCluster(refusal, endpoint, Verdict.CURRENT, start);
    } else {
      start.run();
    }
  }

  /**
   * Asks the endpoint for its cluster, which a refusal does not name. The call fails with the
   * refusal unless the verdict is {@code needed}. It waits for CURRENT until its deadline.
   */
  private void checkCluster(Failure refusal, Endpoint endpoint, Verdict needed, Runnable next) {
    Runnable check =
        () -> {
          Loop.Timer limit = failAtDeadline(refusal, endpoint);
          transport
              .history()
              .verify(
                  endpoint.toString(),
                  verdict -> {
                    limit.cancel();
                    if (abandoned) {
                      return;
                    }
                    if (verdict == needed) {
                      next.run();
                    } else if (verdict == Verdict.UNKNOWN && needed == Verdict.CURRENT) {
                      checkCluster(refusal, endpoint, needed, next);
                    } else {
                      fail(refusal, endpoint);
                    }
                  });
        };
    transport.seams().loop().execute(check);
  }

  private Loop.Timer failAtDeadline(Failure failure, Endpoint endpoint) {
    return transport
        .pauses()
        .begin(
            Math.max(0, deadline - now()),
            () -> {
              abandoned = true;
              fail(failure, endpoint);
            });
  }

  /** Completes a repeated write that is refused because an earlier attempt was applied. */
  private boolean isRefusedAsRepeated(Failure failure) {
    CallSpec.Repeat<R> repeat = spec.repeat();
    if (repeat == null || unknown == null || failure.error() != repeat.refusal()) {
      return false;
    }
    leaveLine(CallLine.End.ANSWERED);
    future.succeed(repeat.result().get());
    return true;
  }

  /**
   * Starts the next attempt: at once if another endpoint is healthy, otherwise after a pause. Runs
   * on the client loop.
   */
  private void retry(Failure failure, Endpoint endpoint) {
    long left = deadline - now();
    if (transport.isClosed() || left < LAST_ATTEMPT_NANOS) {
      fail(failure, endpoint);
      return;
    }
    if (failures < pool.size() && pool.hasHealthy()) {
      attempt();
      return;
    }
    long pause = Math.min(transport.backoff().pauseNanos(failures), left / 2);
    transport.pauses().begin(pause, () -> prepared(null));
  }

  private void succeed(P answer, Endpoint endpoint) {
    R result;
    try {
      result = spec.result().apply(answer);
    } catch (RuntimeException | Error e) {
      fail(Failure.of(true, StatusCode.INTERNAL, "invalid answer: " + e), endpoint);
      return;
    }
    leaveLine(CallLine.End.ANSWERED);
    future.succeed(result);
  }

  private void fail(Failure failure, @Nullable Endpoint endpoint) {
    boolean isAnswer = !failure.mayRetry(false) && !failure.isOverload();
    leaveLine(isAnswer ? CallLine.End.ANSWERED : CallLine.End.UNANSWERED);
    future.fail(exception(failure, endpoint));
  }

  private EtcdException exception(Failure failure, @Nullable Endpoint endpoint) {
    String where = spec.method().getBareMethodName() + (endpoint == null ? "" : " at " + endpoint);
    if (failures > 1) {
      where += " after " + failures + " attempts; endpoints: " + pool.describe();
    } else if (wasDeferred && failure.code() == StatusCode.DEADLINE_EXCEEDED) {
      where += "; endpoints: " + pool.describe(); // Only other calls have seen the cause.
    }
    if (spec.waits() && unknown != null && deadline - now() < ATTEMPT_MIN_NANOS) {
      where +=
          "; the wait for the holder counts towards the call timeout: use withTimeout to wait longer";
    }
    return combined(failure).toException(spec.isWrite(), revision, where);
  }

  /**
   * The failure to report. If an earlier attempt of a write may have been applied, its outcome is
   * unknown, even if the last attempt was refused.
   */
  private Failure combined(Failure last) {
    Failure earlier = unknown;
    boolean isAnswer = !spec.isWrite() && last.kind() == FailureKind.REFUSED;
    return earlier == null || last.equals(earlier) || isAnswer ? last : earlier.followedBy(last);
  }

  private long now() {
    return transport.seams().clock().nanos();
  }
}
