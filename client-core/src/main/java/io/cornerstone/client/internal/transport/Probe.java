package io.cornerstone.client.internal.transport;

import com.google.protobuf.ByteString;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.StatusResponse;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request that checks a member or a token. It uses a given connection, and is not retried. */
final class Probe<Q, P> extends ClientCall.Listener<P> {
  private static final RangeRequest LINEARIZABLE =
      RangeRequest.newBuilder()
          .setKey(ByteString.copyFrom(new byte[] {0}))
          .setCountOnly(true)
          .build();
  private static final RangeRequest LOCAL = LINEARIZABLE.toBuilder().setSerializable(true).build();

  /** Receives either the answer or the failure, on the client loop. */
  interface Outcome<P> {
    void accept(@Nullable P answer, @Nullable Failure failure);
  }

  private final Transport transport;
  private final Connection connection;
  private final MethodDescriptor<Q, P> method;
  private final Outcome<P> then;
  private final SentMark mark;
  private volatile Deadlines.@Nullable Deadline deadline;
  private volatile boolean isClosed;
  private @Nullable P answer;

  /** A stream, which its first response ends. */
  private volatile @Nullable ClientCall<Q, P> openStream;

  private Probe(
      Transport transport,
      Connection connection,
      MethodDescriptor<Q, P> method,
      SentMark mark,
      Outcome<P> then) {
    this.transport = transport;
    this.connection = connection;
    this.method = method;
    this.mark = mark;
    this.then = then;
  }

  /**
   * Checks whether an avoided member works again. Only a member of a cluster with a quorum answers
   * a linearizable read. A refusal is a success too. The deadline is the connect timeout.
   */
  static void send(Transport transport, Endpoint endpoint) {
    long now = transport.seams().clock().nanos();
    endpoint.wake(now);
    Connection connection = endpoint.connection();
    read(
        transport,
        connection,
        transport.config().connectTimeout().toNanos(),
        new SentMark(),
        (answer, failure) -> {
          if (failure == null) {
            connection.succeeded();
          } else {
            transport.pool().failed(connection, failure, now);
          }
        });
  }

  /** Sends a linearizable read. Its answer or its failure goes to the client loop. */
  static void read(
      Transport transport,
      Connection connection,
      long timeoutNanos,
      SentMark mark,
      Outcome<RangeResponse> then) {
    String token = transport.tokens().current();
    new Probe<>(
            transport,
            connection,
            KVGrpc.getRangeMethod(),
            mark,
            (answer, failure) -> {
              if (failure != null && transport.tokens().isRejected(token, failure.error())) {
                transport
                    .tokens()
                    .discard(token); // etcd would log a warning for each further probe.
              }
              then.accept(answer, failure);
            })
        .start(LINEARIZABLE, token, timeoutNanos);
  }

  /** Asks for the member's status. The answer or the failure goes to the client loop. */
  static void status(Transport transport, Connection connection, Outcome<StatusResponse> then) {
    long timeoutNanos = transport.config().callTimeout().toNanos();
    new Probe<>(transport, connection, MaintenanceGrpc.getStatusMethod(), new SentMark(), then)
        .start(StatusRequest.getDefaultInstance(), transport.tokens().current(), timeoutNanos);
  }

  /**
   * Checks whether a member accepts a token, with a read that needs no majority.
   *
   * @param then called on the client loop, with the failure of the read or null
   */
  static void checkToken(
      Transport transport,
      Connection connection,
      @Nullable String token,
      Duration timeout,
      Consumer<@Nullable Failure> then) {
    new Probe<>(
            transport,
            connection,
            KVGrpc.getRangeMethod(),
            new SentMark(),
            (answer, failure) -> then.accept(failure))
        .start(LOCAL, token, timeout.toNanos());
  }

  /** Sends a request, or opens a stream with it. The first response goes to the client loop. */
  static <Q, P> void withoutToken(
      Transport transport,
      Connection connection,
      MethodDescriptor<Q, P> method,
      Q request,
      long timeoutNanos,
      Outcome<P> then) {
    new Probe<>(transport, connection, method, new SentMark(), then)
        .start(request, null, timeoutNanos);
  }

  private void start(Q request, @Nullable String token, long timeoutNanos) {
    Metadata headers = Tokens.headers(token);
    Timeouts.put(headers, timeoutNanos);
    ClientCall<Q, P> call = call(request, headers);
    // Set late, because a cancelled call must not be started or written to.
    Deadlines.Deadline deadline =
        transport.deadlines().in(timeoutNanos, () -> call.cancel(lateReason(), null));
    this.deadline = deadline;
    if (isClosed) {
      deadline.cancel();
    }
  }

  private String lateReason() {
    return mark.isSent() ? "no answer to the probe in time" : ConnectFailures.TIMEOUT;
  }

  private ClientCall<Q, P> call(Q request, Metadata headers) {
    ClientCall<Q, P> call = connection.newCall(method, mark);
    openStream = method.getType().clientSendsOneMessage() ? null : call;
    call.start(this, headers);
    call.request(2);
    try {
      call.sendMessage(request);
      if (openStream == null) {
        call.halfClose();
      }
    } catch (RuntimeException e) {
      call.cancel("the probe could not be sent", e);
    }
    return call;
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
    isClosed = true;
    Deadlines.Deadline set = deadline;
    if (set != null) {
      set.cancel();
    }
    boolean isAnswered = status.isOk() || (openStream != null && answer != null);
    Failure failure =
        isAnswered ? null : Statuses.failure(connection.endpoint(), mark.isSent(), status);
    transport.seams().loop().execute(() -> then.accept(failure == null ? answer : null, failure));
  }
}
