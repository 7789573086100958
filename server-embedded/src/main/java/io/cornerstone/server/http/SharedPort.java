package io.cornerstone.server.http;

import io.cornerstone.protocol.batch.BatchingHandler;
import io.cornerstone.protocol.library.ExactCumulator;
import io.cornerstone.protocol.library.FrameLog;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.rpc.budget.RequestFrames;
import io.cornerstone.server.tls.TlsAcceptor;
import io.grpc.ServerCredentials;
import io.grpc.internal.ObjectPool;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves gRPC and HTTP/1.1 on one port, each with or without encryption. Connections that start
 * with the HTTP/2 preface are passed to gRPC, all others to the HTTP handlers. Only the first bytes
 * of a connection are inspected, so gRPC calls have no overhead.
 *
 * <p>Uses {@code Internal} classes of gRPC, since it has no public API for this step, which it
 * calls protocol negotiation.
 */
public final class SharedPort {
  private static final int HANDSHAKE_DAYS = 3650;

  private final @Nullable Supplier<ChannelHandler> http; // null on ports without HTTP/1.1.
  private final boolean hasGrpc;
  private final @Nullable Budget budget; // null if connections are not counted.

  private record Budget(Supplier<ClientMemory> clients, ClientMemory.Use use) {}

  private SharedPort(
      @Nullable Supplier<ChannelHandler> http, boolean hasGrpc, @Nullable Budget budget) {
    this.budget = budget;
    this.http = http;
    this.hasGrpc = hasGrpc;
  }

  /**
   * A port with gRPC and HTTP/1.1.
   *
   * @param http creates the last handler in the pipeline of an HTTP connection; the HTTP codec is
   *     in front of it
   */
  public static SharedPort ofBoth(Supplier<ChannelHandler> http) {
    return new SharedPort(http, true, null);
  }

  /** A port with HTTP/1.1 only. HTTP/2 connections are closed. */
  public static SharedPort ofHttp(Supplier<ChannelHandler> http) {
    return new SharedPort(http, false, null);
  }

  /** A port with gRPC only. */
  public static SharedPort ofGrpc() {
    return new SharedPort(null, true, null);
  }

  /**
   * Returns this port with a limit for its connections.
   *
   * @param clients is not called before the first connection
   */
  public SharedPort within(Supplier<ClientMemory> clients, ClientMemory.Use use) {
    return new SharedPort(http, hasGrpc, new Budget(clients, use));
  }

  /**
   * Disables gRPC's handshake timeout, since HTTP/1.1 connections never complete that handshake.
   * {@link FirstBytes} closes connections that send nothing.
   */
  public static NettyServerBuilder configure(NettyServerBuilder builder) {
    return builder.handshakeTimeout(HANDSHAKE_DAYS, TimeUnit.DAYS);
  }

  /** Returns credentials for connections without encryption. */
  public ServerCredentials plaintext() {
    return credentials(ConnectionBudget.PLAIN_BYTES, grpc -> protocol(plaintextGrpc(grpc)));
  }

  /** Returns credentials for encrypted connections. Others are closed. */
  public ServerCredentials encrypted(TlsAcceptor tls) {
    return credentials(
        ConnectionBudget.ENCRYPTED_BYTES,
        grpc -> tls.newHandler(() -> protocol(encryptedGrpc(grpc)), null));
  }

  /** Returns credentials for a port that accepts both encrypted and plain connections. */
  public ServerCredentials either(TlsAcceptor tls) {
    return credentials(
        ConnectionBudget.ENCRYPTED_BYTES,
        grpc ->
            tls.newHandler(
                () -> protocol(encryptedGrpc(grpc)), () -> protocol(plaintextGrpc(grpc))));
  }

  private static Supplier<ChannelHandler> plaintextGrpc(GrpcHttp2ConnectionHandler grpc) {
    return () ->
        new SocketAttribute(InternalProtocolNegotiators.serverPlaintext().newHandler(grpc));
  }

  /** The handshake has already told gRPC about the connection. */
  private static Supplier<ChannelHandler> encryptedGrpc(GrpcHttp2ConnectionHandler grpc) {
    return () -> new SocketAttribute(InternalProtocolNegotiators.grpcNegotiationHandler(grpc));
  }

  private ChannelHandler protocol(Supplier<ChannelHandler> grpc) {
    Supplier<ChannelHandler> batching = () -> new BatchingHandler(grpc.get());
    return http == null ? batching.get() : new FirstBytes(hasGrpc ? batching : null, http);
  }

  private ServerCredentials credentials(
      int connectionBytes, Function<GrpcHttp2ConnectionHandler, ChannelHandler> start) {
    final Budget limit = budget;
    return credentials(
        limit == null
            ? start
            : grpc ->
                new ConnectionBudget(
                    limit.clients().get(), limit.use(), connectionBytes, () -> start.apply(grpc)));
  }

  /**
   * @param start creates the first handler of a connection
   */
  private static ServerCredentials credentials(
      Function<GrpcHttp2ConnectionHandler, ChannelHandler> start) {
    return InternalNettyServerCredentials.create(
        (InternalProtocolNegotiator.ServerFactory)
            new InternalProtocolNegotiator.ServerFactory() {
              @Override
              public InternalProtocolNegotiator.ProtocolNegotiator newNegotiator(
                  ObjectPool<? extends Executor> offloadExecutors) {
                return new Negotiator(start);
              }
            });
  }

  private record Negotiator(Function<GrpcHttp2ConnectionHandler, ChannelHandler> start)
      implements InternalProtocolNegotiator.ProtocolNegotiator {
    @Override
    public AsciiString scheme() {
      return AsciiString.of("http"); // Matters for clients only.
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
      grpc.setCumulator(ExactCumulator.INSTANCE);
      RequestFrames.install(grpc);
      HeaderTableLimit.install(grpc);
      ClosedStreams.install(grpc);
      return FrameLog.turnOff(grpc, start.apply(grpc));
    }

    @Override
    public void close() {
      // All listeners share the certificates.
    }
  }
}
