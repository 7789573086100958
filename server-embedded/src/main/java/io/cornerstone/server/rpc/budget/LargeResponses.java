package io.cornerstone.server.rpc.budget;

import com.google.protobuf.MessageLite;
import io.cornerstone.protocol.RangeRequest;
import io.cornerstone.protocol.TxnRequest;
import io.cornerstone.server.rpc.caller.Callers;
import io.cornerstone.server.rpc.check.TxnShape;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps large responses within a {@link ResponseBudget}, so that clients that do not read cannot
 * exhaust the memory. Small responses touch no shared state.
 *
 * <p>The size of a response is known only after it is built. If the response of a read does not
 * fit, it is discarded, and the read runs a second time when there is room. This must be the
 * innermost interceptor, so that the others see one call.
 */
public final class LargeResponses implements ServerInterceptor {
  /** Equals the amount that gRPC's flow control lets each stream buffer. */
  static final int SMALL_BYTES_MAX = 32 << 10;

  private final ResponseBudget budget;

  public LargeResponses(ResponseBudget budget) {
    this.budget = budget;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    final Attempt<Q, R> attempt = new Attempt<>(call, headers, next);
    return new ForwardingServerCallListener.SimpleForwardingServerCallListener<>(attempt.start()) {
      @Override
      public void onMessage(Q message) {
        attempt.request = message;
        super.onMessage(message);
      }

      @Override
      public void onReady() {
        attempt.releaseIfSent();
        super.onReady();
      }
    };
  }

  private static boolean isRead(@Nullable Object request) {
    return request instanceof RangeRequest
        || (request instanceof Received<?> received
            && received.message() instanceof TxnRequest txn
            && TxnShape.isReadOnly(txn));
  }

  /** One run of the handler of a call. */
  private final class Attempt<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final Context context = Context.current();
    private final Metadata headers;
    private final ServerCallHandler<Q, R> handler;
    private @Nullable Q request;
    private long reservedBytes; // Positive in the second attempt of a read.
    private boolean isDiscarded; // Nothing may follow a discarded response.
    private volatile ResponseBudget.@Nullable Claim claim; // Null until a response is large.

    Attempt(ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> handler) {
      super(call);
      this.headers = headers;
      this.handler = handler;
    }

    ServerCall.Listener<Q> start() {
      final ClientSocket socket = isUnary() ? null : getAttributes().get(ClientSocket.KEY);
      if (socket == null) {
        return handler.startCall(this, headers);
      }
      final EventRoom room = new EventRoom(budget, socket, context);
      return Callers.in(
          context.withValue(EventRoom.KEY, room), () -> handler.startCall(this, headers));
    }

    @Override
    public void sendHeaders(Metadata responseHeaders) {
      if (reservedBytes == 0) {
        super.sendHeaders(responseHeaders);
      }
    }

    @Override
    public void sendMessage(R message) {
      if (isDiscarded) {
        return;
      }
      final int size = size(message);
      if (size <= SMALL_BYTES_MAX) {
        super.sendMessage(message);
      } else if (reserve(size)) {
        super.sendMessage(message);
        releaseIfSent();
      } else {
        isDiscarded = true;
      }
    }

    @Override
    public boolean isReady() {
      return !isDiscarded && super.isReady();
    }

    @Override
    public void close(Status status, Metadata trailers) {
      if (reservedBytes > 0) {
        Objects.requireNonNull(claim).startClock();
      }
      if (!isDiscarded) {
        super.close(status, trailers);
      }
    }

    private int size(R message) {
      return message instanceof Reply reply
          ? reply.size()
          : ((MessageLite) message).getSerializedSize();
    }

    private boolean reserve(long size) {
      final ClientSocket socket = getAttributes().get(ClientSocket.KEY);
      if (socket == null) {
        return true;
      }
      final long bytes = size * socket.expansion();
      final ResponseBudget.Claim own = Objects.requireNonNullElseGet(claim, () -> open(socket));
      if (reservedBytes == 0 && isUnary() && isRead(request)) {
        return own.reserveOrWait(
            bytes, () -> socket.channel().eventLoop().execute(context.wrap(() -> repeat(bytes))));
      }
      return bytes <= reservedBytes || own.reserveOrClose(bytes - reservedBytes);
    }

    private ResponseBudget.Claim open(ClientSocket socket) {
      final ResponseBudget.Claim opened = budget.open(socket.channel(), isUnary());
      claim = opened;
      // A call can end, for example at its deadline, while its data still waits for the socket.
      context.addListener(ended -> socket.afterDrained(opened::end), Runnable::run);
      return opened;
    }

    private void repeat(long bytes) {
      if (context.isCancelled()) {
        return;
      }
      final Attempt<Q, R> second = new Attempt<>(delegate(), headers, handler);
      second.claim = claim;
      second.reservedBytes = bytes;
      final ServerCall.Listener<Q> listener = second.start();
      listener.onMessage(Objects.requireNonNull(request));
      listener.onHalfClose();
    }

    private void releaseIfSent() {
      final ResponseBudget.Claim own = claim;
      if (own != null && !isUnary() && super.isReady()) {
        own.release();
      }
    }

    private boolean isUnary() {
      return getMethodDescriptor().getType().serverSendsOneMessage();
    }
  }
}
