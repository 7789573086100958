package io.cornerstone.cli.proxy.upstream;

import io.cornerstone.server.env.MemoryBudget;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the responses of the members within the memory budget of the proxy, whatever the members'
 * own budgets are: each message, and the sum of the unary responses that are arriving. Thread-safe.
 */
public final class ResponseLimit implements ClientInterceptor {
  private static final int SMALL_BYTES_MAX = 32 << 10;

  private final MemoryBudget memory;
  private final int settingBytes;
  private final long unaryBytesMax;
  private final long streamBytesMax;
  private final AtomicLong arrivingBytes = new AtomicLong();

  /**
   * @param settingBytes a limit for each message that applies besides the budget
   * @param requestBytesMax the largest request, which always fits with its previous version
   */
  public ResponseLimit(MemoryBudget memory, int settingBytes, int requestBytesMax) {
    this.memory = memory;
    this.settingBytes = settingBytes;
    this.unaryBytesMax = Math.max(memory.responseBytes(), 2L * requestBytesMax);
    // Events are decoded, and encoded again with and without their previous values.
    this.streamBytesMax = Math.max(memory.responseBytes() / 3, 2L * requestBytesMax);
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    final boolean isUnary = method.getType().serverSendsOneMessage();
    final int bytesMax = (int) Math.min(settingBytes, isUnary ? unaryBytesMax : streamBytesMax);
    final Arrival arrival = new Arrival(bytesMax);
    final CallOptions limited = options.withMaxInboundMessageSize(bytesMax);
    final ClientCall<Q, R> call =
        next.newCall(method, isUnary ? limited.withStreamTracerFactory(arrival) : limited);
    arrival.call = call;
    return new SimpleForwardingClientCall<>(call) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onHeaders(Metadata received) {
                arrival.hasBegun = true;
                super.onHeaders(received);
              }

              @Override
              public void onClose(Status status, Metadata trailers) {
                super.onClose(arrival.explain(status), trailers);
              }
            },
            headers);
      }
    };
  }

  /** The response of one call. */
  private final class Arrival extends ClientStreamTracer.Factory {
    private final int bytesMax;
    private volatile @Nullable ClientCall<?, ?> call;
    private volatile boolean hasBegun;
    private volatile boolean isDropped;

    Arrival(int bytesMax) {
      this.bytesMax = bytesMax;
    }

    Status explain(Status status) {
      if (isDropped && status.getCode() == Status.Code.CANCELLED) {
        return Status.RESOURCE_EXHAUSTED.withDescription(
            "grpc-proxy: the request was executed, but the arriving responses exceed "
                + memory.describe(2 * unaryBytesMax, "them"));
      }
      // A member with the same limit refuses a request in the same words, but before any headers.
      final boolean isOwnLimit =
          hasBegun
              && Wire.isOversized(status)
              && String.valueOf(status.getDescription()).contains("size " + bytesMax + ":");
      if (!isOwnLimit) {
        return status;
      }
      final String limit =
          bytesMax < settingBytes
              ? memory.describe(bytesMax, "one response")
              : "the " + bytesMax + " bytes of --max-recv-bytes";
      // Our words come first, since clients take gRPC's words at the start for a refused request.
      return status.withDescription(
          "grpc-proxy: the request was executed, but its response exceeds %s: %s"
              .formatted(limit, status.getDescription()));
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(
        ClientStreamTracer.StreamInfo info, Metadata headers) {
      return new ClientStreamTracer() {
        private long bytes; // Guarded by this tracer, like the rest.
        private long countedBytes;
        private boolean isClosed;

        @Override
        public void inboundWireSize(long more) {
          if (count(more) > 2 * unaryBytesMax) {
            drop();
          }
        }

        /** Returns the new total, or 0 if this response is not part of it. */
        private synchronized long count(long more) {
          bytes += more;
          if (bytes <= SMALL_BYTES_MAX || isClosed || isDropped) {
            return 0;
          }
          final long added = bytes - countedBytes;
          countedBytes = bytes;
          return arrivingBytes.addAndGet(added);
        }

        private void drop() {
          final ClientCall<?, ?> running = call;
          isDropped = true;
          release();
          if (running != null) {
            running.cancel("no memory for the response", null);
          }
        }

        @Override
        public void streamClosed(Status status) {
          release();
        }

        private synchronized void release() {
          isClosed = true;
          if (countedBytes > 0) {
            arrivingBytes.addAndGet(-countedBytes);
          }
          countedBytes = 0;
        }
      };
    }
  }
}
