package io.cornerstone.client.internal.transport;

import io.cornerstone.protocol.batch.BatchingHandler;
import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.util.AsciiString;

/**
 * Adds a {@link BatchingHandler} to each connection. Uses {@code Internal} classes of gRPC, since
 * it has no public API for adding handlers.
 */
record BatchingNegotiator(ProtocolNegotiator next) implements ProtocolNegotiator {
  /** Returns credentials that add the handler and otherwise work like the given ones. */
  static ChannelCredentials addTo(ChannelCredentials credentials) {
    InternalProtocolNegotiator.ClientFactory original =
        InternalNettyChannelCredentials.toNegotiator(credentials);
    return InternalNettyChannelCredentials.create(
        new InternalProtocolNegotiator.ClientFactory() {
          @Override
          public ProtocolNegotiator newNegotiator() {
            return new BatchingNegotiator(original.newNegotiator());
          }

          @Override
          public int getDefaultPort() {
            return original.getDefaultPort();
          }
        });
  }

  @Override
  public AsciiString scheme() {
    return next.scheme();
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
    return new BatchingHandler(next.newHandler(grpc));
  }

  @Override
  public void close() {
    next.close();
  }
}
