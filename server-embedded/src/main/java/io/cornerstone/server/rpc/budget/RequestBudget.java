package io.cornerstone.server.rpc.budget;

import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.RefusalLog;
import io.cornerstone.server.rpc.call.EndableCall;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total size of large gRPC requests. A single request counts from its first bytes until
 * its call ends, and waits unread until the {@link RequestRoom} has room for it. A message of a
 * stream counts until it is delivered.
 *
 * <p>A request is refused, before it has any effect, only if too many wait, or if it is too large
 * for what is left and could not wait: it is compressed, or part of a stream. While others wait,
 * the request of a slow client steps aside, and that of a stalled one is refused.
 *
 * <p>The server needs {@link #TRACERS} and a direct executor. This must be the first interceptor
 * that can delay a call.
 */
public final class RequestBudget implements ServerInterceptor {
  /** Reports the bytes of each call as they arrive. */
  public static final ServerStreamTracer.Factory TRACERS = new Tracers(false);

  /** For a client without a socket, which reports a request as read when it offers it. */
  public static final ServerStreamTracer.Factory LOCAL_TRACERS = new Tracers(true);

  private static final Context.Key<Tracer> TRACER = Context.key("request bytes");

  private final RequestClaim.Limits limits;

  /**
   * @param messageBytesMax the size above which the transport refuses a request
   */
  public RequestBudget(MemoryBudget memory, int messageBytesMax) {
    final RefusalLog refusals = new RefusalLog(memory, "large requests");
    this.limits =
        new RequestClaim.Limits(
            new RequestRoom(memory), memory.clients(), refusals, messageBytesMax);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    final Tracer tracer = TRACER.get();
    if (tracer == null) {
      return next.startCall(call, headers); // HTTP limits the size of its bodies itself.
    }
    // The handler of a stream may be sending when a message is refused.
    final boolean isStream = !call.getMethodDescriptor().getType().clientSendsOneMessage();
    final ServerCall<Q, R> endable = isStream ? new EndableCall<>(call) : call;
    final RequestClaim claim = new RequestClaim(limits, endable);
    tracer.claim = claim;
    final ServerCall<Q, R> served = isStream ? endable : claim.holdBack(call, tracer.isLocal);
    return new SimpleForwardingServerCallListener<>(next.startCall(served, headers)) {
      @Override
      public void onMessage(Q message) {
        if (claim.deliver()) {
          super.onMessage(message);
        }
      }

      @Override
      public void onHalfClose() {
        if (claim.handle()) {
          super.onHalfClose();
        }
      }

      @Override
      public void onCancel() {
        claim.end();
        super.onCancel();
      }

      @Override
      public void onComplete() {
        claim.end();
        super.onComplete();
      }
    };
  }

  private static final class Tracers extends ServerStreamTracer.Factory {
    private final boolean isLocal;

    Tracers(boolean isLocal) {
      this.isLocal = isLocal;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
      return new Tracer(isLocal);
    }
  }

  private static final class Tracer extends ServerStreamTracer {
    private final boolean isLocal;

    /**
     * Set by the interceptor, and read by the transport. The direct executor runs both on one
     * thread, and the interceptor before the first bytes. Another executor would race with them.
     */
    private @Nullable RequestClaim claim;

    Tracer(boolean isLocal) {
      this.isLocal = isLocal;
    }

    @Override
    public Context filterContext(Context context) {
      return context.withValue(TRACER, this);
    }

    @Override
    public void inboundMessageRead(int number, long wireBytes, long plainBytes) {
      if (claim != null && isLocal) {
        claim.announced(Math.toIntExact(wireBytes));
      }
    }

    @Override
    public void inboundWireSize(long bytes) {
      if (claim != null) {
        claim.grow(bytes, 0);
      }
    }

    @Override
    public void inboundUncompressedSize(long bytes) {
      if (claim != null) {
        claim.grow(0, bytes);
      }
    }

    @Override
    public void outboundMessage(int number) {
      if (claim != null) {
        claim.responded();
      }
    }
  }
}
