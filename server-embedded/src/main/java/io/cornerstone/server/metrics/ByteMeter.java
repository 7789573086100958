package io.cornerstone.server.metrics;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;

/** Counts the bytes that clients send and receive over gRPC. All calls share one tracer. */
final class ByteMeter extends ServerStreamTracer.Factory {
  private final ServerStreamTracer tracer;

  ByteMeter(Instruments make) {
    tracer =
        new Tracer(
            make.counter(
                "etcd_network_client_grpc_received_bytes_total",
                "Bytes received from clients over gRPC."),
            make.counter(
                "etcd_network_client_grpc_sent_bytes_total", "Bytes sent to clients over gRPC."));
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
    return tracer;
  }

  private static final class Tracer extends ServerStreamTracer {
    private final Counter received;
    private final Counter sent;

    Tracer(Counter received, Counter sent) {
      this.received = received;
      this.sent = sent;
    }

    @Override
    public void inboundUncompressedSize(long bytes) {
      received.inc(bytes);
    }

    @Override
    public void outboundUncompressedSize(long bytes) {
      sent.inc(bytes);
    }
  }
}
