package io.cornerstone.server.rpc.budget;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.env.MemoryBudget;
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
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps large responses within a {@link ResponseBudget}, so that clients that do not read cannot
 * exhaust the memory. Small unary responses count as large if their connection has a backlog, and
 * all such backlogs together exceed a quarter of the budget. Small responses of a stream count as
 * large if its {@link StreamBacklog} has no room for them.
 *
 * <p>The size of a response is known only after it is built. If the response of a read does not
 * fit, it is discarded, and the read runs a second time when there is room. This must be the
 * innermost interceptor, so that the others see one call.
 */
public final class LargeResponses implements ServerInterceptor {
  /** Equals the amount that gRPC's flow control lets each stream buffer. */
  static final int SMALL_BYTES_MAX = 32 << 10;

  /** The heap that a response needs while it is converted to JSON, as a multiple of its size. */
  private static final int CONVERSION_FACTOR = 4;

  /** The key and the value of the largest default request, and their previous version. */
  private static final int CONVERTED_BYTES_MIN = 4 << 20;

  private static final Set<String> READS =
      Set.of(
          KVGrpc.getRangeMethod().getFullMethodName(),
          LeaseGrpc.getLeaseLeasesMethod().getFullMethodName(),
          LeaseGrpc.getLeaseTimeToLiveMethod().getFullMethodName());

  private static final long ENDED = Long.MIN_VALUE;

  private final ResponseBudget budget;
  private final MemoryBudget memory;
  private final AtomicLong backlogBytes = new AtomicLong();
  private final AtomicLong streamBytes = new AtomicLong();
  private final Object conversion = new Object(); // Large responses are converted one at a time.

  public LargeResponses(MemoryBudget memory) {
    this(new ResponseBudget(memory::responseBytes), memory);
  }

  LargeResponses(ResponseBudget budget, MemoryBudget memory) {
    this.budget = budget;
    this.memory = memory;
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
        if (attempt.backlog == null || attempt.backlog.takeAwaited()) {
          super.onReady();
        }
      }

      @Override
      public void onCancel() {
        attempt.releaseSmall();
        super.onCancel();
      }

