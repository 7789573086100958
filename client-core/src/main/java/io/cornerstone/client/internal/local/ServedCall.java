package io.cornerstone.client.internal.local;

import io.cornerstone.internal.text.Log;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The member's end of a local call. Its handler runs on the loop, and answers from any thread.
 * Messages pass through the marshallers of both ends, which skip the encoding if they agree.
 */
final class ServedCall<Q, P> extends ServerCall<Q, P> {
  private static final Log LOG = Log.of(ServedCall.class);

  /** A stream is not ready while the client has not taken this much. */
  private static final int WINDOW_BYTES = 1 << 20;

  /** The heap that a waiting response needs beside its content. */
  private static final int RESPONSE_OVERHEAD_BYTES = 128;

  /** A message for the client, and its share of the window. */
  record Response(InputStream message, int bytes) {}

  private final LocalCall<?, ?> client;
  private final Executor loop;
  private final LocalPort port;
  private final ServerMethodDefinition<Q, P> method;
  private final boolean isUnary;
  private final Metadata headers;
  private final ServerStreamTracer tracer;
  private final Context.CancellableContext context;
  private final AtomicInteger demand = new AtomicInteger();
  private final AtomicLong untakenBytes = new AtomicLong();
  private volatile @Nullable P onlyResponse;
  private volatile boolean isCancelled;

  // Owned by the loop.
  private final Queue<InputStream> requests = new ArrayDeque<>(1);
  private @Nullable Listener<Q> listener; // Null before the start and after the end.
  private boolean isHalfCloseDue;
  private volatile boolean isWaitingForDemand;

  ServedCall(
      LocalCall<?, ?> client,
      Executor loop,
      LocalPort port,
      ServerMethodDefinition<Q, P> method,
      Metadata headers) {
    this.client = client;
    this.loop = loop;
    this.port = port;
    this.method = method;
    this.isUnary = client.isUnary();
    this.headers = headers;
    this.tracer =
        port.tracers()
            .newServerStreamTracer(method.getMethodDescriptor().getFullMethodName(), headers);
    this.context = tracer.filterContext(Context.ROOT).withCancellation();
  }

  void start() {
    inContext(() -> {
      Listener<Q> started = method.getServerCallHandler().startCall(this, headers);
      listener = started;
      if (!isUnary) {
        started.onReady();
      }
    });
  }

  void received(InputStream request) {
    if (listener == null) {
      return;
    }
    int size = size(request);
    if (size > port.messageBytesMax()) {
      String text = "gRPC message exceeds maximum size " + port.messageBytesMax() + ": " + size;
      client.abort(Status.RESOURCE_EXHAUSTED.withDescription(text));
    } else {
      tracer.inboundMessageRead(0, size, size); // The member asks for it when it has room.
      requests.add(request);
      inContext(this::handOver);
    }
  }

  void halfClosed() {
    isHalfCloseDue = true;
    inContext(this::handOver);
  }

  private void handOver() {
    while (listener != null && !requests.isEmpty()) {
      if (demand.get() == 0) {
        isWaitingForDemand = true; // Before the second look, so that no request is missed.
        if (demand.get() == 0) {
          return;
        }
        isWaitingForDemand = false;
      }
      demand.decrementAndGet();
      InputStream request = requests.remove();
      tracer.inboundWireSize(size(request)); // Until now, it was memory of the caller.
      listener.onMessage(getMethodDescriptor().parseRequest(request));
    }
    if (listener != null && isHalfCloseDue) {
      isHalfCloseDue = false;
      listener.onHalfClose();
    }
  }

  /** Returns the message of a response that leaves the window. */
  InputStream take(Response response) {
    if (response.bytes() > 0) {
      long left = untakenBytes.addAndGet(-response.bytes());
      if (left < WINDOW_BYTES && left + response.bytes() >= WINDOW_BYTES) {
        loop.execute(() -> inContext(this::reportReady));
      }
    }
    return response.message();
  }

  private void reportReady() {
    if (listener != null) {
      listener.onReady();
    }
  }

  void end(boolean isComplete) {
    Listener<Q> last = listener;
    listener = null;
    requests.clear();
    if (!isComplete) {
      isCancelled = true;
      context.cancel(Status.CANCELLED.withDescription("client cancelled").asException());
    }
    if (last != null) {
      inContext(isComplete ? last::onComplete : last::onCancel);
    }
    context.cancel(null);
  }

  private void inContext(Runnable handler) {
    Context before = context.attach();
    try {
      handler.run();
    } catch (RuntimeException | Error e) {
      LOG.error("the handler of {} failed", getMethodDescriptor().getFullMethodName(), e);
      Status failed = Status.UNKNOWN.withDescription("Application error processing RPC");
      loop.execute(() -> client.abort(failed));
    } finally {
      context.detach(before);
    }
  }

  @Override
  public void request(int count) {
    demand.addAndGet(count);
    if (isWaitingForDemand) {
      isWaitingForDemand = false;
      loop.execute(() -> inContext(this::handOver));
    }
  }

  @Override
  public void sendHeaders(Metadata responseHeaders) {
    if (!isUnary) {
      toClient(() -> client.accepted(responseHeaders));
    }
  }

  @Override
  public void sendMessage(P message) {
    if (isUnary) {
      onlyResponse = message;
      return;
    }
    InputStream encoded = getMethodDescriptor().streamResponse(message);
    Response response = new Response(encoded, size(encoded) + RESPONSE_OVERHEAD_BYTES);
    untakenBytes.addAndGet(response.bytes());
    toClient(() -> client.responded(response));
  }

  @Override
  public void close(Status status, Metadata trailers) {
    toClient(() -> {
      P response = onlyResponse;
      if (response != null) {
        onlyResponse = null;
        client.responded(new Response(getMethodDescriptor().streamResponse(response), 0));
      }
      client.closed(status, Objects.requireNonNull(trailers));
    });
  }

  /** A member that was killed answers nobody. */
  private void toClient(Runnable task) {
    if (!isCancelled && !port.isClosed()) {
      loop.execute(task);
    }
  }

  @Override
  public boolean isReady() {
    return !isCancelled && untakenBytes.get() < WINDOW_BYTES;
  }

  @Override
  public boolean isCancelled() {
    return isCancelled;
  }

  @Override
  public MethodDescriptor<Q, P> getMethodDescriptor() {
    return method.getMethodDescriptor();
  }

  private static int size(InputStream message) {
    try {
      return message.available();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
