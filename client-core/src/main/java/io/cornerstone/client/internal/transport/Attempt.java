package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.retry.Failure;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One attempt of a {@link UnaryCall} at one endpoint. */
final class Attempt<Q, P> extends ClientCall.Listener<P> implements ConnectionCheck.Waiter {
  final Endpoint endpoint;
  final Connection connection;
  final long startedAt;
  final SentMark mark = new SentMark();
  final @Nullable String token;
  final History history;
  final long floor; // The known revision from before the request is sent.
  final long timeoutNanos;

  private final Transport transport;
  private final OnClosed<Q, P> onClosed;
  private final long due;
  private final Deadlines.Deadline deadline;
  private volatile @Nullable ClientCall<Q, P> call;
  private @Nullable ClientCall<Q, P> created; // Set before the start, for the listener.
  private @Nullable P answer;

  /** A stream that the answer ends. etcd's gRPC proxy does not answer one that is half-closed. */
  private volatile @Nullable ClientCall<Q, P> openStream;

  private Loop.Timer connectTimer = Loop.Timer.NONE;

  /** Receives the end of an attempt, on the thread of the transport. */
  interface OnClosed<Q, P> {
    void accept(Attempt<Q, P> attempt, Status status, @Nullable P answer);
  }

  Attempt(
      Transport transport,
      Endpoint endpoint,
      @Nullable String token,
      long timeoutNanos,
      OnClosed<Q, P> onClosed) {
    this.transport = transport;
    this.endpoint = endpoint;
    this.connection = endpoint.connection();
    this.startedAt = transport.seams().clock().nanos();
    this.token = token;
    this.timeoutNanos = timeoutNanos;
    this.onClosed = onClosed;
    this.history = transport.history().current();
    this.floor = history.revision();
    this.due = startedAt + timeoutNanos;
    this.deadline = transport.deadlines().in(timeoutNanos, () -> cancelCall("late"));
  }

  void start(MethodDescriptor<Q, P> method, Q request) {
    Metadata headers = Tokens.headers(token);
    Timeouts.put(headers, timeoutNanos);
    boolean connected = endpoint.isConnected();
    ClientCall<Q, P> call = connection.newCall(method, mark);
    openStream = method.getType().clientSendsOneMessage() ? null : call;
    created = call;
    call.start(this, headers);
    try {
      call.sendMessage(request);
      if (openStream == null) {
        call.halfClose();
      }
    } catch (RuntimeException e) {
      call.cancel("the request could not be sent", e);
    }
    this.call = call; // Set late, because a cancelled call must not be started or written to.
    if (isLate()) {
      cancelCall("late"); // The deadline may have passed before the field was set.
    }
    if (!connected) {
      long connectNanos = transport.config().connectTimeout().toNanos();
      connectTimer = transport.seams().loop().schedule(connectNanos, this::giveUpConnecting);
    }
  }

  /**
   * Ends the attempt if there is no connection yet, so that an endpoint that accepts connections
   * but does not answer fails as quickly as one that refuses them.
   */
  private void giveUpConnecting() {
    if (!mark.isSent()) {
      cancelCall(ConnectFailures.TIMEOUT);
    }
  }

  void cancel() {
    cancelCall("cancelled by the caller");
  }

  /**
   * The outcome is then unknown, so the call is not sent again. The old member could later delete
   * the key of the repeated call, which has the same name. Since the end is final, the call stays
   * while an upload may hold up the probes.
   */
  @Override
  public void onMemberFailed(Failure failure) {
    if (!connection.mayBeUploading()) {
      cancelCall(failure.text());
    }
  }

  boolean isLate() {
    return transport.seams().clock().nanos() - due >= 0;
  }

  private void cancelCall(String why) {
    ClientCall<Q, P> running = call;
    if (running != null) {
      running.cancel(why, null);
    }
  }

  /** Asking for the answer any earlier would wake the thread of the network once more. */
  @Override
  public void onHeaders(Metadata headers) {
    Objects.requireNonNull(created).request(2);
  }

  @Override
  public void onMessage(P message) {
    answer = message;
    ClientCall<Q, P> stream = openStream;
    if (stream != null) {
      stream.cancel("answered", null);
    }
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    connectTimer.cancel();
    deadline.cancel();
    onClosed.accept(
        this, openStream != null && answer != null ? Status.OK : reason(status), answer);
  }

  /**
   * The status to report. CANCELLED is reserved for cancellation by the user and for a closed
   * client.
   */
  private Status reason(Status status) {
    if (status.getCode() != Status.Code.CANCELLED) {
      return status;
    }
    if (isLate()) {
      return lateStatus(); // Cancelled by this attempt, or by the server, which knows the
      // deadline too.
    }
    return mark.isSent()
        ? status
        : Status.UNAVAILABLE.withDescription(status.getDescription()).withCause(status.getCause());
  }

  private Status lateStatus() {
    long millis = TimeUnit.NANOSECONDS.toMillis(timeoutNanos);
    return Status.DEADLINE_EXCEEDED.withDescription(
        mark.isSent() ? "no answer within " + millis + " ms" : "not connected before the deadline");
  }
}
