package io.cornerstone.testkit.simulation.internal;

import static java.util.Objects.requireNonNull;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The client's end of a call. Its listener is never called within a method of the call. */
final class SimClientCall<Q, P> extends ClientCall<Q, P> {
  /** How many messages the client confirms together, so that the member sends more. */
  static final int CONFIRMED_TOGETHER = 16;

  private final SimChannel channel;
  private final MethodDescriptor<Q, P> method;
  private final CallOptions options;
  private final List<Consumer<SimServerCall<?, ?>>> unsent = new ArrayList<>();
  private final Deque<InputStream> received = new ArrayDeque<>();
  private @Nullable Listener<P> listener;
  private Metadata headers = new Metadata();
  private @Nullable Connection connection;
  private @Nullable SimServerCall<?, ?> served; // Known to the member only.
  private @Nullable Status end;
  private int requested;
  private int unconfirmed;
  private boolean hasHeaders;
  private boolean isCancelled;
  private boolean isDelivering;
  private boolean isOver;

  SimClientCall(SimChannel channel, MethodDescriptor<Q, P> method, CallOptions options) {
    this.channel = channel;
    this.method = method;
    this.options = options;
  }

  @Override
  public void start(Listener<P> listener, Metadata headers) {
    this.listener = listener;
    this.headers = headers;
    channel.begin(this);
  }

  /** Sends the call on a connection. From now on, the member may have received the request. */
  void sendOn(Connection live) {
    connection = live;
    live.add(this);
    final Metadata sent = new Metadata();
    sent.merge(headers);
    for (ClientStreamTracer.Factory factory : options.getStreamTracerFactories()) {
      factory
          .newClientStreamTracer(
              ClientStreamTracer.StreamInfo.newBuilder().setCallOptions(options).build(), sent)
          .streamCreated(Attributes.EMPTY, sent);
    }
    trace("is sent");
    live.toServer(() -> open(live, sent));
    unsent.forEach(frame -> send(live, frame));
    unsent.clear();
  }

  /** Runs at the member. */
  private void open(Connection live, Metadata sent) {
    final ServerMethodDefinition<?, ?> definition =
        requireNonNull(live.server(), "server").method(method.getFullMethodName());
    if (definition == null) {
      live.toClient(() -> closed(Status.UNIMPLEMENTED.withDescription("unknown method")));
    } else {
      served = SimServerCall.open(live, this, definition, sent);
    }
  }

  private void send(Consumer<SimServerCall<?, ?>> frame) {
    if (connection == null) {
      unsent.add(frame);
    } else {
      send(connection, frame);
    }
  }

  private void send(Connection live, Consumer<SimServerCall<?, ?>> frame) {
    live.toServer(() -> {
      if (served != null) {
        frame.accept(served);
      }
    });
  }

  @Override
  public void sendMessage(Q message) {
    if (isCancelled) {
      throw new IllegalStateException("call was cancelled");
    }
    if (end == null) {
      final InputStream bytes = method.streamRequest(message);
      send(call -> call.received(bytes));
    }
  }

  @Override
  public void halfClose() {
    if (end == null) {
      send(SimServerCall::halfClosed);
    }
  }

  @Override
  public void request(int messages) {
    requested += messages;
    deliverSoon();
  }

  @Override
  public void cancel(@Nullable String message, @Nullable Throwable cause) {
    if (end != null || isCancelled) {
      return;
    }
    isCancelled = true;
    received.clear();
    unsent.clear();
    if (connection == null) {
      channel.cancelled(this);
    } else {
      send(SimServerCall::cancel);
    }
    fail(Status.CANCELLED.withDescription(message).withCause(cause));
  }

  /** Ends the call soon. */
  void fail(Status status) {
    if (end == null) {
      end = status;
      deliverSoon();
    }
  }

  private void deliverSoon() {
    channel.threads().execute(this::deliver);
  }

  void received(InputStream message) {
    if (end == null) {
      received.add(message);
      if (!hasHeaders) { // The client asks for the answer to a single call only now.
        hasHeaders = true;
        requireNonNull(listener, "not started").onHeaders(new Metadata());
      }
      deliver();
    }
  }

  void closed(Status status) {
    if (end == null) {
      end = status;
      deliver();
    }
  }

  /** Passes on the requested messages, and the end after all of them. */
  private void deliver() {
    if (isDelivering) {
      return; // The listener has caused this call; the loop below continues.
    }
    isDelivering = true;
    try {
      while (!isOver && !received.isEmpty() && requested > 0) {
        requested--;
        confirm();
        requireNonNull(listener, "not started").onMessage(method.parseResponse(received.remove()));
      }
      if (!isOver && end != null && received.isEmpty()) {
        isOver = true;
        if (connection != null) {
          connection.remove(this);
        }
        trace("ends with " + describe(end));
        requireNonNull(listener, "not started").onClose(end, new Metadata());
      }
    } finally {
      isDelivering = false;
    }
  }

  private void confirm() {
    unconfirmed++;
    if (unconfirmed == CONFIRMED_TOGETHER) {
      unconfirmed = 0;
      send(SimServerCall::confirmed);
    }
  }

  private static String describe(Status status) {
    final String text = status.getDescription();
    return status.getCode() + (text == null ? "" : ": " + text);
  }

  private void trace(String what) {
    channel.network().traceCall("%s: %s %s", channel.ends(), method.getFullMethodName(), what);
  }
}
