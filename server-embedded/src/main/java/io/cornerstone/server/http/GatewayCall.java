package io.cornerstone.server.http;

import com.google.gson.JsonObject;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.cornerstone.server.rpc.budget.ClientSocket;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Adapts an HTTP request with a JSON body to the handler of a gRPC method. The handler may respond
 * on any thread; all access to the connection is serialized on its event loop.
 *
 * @param <Q> request message
 * @param <R> response message
 */
final class GatewayCall<Q, R> extends ServerCall<Q, R> implements RequestBody {
  private static final long QUEUED_CHARS_MAX = 256 << 10;
  private static final int JSON_EXPANSION = 2;
  private static final Set<String> ENDLESS_METHODS =
      Set.of("etcdserverpb.Watch/Watch", "v3electionpb.Election/Observe");
  private final MethodDescriptor<Q, R> method;
  private final Exchange exchange;
  private final Context.CancellableContext context;
  private final JsonSplitter splitter = new JsonSplitter();
  private final AtomicLong queuedChars = new AtomicLong();
  private ServerCall.@Nullable Listener<Q> listener;
  // Parsed requests that the handler has not requested yet.
  private final Queue<Q> requests = new ArrayDeque<>();
  private int wanted; // Requests that the handler has requested but not received yet.
  private boolean isBodyComplete;
  private Runnable onRoom = () -> {};
  // Whether a request was received; relevant for methods with a single request.
  private boolean hasRequest;
  private boolean hasEnded;
  private @Nullable ByteBuf unaryResponse;
  private volatile boolean isCancelled;
  private volatile long queuedCharsMax = QUEUED_CHARS_MAX;

  private GatewayCall(
      MethodDescriptor<Q, R> method, Exchange exchange, Context.CancellableContext context) {
    this.method = method;
    this.exchange = exchange;
    this.context = context;
    this.wanted = method.getType().clientSendsOneMessage() ? 1 : 0;
  }

  /** Starts a call. The returned body parser receives its requests. */
  static <Q, R> RequestBody begin(ServerMethodDefinition<Q, R> definition, Exchange exchange) {
    Metadata metadata = GatewayHeaders.metadata(exchange.headers());
    Long timeoutNanos = GatewayHeaders.timeoutNanos(exchange.headers());
    Context.CancellableContext context =
        timeoutNanos == null
            ? Context.ROOT.withCancellation()
            : Context.ROOT.withDeadlineAfter(timeoutNanos, TimeUnit.NANOSECONDS, exchange.timer());
    GatewayCall<Q, R> call = new GatewayCall<>(definition.getMethodDescriptor(), exchange, context);
    context.addListener(ended -> call.contextEnded(), exchange.loop());
    exchange.onClosed(() -> context.cancel(null));
    exchange.onWritable(call::ready);
    context.run(() -> call.listener = definition.getServerCallHandler().startCall(call, metadata));
    call.ready();
    return call;
  }

  @Override
  public boolean isStream() {
    return !method.getType().clientSendsOneMessage();
  }

  @Override
  public int keptBytes() {
    return splitter.size();
  }

  /**
   * Applies backpressure: while the handler is busy, further requests stay in the client's socket.
   */
  @Override
  public boolean isFull() {
    return !requests.isEmpty();
  }

  @Override
  public void onRoom(Runnable action) {
    onRoom = action;
  }

  @Override
  public void data(byte[] bytes) {
    for (byte[] value : splitter.add(bytes)) {
      request(value);
    }
  }

  @Override
  public void end() {
    if (splitter.rest().length > 0) {
      fail(Status.INVALID_ARGUMENT.withDescription("unexpected EOF"));
    } else if (!hasRequest && method.getType().clientSendsOneMessage()) {
      request(new byte[] {'{', '}'});
    }
    isBodyComplete = true;
    give();
  }

  /** Cancels an endless stream, since a disconnect is not detected while reading is stopped. */
  @Override
  public void readingStopped() {
    if (ENDLESS_METHODS.contains(method.getFullMethodName())) {
      context.cancel(null);
    }
  }

  /** Delivers pending requests that the handler has requested, then signals the end of the body. */
  private void give() {
    while (wanted > 0 && !requests.isEmpty()) {
      wanted--;
      Q request = requests.remove();
      listen(to -> to.onMessage(request));
    }
    if (requests.isEmpty() && isBodyComplete) {
      isBodyComplete = false; // Signal only once.
      listen(ServerCall.Listener::onHalfClose);
    }
  }

  private void request(byte[] json) {
    if (hasEnded || (hasRequest && method.getType().clientSendsOneMessage())) {
      return;
    }
    hasRequest = true;
    try {
      requests.add(parse(json));
      give();
    } catch (InvalidProtocolBufferException e) {
      fail(Status.INVALID_ARGUMENT.withDescription("invalid JSON: " + e.getMessage()));
    }
  }

