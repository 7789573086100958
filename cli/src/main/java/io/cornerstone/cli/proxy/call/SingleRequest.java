package io.cornerstone.cli.proxy.call;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

/** Receives the only request of a call. */
abstract class SingleRequest extends ServerCall.Listener<byte[]> {
  private final ServerCall<byte[], byte[]> client;
  private byte @Nullable [] request;
  private boolean isRefused;

  SingleRequest(ServerCall<byte[], byte[]> client) {
    this.client = client;
  }

  /** Handles the request; may throw a {@link StatusRuntimeException} to refuse it. */
  abstract void serve(byte[] request);

  /** Starts to read. */
  final SingleRequest start() {
    client.request(2); // The second one detects a client that sends too many.
    return this;
  }

  @Override
  public final void onMessage(byte[] message) {
    if (request != null) {
      refuse(Status.INTERNAL.withDescription("Too many requests"));
    }
    request = message;
  }

  @Override
  public final void onHalfClose() {
    if (request == null) {
      refuse(Status.INTERNAL.withDescription("Half-closed without a request"));
    } else if (!isRefused) {
      try {
        serve(request);
      } catch (StatusRuntimeException e) {
        refuse(e.getStatus());
      }
    }
  }

  private void refuse(Status status) {
    isRefused = true;
    client.close(status, new Metadata());
  }
}
