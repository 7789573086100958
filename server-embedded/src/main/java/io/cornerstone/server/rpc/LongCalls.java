package io.cornerstone.server.rpc;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.rpc.budget.CallBudget;
import io.cornerstone.server.rpc.call.EndableCall;
import io.cornerstone.server.rpc.call.Statuses;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Ends long-running calls on a graceful shutdown: streams, and calls that wait for a lock or an
 * election.
 *
 * <p>They end with UNAVAILABLE, so that clients resume at another member, or at this one after its
 * restart. If the transport ended them instead, they would fail with CANCELLED, which clients treat
 * as final. Thread-safe.
 */
public final class LongCalls {
  private final ConcurrentMap<EndableCall<?, ?>, Context.CancellableContext> open =
      new ConcurrentHashMap<>();
  private volatile boolean isStopping;

  /** Returns the service with its long-running methods tracked. Its other methods are unchanged. */
  public ServerServiceDefinition track(ServerServiceDefinition service) {
    ServerServiceDefinition.Builder tracked =
        ServerServiceDefinition.builder(service.getServiceDescriptor());
    service.getMethods().forEach(method -> tracked.addMethod(track(method)));
    return tracked.build();
  }

  private <Q, R> ServerMethodDefinition<Q, R> track(ServerMethodDefinition<Q, R> method) {
    ServerCallHandler<Q, R> next = method.getServerCallHandler();
    return CallBudget.lasts(method.getMethodDescriptor())
        ? method.withServerCallHandler((call, headers) -> start(call, headers, next))
        : method;
  }

  private <Q, R> ServerCall.Listener<Q> start(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    EndableCall<Q, R> endable = new EndableCall<>(call);
    Context.CancellableContext context = Context.current().withCancellation();
    ServerCall.Listener<Q> listener = Contexts.interceptCall(context, endable, headers, next);
    open.put(endable, context);
    if (isStopping) {
      stop(endable, context);
    }
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onCancel() {
        open.remove(endable);
        super.onCancel();
      }

      @Override
      public void onComplete() {
        open.remove(endable);
        super.onComplete();
      }
    };
  }

  /** Ends all active long-running calls, and every later one as soon as it starts. */
  public void stop() {
    isStopping = true;
    Map.copyOf(open).forEach(LongCalls::stop);
  }

  private static void stop(EndableCall<?, ?> call, Context.CancellableContext context) {
    Status stopped = Statuses.of(EtcdError.STOPPED);
    call.end(stopped);
    // Candidates leave their queue now, while the member still accepts writes.
    context.cancel(null);
  }
}