  private Q parse(byte[] json) throws InvalidProtocolBufferException {
    MethodDescriptor.PrototypeMarshaller<Q> marshaller =
        (MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller();
    Message prototype = (Message) Objects.requireNonNull(marshaller.getMessagePrototype());
    Message.Builder builder = prototype.newBuilderForType();
    JsonRequest.parse(json, builder);
    return marshaller.getMessageClass().cast(builder.build());
  }

  private void ready() {
    if (isReady()) {
      listen(ServerCall.Listener::onReady);
    }
  }

  private void contextEnded() {
    if (hasEnded) {
      return;
    }
    isCancelled = true;
    listen(ServerCall.Listener::onCancel);
    boolean isLate = context.getDeadline() != null && context.getDeadline().isExpired();
    respondFailed(
        isLate
            ? Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded")
            : Status.CANCELLED.withDescription("context canceled"));
    hasEnded = true;
  }

  /** Ends the call with an error before the handler has responded. */
  private void fail(Status status) {
    respondFailed(status);
    hasEnded = true;
    isCancelled = true;
    listenAlways(ServerCall.Listener::onCancel);
    context.cancel(null);
  }

  private interface Notice<Q> {
    void give(ServerCall.Listener<Q> listener);
  }

  private void listen(Notice<Q> notice) {
    if (!hasEnded) {
      listenAlways(notice);
    }
  }

  private void listenAlways(Notice<Q> notice) {
    ServerCall.Listener<Q> known = listener;
    if (known != null) {
      context.run(() -> notice.give(known));
    }
  }

  // Methods called by the handler, on any thread.

  @Override
  public void request(int messages) {
    exchange
        .loop()
        .execute(() -> {
          wanted += messages;
          boolean wasFull = isFull();
          give();
          if (wasFull && !isFull()) {
            onRoom.run();
          }
        });
  }

  @Override
  public void sendHeaders(Metadata headers) {
    // The HTTP headers are sent with the first response.
  }

  @Override
  public void sendMessage(R message) {
    ByteBuf json =
        method.getType().serverSendsOneMessage()
            ? JsonBuffer.print("", (Message) message, "")
            : JsonBuffer.print("{\"result\":", (Message) message, "}\n");
    queuedChars.addAndGet(json.readableBytes());
    exchange
        .loop()
        .execute(() -> {
          queuedChars.addAndGet(-json.readableBytes());
          if (!hasEnded) {
            respond(json);
          }
          ready();
        });
  }

  @Override
  public void close(Status status, Metadata trailers) {
    exchange.loop().execute(() -> closeNow(status));
  }

  @Override
  public void setOnReadyThreshold(int bytes) {
    queuedCharsMax = bytes;
    exchange.limitUnsent(bytes);
  }

  @Override
  public boolean isReady() {
    return queuedChars.get() < queuedCharsMax && exchange.isWritable();
  }

  @Override
  public boolean isCancelled() {
    return isCancelled;
  }

  @Override
  public Attributes getAttributes() {
    return Attributes.newBuilder()
        .set(ClientSocket.KEY, new ClientSocket(exchange.channel(), JSON_EXPANSION))
        .build();
  }

  @Override
  public @Nullable String getAuthority() {
    return exchange.headers().get("Host");
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }

  // Responses, on the event loop.

  private void respond(ByteBuf json) {
    if (method.getType().serverSendsOneMessage()) {
      unaryResponse = json;
    } else {
      exchange.begin(200, Exchange.JSON);
      exchange.piece(json);
    }
  }

  private void closeNow(Status status) {
    if (hasEnded) {
      return;
    }
    if (!status.isOk()) {
      respondFailed(status);
    } else if (unaryResponse != null) {
      exchange.respond(200, Exchange.JSON, unaryResponse, Map.of());
      unaryResponse = null;
    } else if (method.getType().serverSendsOneMessage()) {
      exchange.respond(200, Exchange.JSON, "{}");
    } else {
      exchange.begin(200, Exchange.JSON);
      exchange.end();
    }
    hasEnded = true;
    listenAlways(ServerCall.Listener::onComplete);
    context.cancel(null);
  }

  private void respondFailed(Status status) {
    int httpStatus = GatewayStatus.httpStatus(status.getCode());
    JsonObject body = GatewayStatus.body(status);
    if (method.getType().serverSendsOneMessage()) {
      Map<String, String> headers =
          httpStatus == 401
              ? Map.of("WWW-Authenticate", String.valueOf(status.getDescription()))
              : Map.of();
      exchange.respond(httpStatus, Exchange.JSON, body.toString(), headers);
    } else {
      JsonObject line = new JsonObject();
      line.add("error", body);
      exchange.begin(httpStatus, Exchange.JSON);
      exchange.piece(line + "\n");
      exchange.end();
    }
  }
}
