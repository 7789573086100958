package io.cornerstone.server.tls;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.tls.Reloaded;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.Warnings;
import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Opens encrypted connections to other members. Thread-safe. */
public final class TlsDialer {
  private static final ServerLog log = ServerLog.of(TlsDialer.class);
  private static final int HTTPS_PORT = 443;

  private final Reloaded<SslContext> context;
  private final TlsThreads threads;
  private final boolean verifiesServers;
  private final Warnings failures;
  private final Warnings abandoned; // As when a peer starts or stops, so only information.

  /**
   * Reads the certificates.
   *
   * @throws IOException if a file cannot be read
   * @throws GeneralSecurityException if a file has invalid content
   */
  public TlsDialer(TlsSettings settings, TlsThreads threads)
      throws IOException, GeneralSecurityException {
    this(settings, threads, log::warn);
  }

  /**
   * @param failures receives the lines about failed connections
   */
  TlsDialer(TlsSettings settings, TlsThreads threads, Consumer<String> failures)
      throws IOException, GeneralSecurityException {
    this.context = Contexts.reloaded(Contexts.ofClient(settings));
    NamedSuites.check(settings, context.get(), "calls to members");
    this.threads = threads;
    this.verifiesServers = settings.rules().verifiesServers();
    this.failures = new Warnings(threads.background(), failures);
    this.abandoned = new Warnings(threads.background(), log::info);
  }

  /**
   * Returns credentials for gRPC channels. Each connection uses the certificates that the files
   * contain when it is opened.
   *
   * @param serverName name for which certificates must be valid; null for the called host
   */
  public ChannelCredentials credentials(@Nullable String serverName) {
    return InternalNettyChannelCredentials.create(
        new InternalProtocolNegotiator.ClientFactory() {
          @Override
          public InternalProtocolNegotiator.ProtocolNegotiator newNegotiator() {
            return new Negotiator(serverName);
          }

          @Override
          public int getDefaultPort() {
            return HTTPS_PORT;
          }
        });
  }

  private final class Negotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
    private final @Nullable String serverName;

    Negotiator(@Nullable String serverName) {
      this.serverName = serverName;
    }

    @Override
    public AsciiString scheme() {
      return AsciiString.of("https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
      return InternalProtocolNegotiators.waitUntilActiveHandler(
          new Dial(grpc, serverName), grpc.getNegotiationLogger());
    }

    @Override
    public void close() {
      // All members share the context.
    }
  }

  /** Begins the handshake when the connection exists. */
  private final class Dial extends ChannelInboundHandlerAdapter implements Handshake.Outcome {
    private final GrpcHttp2ConnectionHandler grpc;
    private final URI authority;
    private final String verifiedName;

    Dial(GrpcHttp2ConnectionHandler grpc, @Nullable String serverName) {
      this.grpc = grpc;
      this.authority = URI.create("https://" + grpc.getAuthority());
      final String host =
          Endpoints.requireHost(authority).replaceAll("[\\[\\]]", ""); // Of an IPv6 address.
      this.verifiedName = serverName == null ? host : serverName;
    }

    /** Called with gRPC's event that starts its handlers. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      context
          .pipeline()
          .addAfter(
              context.name(),
              null,
              new Handshake(this, () -> InternalProtocolNegotiators.grpcNegotiationHandler(grpc)));
      context.pipeline().replace(this, null, newSslHandler(context));
    }

    private SslHandler newSslHandler(ChannelHandlerContext context) {
      final SslHandler handler =
          TlsDialer.this
              .context
              .get()
              .newHandler(
                  context.alloc(), verifiedName, Endpoints.port(authority), threads.handshakes());
      final SSLEngine engine = handler.engine();
      final SSLParameters parameters = engine.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm(verifiesServers ? "HTTPS" : "");
      engine.setSSLParameters(parameters);
      return handler;
    }

    @Override
    public void succeeded(Channel channel, SSLSession session, Runnable accept) {
      final String name = channel.pipeline().context(SslHandler.class).name();
      channel.pipeline().addAfter(name, null, new LateRefusal(this));
      accept.run();
    }

    @Override
    public void failed(ChannelHandlerContext context, Throwable cause) {
      report(cause);
      context.fireExceptionCaught(cause);
    }

    private void report(Throwable cause) {
      final Warnings lines = HandshakeErrors.isAbandoned(cause) ? abandoned : failures;
      lines.report(
          0,
          () ->
              "cannot connect to peer by TLS: peer=%s error=%s"
                  .formatted(authority.getAuthority(), HandshakeErrors.reason(cause)));
    }

    @Override
    public void closed() {
      // gRPC connects again.
    }
  }

  /**
   * Logs the refusal of our certificate. With TLS 1.3, it arrives after the handshake has ended on
   * this side, instead of the first data.
   */
  private static final class LateRefusal extends ChannelInboundHandlerAdapter {
    private final Dial dial;

    LateRefusal(Dial dial) {
      this.dial = dial;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
      context.fireChannelRead(data);
      context.pipeline().remove(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      dial.report(cause);
      context.fireExceptionCaught(cause);
    }
  }
}
