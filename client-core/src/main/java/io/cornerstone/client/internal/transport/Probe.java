package io.cornerstone.client.internal.transport;

import com.google.protobuf.ByteString;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.KVGrpc;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RangeResponse;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks an endpoint or a token with a read whose result is ignored. */
final class Probe extends ClientCall.Listener<RangeResponse> {
  private static final RangeRequest LINEARIZABLE =
      RangeRequest.newBuilder()
          .setKey(ByteString.copyFrom(new byte[] {0}))
          .setCountOnly(true)
          .build();
  private static final RangeRequest LOCAL = LINEARIZABLE.toBuilder().setSerializable(true).build();

  private final Endpoint endpoint;
  private final Consumer<@Nullable Failure> then;
  private final SentMark mark = new SentMark();
  private volatile Deadlines.@Nullable Deadline deadline;
  private volatile boolean isClosed;

  private Probe(Endpoint endpoint, Consumer<@Nullable Failure> then) {
    this.endpoint = endpoint;
    this.then = then;
  }

  /**
   * Checks whether an avoided member works again. Only a member of a cluster with a quorum answers
   * a linearizable read. A refusal is a success too. The deadline is the connect timeout.
   */
  static void send(Transport transport, Endpoint endpoint) {
    endpoint.wake(transport.env().clock().nanos());
    Probe probe =
        new Probe(
            endpoint,
            failure -> {
              if (failure == null) {
                endpoint.succeeded();
              } else {
                transport.pool().failed(endpoint, failure);
              }
            });
    probe.start(
        transport, LINEARIZABLE, transport.tokens().current(), transport.config().connectTimeout());
  }

  /**
   * Checks whether a member accepts a token.
   *
   * @param then called on the client loop, with the failure of the read or null
   */
  static void checkToken(
      Transport transport,
      Endpoint endpoint,
      @Nullable String token,
      Duration timeout,
      Consumer<@Nullable Failure> then) {
    new Probe(endpoint, failure -> transport.env().loop().execute(() -> then.accept(failure)))
        .start(transport, LOCAL, token, timeout);
  }

  private void start(
      Transport transport, RangeRequest request, @Nullable String token, Duration timeout) {
    long timeoutNanos = timeout.toNanos();
    Metadata headers = Tokens.headers(token);
    Timeouts.put(headers, timeoutNanos);
    ClientCall<RangeRequest, RangeResponse> call = call(request, headers);
    // Set late, because a cancelled call must not be started or written to.
    Deadlines.Deadline deadline =
        transport
            .deadlines()
            .in(timeoutNanos, () -> call.cancel("no answer to the probe in time", null));
    this.deadline = deadline;
    if (isClosed) {
      deadline.cancel();
    }
  }

  private ClientCall<RangeRequest, RangeResponse> call(RangeRequest request, Metadata headers) {
    ClientCall<RangeRequest, RangeResponse> call = endpoint.newCall(KVGrpc.getRangeMethod(), mark);
    call.start(this, headers);
    call.request(2);
    try {
      call.sendMessage(request);
      call.halfClose();
    } catch (RuntimeException e) {
      call.cancel("the probe could not be sent", e);
    }
    return call;
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    isClosed = true;
    Deadlines.Deadline set = deadline;
    if (set != null) {
      set.cancel();
    }
    then.accept(status.isOk() ? null : Statuses.failure(endpoint.address(), mark.isSent(), status));
  }
}
