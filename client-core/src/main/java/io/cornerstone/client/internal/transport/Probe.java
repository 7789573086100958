package io.cornerstone.client.internal.transport;

import com.google.protobuf.ByteString;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.protocol.KVGrpc;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.RangeResponse;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether an avoided member works again. It sends a linearizable read, which only a member
 * of a cluster with a quorum answers. The result is ignored, and a refusal is a success too.
 */
final class Probe extends ClientCall.Listener<RangeResponse> {
  private static final RangeRequest QUESTION =
      RangeRequest.newBuilder()
          .setKey(ByteString.copyFrom(new byte[] {0}))
          .setCountOnly(true)
          .build();

  private final EndpointPool pool;
  private final Endpoint endpoint;
  private final SentMark mark = new SentMark();
  private volatile Deadlines.@Nullable Deadline deadline;
  private volatile boolean isClosed;

  private Probe(EndpointPool pool, Endpoint endpoint) {
    this.pool = pool;
    this.endpoint = endpoint;
  }

  /** Sends a probe. Its deadline is the connect timeout. */
  static void send(Transport transport, Endpoint endpoint) {
    endpoint.wake(transport.env().clock().nanos());
    long timeoutNanos = transport.config().connectTimeout().toNanos();
    Metadata headers = Tokens.headers(transport.tokens().current());
    Timeouts.put(headers, timeoutNanos);
    Probe probe = new Probe(transport.pool(), endpoint);
    ClientCall<RangeRequest, RangeResponse> call = probe.send(headers);
    // Set late, because a cancelled call must not be started or written to.
    Deadlines.Deadline deadline =
        transport
            .deadlines()
            .in(timeoutNanos, () -> call.cancel("no answer to the probe in time", null));
    probe.deadline = deadline;
    if (probe.isClosed) {
      deadline.cancel();
    }
  }

  private ClientCall<RangeRequest, RangeResponse> send(Metadata headers) {
    ClientCall<RangeRequest, RangeResponse> call = endpoint.newCall(KVGrpc.getRangeMethod(), mark);
    call.start(this, headers);
    call.request(2);
    try {
      call.sendMessage(QUESTION);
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
    if (status.isOk()) {
      endpoint.succeeded();
    } else {
      Failure failure = Statuses.failure(mark.isSent(), status);
      pool.failed(endpoint, failure);
    }
  }
}
