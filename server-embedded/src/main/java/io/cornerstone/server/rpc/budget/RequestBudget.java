package io.cornerstone.server.rpc.budget;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.RefusalLog;
import io.cornerstone.server.rpc.call.EndableCall;
import io.cornerstone.server.rpc.call.Statuses;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Limits the total size of large gRPC requests. gRPC buffers a message until it is complete, for
 * any number of calls, so a request counts from its first bytes: a single one until its call ends,
 * a message of a stream until it is delivered. A small request counts in the {@link ClientMemory}
 * instead, so that large ones cannot keep it out; a tiny one is part of the cost of its call.
 *
 * <p>A call whose bytes do not fit is refused before its request is handled, which leaves room for
 * the others to complete. One request alone always fits. A request that arrives so slowly that
 * others were refused meanwhile is refused too. A call ends only when its client has accepted the
 * response; if that takes long while others are refused, its connection is closed.
 *
 * <p>The server needs {@link #TRACERS}. This must be the first interceptor that can delay a call.
 */
public final class RequestBudget implements ServerInterceptor {
  /** Reports the bytes of each call as they arrive. */
  public static final ServerStreamTracer.Factory TRACERS =
      new ServerStreamTracer.Factory() {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
          return new Tracer();
        }
      };

  static final int TINY_BYTES_MAX = 512;
  static final int SMALL_BYTES_MAX = 8 << 10;

  /** A response is overdue after this many periods of grace. */
  private static final int UNACCEPTED_CHECKS_MAX = 6;

  private static final Context.Key<Tracer> TRACER = Context.key("request bytes");

  private final MemoryBudget memory;
  private final RefusalLog refusals;
  private final AtomicLong totalBytes = new AtomicLong();

  public RequestBudget(MemoryBudget memory) {
    this.memory = memory;
    this.refusals = new RefusalLog(memory, "large requests");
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
    final ServerCall<Q, R> served = isStream ? new EndableCall<>(call) : call;
    final Claim claim = new Claim(served, isStream);
    tracer.claim = claim;
    return new SimpleForwardingServerCallListener<>(next.startCall(served, headers)) {
      @Override
      public void onMessage(Q message) {
        if (!claim.isRefused) {
          claim.delivered();
          super.onMessage(message);
        }
      }

      @Override
      public void onHalfClose() {
        if (!claim.isRefused) {
          claim.isHandled = !isStream;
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

  private static final class Tracer extends ServerStreamTracer {
    private @Nullable Claim claim;

    @Override
    public Context filterContext(Context context) {
      return context.withValue(TRACER, this);
    }

    @Override
    public void inboundWireSize(long bytes) {
      if (claim != null) {
        claim.grow(bytes, 0);
      }
    }

    @Override
    public void outboundMessage(int number) {
      if (claim != null) {
        claim.hasResponded = true;
      }
    }

    @Override
    public void inboundUncompressedSize(long bytes) {
      if (claim != null) {
        claim.grow(0, bytes);
      }
    }
  }

  /** The request of one call. Confined to its event loop, on which the server runs its calls. */
  private final class Claim {
    private final ServerCall<?, ?> call;
    private final boolean isStream;
    private long wireBytes;
    private long plainBytes;
    private long heldBytes;
    private long smallBytes; // Held in the memory of the clients.
    private boolean isHandled; // The request may have an effect, so it cannot be refused.
    private boolean isRefused;
    private boolean hasEnded;
    private volatile boolean hasResponded; // Set by the thread that sends.
    private int unacceptedChecks;
    private @Nullable Future<?> check;

    Claim(ServerCall<?, ?> call, boolean isStream) {
      this.call = call;
      this.isStream = isStream;
    }

    void grow(long wire, long plain) {
      wireBytes += wire;
      plainBytes += plain;
      final long bytes = Math.max(wireBytes, plainBytes);
      if (bytes <= TINY_BYTES_MAX || bytes == heldBytes || isRefused || hasEnded) {
        return;
      }
      if (bytes <= SMALL_BYTES_MAX) {
        growSmall(bytes);
        return;
      }
      releaseSmall();
      final long total = totalBytes.addAndGet(bytes - heldBytes);
      heldBytes = bytes;
      if (total > memory.requestBytes() && total > bytes) {
        refusals.refused(memory.requestBytes());
        refuse();
      } else if (check == null) {
        checkLater();
      }
    }

    private void growSmall(long bytes) {
      final ClientMemory clients = memory.clients();
      if (bytes == smallBytes || clients.tryReserve(Use.CALL, bytes - smallBytes)) {
        smallBytes = bytes;
      } else {
        refuse(Status.RESOURCE_EXHAUSTED.withDescription(clients.refusal(Use.CALL)));
      }
    }

    private void checkLater() {
      final ClientSocket socket = call.getAttributes().get(ClientSocket.KEY);
      final long before = refusals.count();
      if (socket != null) {
        final Runnable task = () -> check(socket, before);
        check =
            socket
                .channel()
                .eventLoop()
                .schedule(task, ResponseBudget.GRACE_SECONDS, TimeUnit.SECONDS);
      }
    }

    private void check(ClientSocket socket, long refusalsBefore) {
      final boolean isNeeded = refusals.count() != refusalsBefore;
      if (hasResponded && call.getMethodDescriptor().getType().serverSendsOneMessage()) {
        unacceptedChecks++;
      }
      if (isNeeded && !isHandled) {
        refuse();
      } else if (isNeeded && unacceptedChecks > UNACCEPTED_CHECKS_MAX) {
        ResponseBudget.close(socket.channel());
      } else {
        checkLater();
      }
    }

    private void refuse() {
      refuse(Statuses.of(EtcdError.REQUEST_TOO_MANY_REQUESTS));
    }

    private void refuse(Status status) {
      if (isHandled) {
        return;
      }
      isRefused = true;
      release();
      try {
        call.close(status, new Metadata());
      } catch (IllegalStateException e) {
        // The call has already ended, for example because the member is stopping.
      }
    }

    void delivered() {
      if (isStream) {
        release();
      }
    }

    void end() {
      hasEnded = true;
      release();
    }

    private void releaseSmall() {
      if (smallBytes > 0) {
        memory.clients().release(smallBytes);
        smallBytes = 0;
      }
    }

    private void release() {
      releaseSmall();
      if (heldBytes > 0) {
        totalBytes.addAndGet(-heldBytes);
      }
      heldBytes = 0;
      wireBytes = 0;
      plainBytes = 0;
      if (check != null) {
        check.cancel(false);
        check = null;
      }
    }
  }
}