      @Override
      public void onComplete() {
        attempt.releaseSmall();
        super.onComplete();
      }
    };
  }

  private static boolean isRead(String method, @Nullable Object request) {
    if (request instanceof byte[] encoded
        && method.equals(KVGrpc.getTxnMethod().getFullMethodName())) {
      try {
        return TxnShape.isReadOnly(TxnRequest.parseFrom(encoded)); // At a proxy.
      } catch (InvalidProtocolBufferException e) {
        return false;
      }
    }
    return READS.contains(method)
        || (request instanceof Received<?> received
            && received.message() instanceof TxnRequest txn
            && TxnShape.isReadOnly(txn));
  }

  /** One run of the handler of a call. */
  private final class Attempt<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final Context context = Context.current();
    private final @Nullable ClientSocket socket = getAttributes().get(ClientSocket.KEY);
    private final Metadata headers;
    private final ServerCallHandler<Q, R> handler;
    // The bytes of a small response, negated if they are part of a backlog; ENDED after the call.
    private final AtomicLong smallBytes = new AtomicLong();
    private final @Nullable StreamBacklog backlog; // Null unless it is a stream on a socket.
    private @Nullable Q request;
    private long reservedBytes; // Positive in the second attempt of a read.
    private boolean isDiscarded; // Nothing may follow a discarded response.
    private volatile ResponseBudget.@Nullable Claim claim; // Null until a response is large.

    Attempt(ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> handler) {
      super(call);
      this.headers = headers;
      this.handler = handler;
      this.backlog =
          isUnary() || socket == null
              ? null
              : new StreamBacklog(streamBytes, budget, call::isReady);
    }

    ServerCall.Listener<Q> start() {
      if (backlog == null) {
        return handler.startCall(this, headers);
      }
      super.setOnReadyThreshold(StreamBacklog.DRAINED_BYTES);
      final EventRoom room =
          new EventRoom(budget, backlog, Objects.requireNonNull(socket), context);
      return Callers.in(
          context.withValue(EventRoom.KEY, room), () -> handler.startCall(this, headers));
    }

    @Override
    public void setOnReadyThreshold(int bytes) {
      if (backlog == null) {
        super.setOnReadyThreshold(bytes);
      } else {
        backlog.setThreshold(bytes);
      }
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
      if (socket == null || admitSmall(socket, size)) {
        super.sendMessage(message);
        releaseIfSent();
      } else if (socket.expansion() > 1 && size > convertedBytesMax()) {
        refuseConversion();
      } else if (!reserve(socket, size)) {
        isDiscarded = true;
      } else if (socket.expansion() > 1) {
        synchronized (conversion) {
          super.sendMessage(message);
        }
        releaseIfSent();
      } else {
        super.sendMessage(message);
        releaseIfSent();
      }
    }

    /** Returns false if the response needs a claim. */
    private boolean admitSmall(ClientSocket socket, int size) {
      if (backlog != null) {
        return backlog.write(size, socket.expansion());
      }
      if (size > SMALL_BYTES_MAX || reservedBytes > 0) {
        return size <= SMALL_BYTES_MAX;
      }
      final boolean isBacklog = socket.unsentBytes().get() > SMALL_BYTES_MAX;
      if (isBacklog && backlogBytes.get() > budget.bytesMax() / 4) {
        return false;
      }
      final long bytes = (long) size + ResponseBudget.CALL_BYTES;
      if (smallBytes.compareAndSet(0, isBacklog ? -bytes : bytes)) {
        count(socket, bytes, isBacklog);
      }
      return true;
    }

    void releaseSmall() {
      if (backlog != null) {
        backlog.end();
      }
      final long counted = smallBytes.getAndSet(ENDED);
      if (socket != null && counted != 0 && counted != ENDED) {
        count(socket, -Math.abs(counted), counted < 0);
      }
    }

    private void count(ClientSocket socket, long bytes, boolean isBacklog) {
      socket.unsentBytes().addAndGet(bytes);
      if (isBacklog) {
        backlogBytes.addAndGet(bytes);
      }
    }

    private long convertedBytesMax() {
      return Math.max(CONVERTED_BYTES_MIN, memory.responseBytes() / CONVERSION_FACTOR);
    }

    private void refuseConversion() {
      final String limit =
          memory.describe(convertedBytesMax(), "a response that is converted to JSON");
      close(
          Status.RESOURCE_EXHAUSTED.withDescription(
              "etcdserver: the request was executed, but its response exceeds " + limit),
          new Metadata());
      isDiscarded = true;
    }

    @Override
    public boolean isReady() {
      return !isDiscarded && (backlog == null ? super.isReady() : backlog.isReady());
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
      if (message instanceof byte[] encoded) {
        return encoded.length;
      }
      if (message instanceof MessageBatch batch) {
        return batch.size();
      }
      return message instanceof Reply reply
          ? reply.size()
          : ((MessageLite) message).getSerializedSize();
    }

    private boolean reserve(ClientSocket socket, long size) {
      if (context.isCancelled()) {
        return false; // Nobody reads the response, and the call's room may have gone to another.
      }
      final int bytesMin = isUnary() ? ResponseBudget.CALL_BYTES : StreamBacklog.MESSAGE_BYTES;
      final long bytes = Math.max(size * socket.expansion(), bytesMin);
      final ResponseBudget.Claim own = Objects.requireNonNullElseGet(claim, () -> open(socket));
      if (reservedBytes == 0
          && isUnary()
          && isRead(getMethodDescriptor().getFullMethodName(), request)) {
        return own.reserveOrWait(
            bytes, () -> socket.channel().eventLoop().execute(context.wrap(() -> repeat(bytes))));
      }
      return bytes <= reservedBytes || own.reserveOrClose(bytes - reservedBytes);
    }

    private ResponseBudget.Claim open(ClientSocket socket) {
      final ResponseBudget.Claim opened = budget.open(socket.channel(), isUnary());
      claim = opened;
      // A call can end, for example at its deadline, while its data still waits for the socket.
      // The data may even be in a task of the loop, so the claim ends in a later one.
      context.addListener(ended -> socket.afterDrained(opened::end), socket.channel().eventLoop());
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
      if (backlog == null || !super.isReady()) {
        return;
      }
      backlog.drained();
      final ResponseBudget.Claim own = claim;
      if (own != null && own.holdsBytes()) {
        own.release();
      }
    }

    private boolean isUnary() {
      return getMethodDescriptor().getType().serverSendsOneMessage();
    }
  }
}
