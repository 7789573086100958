package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.ClientClock;
import io.cornerstone.client.internal.retry.FailureKind;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One channel of an endpoint. Behind a balancer, each connection may lead to another member. So
 * only the current connection tells the health of its endpoint.
 *
 * <p>A retired connection gets no new calls, but its calls continue. Its channel stays open for
 * probes while it has a {@link ConnectionCheck}. Thread-safe, unless stated otherwise.
 */
final class Connection {
  /** A message of this size carries data. Confirmations and progress responses are far smaller. */
  private static final long DATA_BYTES = 1024;

  /**
   * An answer after this time shows a slow link. A quicker one may come from a hung member's
   * memory.
   */
  private static final long SLOW_ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Buffers hide the progress of an upload, so the client assumes a link with 10 kB/s. */
  private static final long UPLOAD_NANOS_PER_BYTE = 100_000;

  private static final long UPLOAD_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

  private final Endpoint endpoint;
  private final ManagedChannel channel;
  private final ClientClock clock;
  private final CallOptions callOptions = traced(false);
  private final CallOptions streamOptions = traced(true);
  private final AtomicLong uploadsEndAt;
  private volatile @Nullable SocketAddress remote;
  private volatile long lastDataAt;

  // The fields below are accessed on the client loop only.
  private @Nullable ConnectionCheck check;
  private boolean isRetired;

  Connection(Endpoint endpoint, ManagedChannel channel, ClientClock clock) {
    this.endpoint = endpoint;
    this.channel = channel;
    this.clock = clock;
    this.lastDataAt = clock.nanos();
    this.uploadsEndAt = new AtomicLong(lastDataAt);
  }

  Endpoint endpoint() {
    return endpoint;
  }

  ManagedChannel channel() {
    return channel;
  }

  /** The address that the last call went to; null if it is unknown. */
  @Nullable SocketAddress remote() {
    return remote;
  }

  boolean isCurrent() {
    return endpoint.connection() == this;
  }

  /**
   * Creates a call outside the gRPC context of the current thread. If the application is a gRPC
   * server, the end of an incoming call would otherwise cancel this call, which may be releasing a
   * lock.
   */
  <Q, P> ClientCall<Q, P> newCall(MethodDescriptor<Q, P> method, SentMark mark) {
    endpoint.called();
    CallOptions options = method.getType().serverSendsOneMessage() ? callOptions : streamOptions;
    Context before = Context.ROOT.attach();
    try {
      return channel.newCall(method, options.withStreamTracerFactory(mark));
    } finally {
      Context.ROOT.detach(before);
    }
  }

  /** The member has answered a request. */
  void succeeded() {
    if (isCurrent()) {
      endpoint.succeeded();
    }
  }

  /** Events have arrived, or a part of a message that holds up probes. */
  void dataArrived() {
    lastDataAt = clock.nanos();
  }

  long lastDataAt() {
    return lastDataAt;
  }

  /** Whether large unanswered requests may still fill the link, even if their calls have ended. */
  boolean mayBeUploading() {
    return uploadsEndAt.get() - clock.nanos() > 0;
  }

  private void addUploadTime(long nanos) {
    long now = clock.nanos();
    uploadsEndAt.updateAndGet(
        end -> now + Math.min(Math.max(0, end - now) + nanos, UPLOAD_NANOS_MAX));
  }

  /** Checks the member until the waiter is removed. Runs on the client loop. */
  void add(Transport transport, ConnectionCheck.Waiter waiter) {
    if (check == null) {
      check = new ConnectionCheck(transport, this);
    }
    check.add(waiter);
  }

  /** Does nothing for an unknown waiter. Runs on the client loop. */
  void remove(ConnectionCheck.Waiter waiter) {
    if (check != null && check.removeAndStopIfLast(waiter)) {
      check = null;
      shutdownIfUnused();
    }
  }

  /** Closes the channel after its last call. Runs on the client loop. */
  void retire() {
    isRetired = true;
    shutdownIfUnused();
  }

  private void shutdownIfUnused() {
    if (isRetired && check == null) {
      channel.shutdown();
    }
  }

  private CallOptions traced(boolean isStream) {
    return CallOptions.DEFAULT.withStreamTracerFactory(
        new ClientStreamTracer.Factory() {
          @Override
          public ClientStreamTracer newClientStreamTracer(
              ClientStreamTracer.StreamInfo info, Metadata headers) {
            return new Tracer(isStream);
          }
        });
  }

  /** Sees a message while it arrives. On a slow link, the answer to a probe waits behind it. */
  private final class Tracer extends ClientStreamTracer {
    private final boolean isStream;
    private final long startedAt = clock.nanos();
    private volatile long uploadNanos;
    private long messageBytes;

    Tracer(boolean isStream) {
      this.isStream = isStream;
    }

    @Override
    public void streamCreated(Attributes transportAttributes, Metadata headers) {
      remote = transportAttributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
      endpoint.worked(); // gRPC creates a stream only on a connection that is ready.
    }

    @Override
    public void outboundMessageSent(int number, long wireBytes, long plainBytes) {
      if (!isStream && wireBytes > DATA_BYTES) {
        uploadNanos = wireBytes * UPLOAD_NANOS_PER_BYTE;
        addUploadTime(uploadNanos);
      }
    }

    @Override
    public void inboundMessage(int number) {
      endUpload();
      messageBytes = 0;
    }

    /** A refusal is an answer too. After a timeout, the request may still fill the link. */
    @Override
    public void streamClosed(Status status) {
      if (uploadNanos > 0
          && Statuses.failure(endpoint, true, status).kind() == FailureKind.REFUSED) {
        endUpload();
      }
    }

    private void endUpload() {
      long nanos = uploadNanos;
      if (nanos > 0) {
        uploadNanos = 0;
        addUploadTime(-nanos);
      }
    }

    @Override
    public void inboundWireSize(long bytes) {
      messageBytes += bytes;
      if (isStream ? messageBytes > DATA_BYTES : clock.nanos() - startedAt > SLOW_ANSWER_NANOS) {
        dataArrived();
      }
    }
  }
}
