package io.cornerstone.protocol.library;

import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.function.BinaryOperator;

/**
 * Prepares each outgoing connection. Uses {@code Internal} classes of gRPC, since it has no public
 * API for adding handlers.
 *
 * @param decorator takes the HTTP/2 handler and the first handler of a connection, and returns what
 *     replaces the first handler
 */
record DialingNegotiator(ProtocolNegotiator next, BinaryOperator<ChannelHandler> decorator)
    implements ProtocolNegotiator {
  /**
   * @throws LinkageError if the internal classes of this gRPC version differ
   */
  static ChannelCredentials addTo(
      ChannelCredentials credentials, BinaryOperator<ChannelHandler> decorator) {
    checkComplete(Factory.class);
    checkComplete(DialingNegotiator.class);
    return InternalNettyChannelCredentials.create(
        new Factory(InternalNettyChannelCredentials.toNegotiator(credentials), decorator));
  }

  /** A method that gRPC has added or changed would otherwise fail later, on its event loop. */
  private static void checkComplete(Class<?> implementation) {
    for (Method method : implementation.getMethods()) {
      if (Modifier.isAbstract(method.getModifiers())) {
        throw new AbstractMethodError(method.toString());
      }
    }
  }

  @Override
  public AsciiString scheme() {
    return next.scheme();
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
    grpc.setCumulator(ExactCumulator.INSTANCE);
    return FrameLog.turnOff(grpc, decorator.apply(grpc, next.newHandler(grpc)));
  }

  @Override
  public void close() {
    next.close();
  }

  private record Factory(
      InternalProtocolNegotiator.ClientFactory original, BinaryOperator<ChannelHandler> decorator)
      implements InternalProtocolNegotiator.ClientFactory {
    @Override
    public ProtocolNegotiator newNegotiator() {
      return new DialingNegotiator(original.newNegotiator(), decorator);
    }

    @Override
    public int getDefaultPort() {
      return original.getDefaultPort();
    }
  }
}
