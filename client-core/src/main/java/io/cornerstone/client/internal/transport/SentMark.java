package io.cornerstone.client.internal.transport;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;

/**
 * Records whether a call was assigned to a live connection. It is set before the first byte is
 * written, so "not sent" is certain, and "sent" means that the request may have been sent.
 */
public final class SentMark extends ClientStreamTracer.Factory {
  private volatile boolean sent;

  public boolean isSent() {
    return sent;
  }

  @Override
  public ClientStreamTracer newClientStreamTracer(
      ClientStreamTracer.StreamInfo info, Metadata headers) {
    return new ClientStreamTracer() {
      @Override
      public void streamCreated(Attributes transportAttributes, Metadata headers) {
        sent = true;
      }
    };
  }
}
