package io.cornerstone.server.rpc.call;

import io.cornerstone.server.env.ServerLog;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.SynchronizationContext;

/**
 * A call that another thread can end while the service is sending. Later messages of the service
 * are discarded. Thread-safe.
 */
public final class EndableCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
  private static final ServerLog LOG = ServerLog.of(EndableCall.class);

  // gRPC calls are not thread-safe.
  private final SynchronizationContext sending =
      new SynchronizationContext((thread, e) -> LOG.error("sending a response failed", e));
  private boolean hasEnded; // Accessed only within the synchronization context.

  public EndableCall(ServerCall<Q, R> call) {
    super(call);
  }

  /** Ends the call with the given status unless it has already ended. */
  public void end(Status status) {
    close(status, new Metadata());
  }

  @Override
  public void sendHeaders(Metadata headers) {
    sending.execute(() -> runIfOpen(() -> super.sendHeaders(headers)));
  }

  @Override
  public void sendMessage(R message) {
    sending.execute(() -> runIfOpen(() -> super.sendMessage(message)));
  }

  @Override
  public void close(Status status, Metadata trailers) {
    sending.execute(() ->
        runIfOpen(() -> {
          hasEnded = true;
          super.close(status, trailers);
        }));
  }

  private void runIfOpen(Runnable action) {
    if (!hasEnded) {
      action.run();
    }
  }
}
