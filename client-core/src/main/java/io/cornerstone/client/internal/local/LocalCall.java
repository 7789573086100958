package io.cornerstone.client.internal.local;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The client's end of a call to the member in this JVM. A call with one request and one response
 * costs one task of the loop in each direction. The loop of a call is the serial executor that
 * {@link LocalChannel} gives it.
 */
final class LocalCall<Q, P> extends ClientCall<Q, P> {
  private static final Status NOT_SERVING =
      Status.UNAVAILABLE.withDescription("the local member does not serve clients");

  private final LocalChannel channel;
  private final Executor loop;
  private final MethodDescriptor<Q, P> method;
  private final CallOptions options;
  private final boolean isUnary;
  private final AtomicInteger demand; // A unary call gets its response unasked, without headers.

  // Set by the caller before the first task.
  private @Nullable Listener<P> listener;
  private @Nullable Metadata headers;
  private @Nullable LocalPort port;
  private @Nullable Q onlyRequest;

  // Owned by the loop.
  private final Queue<ServedCall.Response> responses = new ArrayDeque<>(1);
  private @Nullable ServedCall<?, ?> served;
  private @Nullable Status outcome; // Follows the responses.
  private @Nullable Metadata trailers;
  private boolean isEnded;

  LocalCall(
      LocalChannel channel, Executor loop, MethodDescriptor<Q, P> method, CallOptions options) {
    this.channel = channel;
    this.loop = loop;
    this.method = method;
    this.options = options;
    this.isUnary = method.getType() == MethodDescriptor.MethodType.UNARY;
    this.demand = new AtomicInteger(isUnary ? 1 : 0);
  }

  @Override
  public void start(Listener<P> listener, Metadata headers) {
    this.listener = listener;
    this.headers = headers;
    port = channel.openPort();
    if (port != null) { // From now on, the request may have been sent.
      ClientStreamTracer.StreamInfo info = ClientStreamTracer.StreamInfo.newBuilder().build();
      for (ClientStreamTracer.Factory tracers : options.getStreamTracerFactories()) {
        tracers.newClientStreamTracer(info, headers).streamCreated(Attributes.EMPTY, headers);
      }
    }
    if (!isUnary) {
      loop.execute(this::begin);
    }
  }

  @Override
  public void request(int count) {
    if (!isUnary) {
      demand.addAndGet(count);
      loop.execute(this::deliver);
    }
  }

  @Override
  public void sendMessage(Q message) {
    if (isUnary) {
      onlyRequest = message;
    } else {
      loop.execute(() -> send(message));
    }
  }

  @Override
  public void halfClose() {
    loop.execute(() -> {
      if (isUnary) {
        begin();
        send(Objects.requireNonNull(onlyRequest));
        onlyRequest = null;
      }
      if (served != null) {
        served.halfClosed();
      }
    });
  }

  @Override
  public void cancel(@Nullable String message, @Nullable Throwable cause) {
    abortLater(Status.CANCELLED.withDescription(message).withCause(cause));
  }

  /** Like {@link #abort}, on any thread. */
  void abortLater(Status status) {
    loop.execute(() -> abort(status));
  }

  boolean isUnary() {
    return isUnary;
  }

  boolean isAt(LocalPort other) {
    return port == other;
  }

  private void begin() {
    LocalPort at = port;
    if (isEnded) {
      return;
    }
    Status refusal = at == null ? NOT_SERVING : channel.admit(this, at);
    if (refusal != null) {
      abort(refusal);
    } else if (at != null) {
      ServedCall<?, ?> call =
          new ServedCall<>(
              this,
              loop,
              at,
              at.method(method.getFullMethodName()),
              Objects.requireNonNull(headers));
      served = call;
      call.start();
    }
  }

  private void send(Q message) {
    if (served != null) {
      served.received(method.streamRequest(message));
    }
  }

  /** Receives the response headers of a stream. Runs on the loop, as do the methods below. */
  void accepted(Metadata responseHeaders) {
    if (!isEnded) {
      Objects.requireNonNull(listener).onHeaders(responseHeaders);
    }
  }

  void responded(ServedCall.Response response) {
    if (!isEnded) {
      responses.add(response);
      deliver();
    }
  }

  void closed(Status status, Metadata responseTrailers) {
    outcome = status.withCause(null); // A cause does not cross a socket either.
    trailers = responseTrailers;
    deliver();
  }

  private void deliver() {
    try {
      while (!responses.isEmpty() && demand.get() > 0) {
        demand.decrementAndGet();
        ServedCall.Response next = responses.remove();
        InputStream bytes = Objects.requireNonNull(served).take(next);
        Objects.requireNonNull(listener).onMessage(method.parseResponse(bytes));
      }
    } catch (RuntimeException | Error e) {
      abort(Status.CANCELLED.withDescription("Failed to read message.").withCause(e));
    }
    if (outcome != null && responses.isEmpty()) {
      end(outcome, Objects.requireNonNull(trailers), true);
    }
  }

  /** Ends the call at both ends, and drops the responses that the client has not taken. */
  void abort(Status status) {
    responses.clear();
    end(status, new Metadata(), false);
  }

  private void end(Status status, Metadata with, boolean isComplete) {
    if (isEnded) {
      return;
    }
    isEnded = true;
    channel.ended(this);
    try {
      if (served != null) {
        served.end(isComplete);
      }
    } finally {
      if (listener != null) {
        listener.onClose(status, with);
      }
    }
  }
}
