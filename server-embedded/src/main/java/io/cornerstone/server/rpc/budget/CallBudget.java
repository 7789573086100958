package io.cornerstone.server.rpc.budget;

import io.cornerstone.protocol.wire.ElectionGrpc;
import io.cornerstone.protocol.wire.LockGrpc;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.Attributes;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/**
 * Counts each open call in the {@link ClientMemory}, and refuses one that does not fit before it
 * has any effect. A stream is refused as UNAVAILABLE, after which etcd's clients open it again.
 */
public final class CallBudget implements ServerInterceptor {
  /** The attribute of a connection that does not fit: the reason to refuse all its calls. */
  public static final Attributes.Key<String> REFUSAL = Attributes.Key.create("refusal");

  // The measured heap of a call with a small request, without its headers.
  static final int CALL_BYTES = 2 << 10;
  static final int STREAM_BYTES = 4 << 10;

  /** The overhead of the name or the value of a header. */
  private static final int HEADER_PART_BYTES = 32;

  private static final String LOCK = LockGrpc.SERVICE_NAME + "/Lock";
  private static final String CAMPAIGN = ElectionGrpc.SERVICE_NAME + "/Campaign";

  private final ClientMemory clients;

  public CallBudget(MemoryBudget memory) {
    this.clients = memory.clients();
  }

  /** Whether a call can stay open for any time: a stream, or a wait for a lock or an election. */
  public static boolean lasts(MethodDescriptor<?, ?> method) {
    return method.getType() != MethodDescriptor.MethodType.UNARY
        || method.getFullMethodName().equals(LOCK)
        || method.getFullMethodName().equals(CAMPAIGN);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    final String ofConnection = call.getAttributes().get(REFUSAL);
    if (ofConnection != null) {
      return refuse(call, Status.UNAVAILABLE.withDescription(ofConnection));
    }
    final boolean lasts = lasts(call.getMethodDescriptor());
    final Use use = lasts ? Use.STREAM : Use.CALL;
    final int bytes = (lasts ? STREAM_BYTES : CALL_BYTES) + size(headers);
    if (!clients.tryReserve(use, bytes)) {
      final Status status = lasts ? Status.UNAVAILABLE : Status.RESOURCE_EXHAUSTED;
      return refuse(call, status.withDescription(clients.refusal(use)));
    }
    try {
      return new Releasing<>(next.startCall(call, headers), use, bytes);
    } catch (RuntimeException | Error e) {
      clients.release(use, bytes);
      throw e;
    }
  }

  private static <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, Status status) {
    call.close(status, new Metadata());
    return new ServerCall.Listener<>() {};
  }

  private static int size(Metadata headers) {
    int bytes = 0;
    for (byte[] part : InternalMetadata.serialize(headers)) {
      bytes += HEADER_PART_BYTES + part.length;
    }
    return bytes;
  }

  private final class Releasing<Q> extends SimpleForwardingServerCallListener<Q> {
    private final Use use;
    private int heldBytes;

    Releasing(ServerCall.Listener<Q> listener, Use use, int heldBytes) {
      super(listener);
      this.use = use;
      this.heldBytes = heldBytes;
    }

    @Override
    public void onCancel() {
      release();
      super.onCancel();
    }

    @Override
    public void onComplete() {
      release();
      super.onComplete();
    }

    private void release() {
      clients.release(use, heldBytes);
      heldBytes = 0;
    }
  }
}
