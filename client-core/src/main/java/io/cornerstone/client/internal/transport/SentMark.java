package io.cornerstone.client.internal.transport;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Grpc;
import io.grpc.Metadata;

/**
 * Records whether a call was assigned to a live connection. It is set before the first byte is
 * written, so "not sent" is certain, and "sent" means that the request may have been sent.
 */
public final class SentMark extends ClientStreamTracer.Factory {
  private volatile boolean sent;
  private volatile boolean queued;

  public boolean isSent() {
    return sent;
  }

  /** Whether the call has a socket but was not written to it, as at the limit of streams. */
  boolean isQueued() {
    return queued;
  }

  @Override
  public ClientStreamTracer newClientStreamTracer(
      ClientStreamTracer.StreamInfo info, Metadata headers) {
    return new ClientStreamTracer() {
      @Override
      public void streamCreated(Attributes transportAttributes, Metadata headers) {
        sent = true;
        queued = transportAttributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) != null;
      }

      @Override
      public void outboundHeaders() {
        queued = false;
      }
    };
  }
}
