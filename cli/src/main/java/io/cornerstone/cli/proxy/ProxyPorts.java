package io.cornerstone.cli.proxy;

import io.cornerstone.cli.proxy.port.ProxyPages;
import io.cornerstone.cli.proxy.port.ProxyTls;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.boot.CallerCheck;
import io.cornerstone.server.boot.SecurityWarnings;
import io.cornerstone.server.boot.port.LateServices;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.peer.AcceptGate;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.rpc.RpcServices;
import io.cornerstone.server.tls.TlsAcceptor;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The listeners of a proxy. */
final class ProxyPorts {
  private static final long CLOSE_MILLIS = 200;

  // In rounds of CLOSE_MILLIS; the times are those of a member.
  private static final int SERVING_ROUNDS = 10;
  private static final int LAST_ANSWERS_ROUNDS = 5;

  private final ProxyConfig.Settings settings;
  private final EventLoops loops;
  private final AcceptGate gate = new AcceptGate();
  private final List<Server> servers = new ArrayList<>();
  private final List<String> urls = new ArrayList<>();
  private @Nullable ClientMemory clients; // Null until the ports are bound.

  ProxyPorts(ProxyConfig.Settings settings, EventLoops loops) {
    this.settings = settings;
    this.loops = loops;
  }

  /** Binds the ports. Connections wait until {@link #open}. */
  void bind(ProxyServices services, ProxyPages pages, Scheduler scheduler) throws IOException {
    clients = services.clients();
    TlsConfig tls = settings.clientTls;
    boolean checksClients =
        tls.trustedCaFile().isPresent() || !tls.trustedCas().isEmpty() || tls.requiresCertificate();
    // Client certificate settings also enable TLS, so a missing server certificate is an error.
    boolean hasTls =
        tls.identity().isPresent() || tls.selfSignedValidity().isPresent() || checksClients;
    List<URI> wanted =
        Stream.of((hasTls ? "https://" : "http://") + settings.listenAddress, settings.metricsUrl)
            .filter(url -> !url.isEmpty())
            .map(ProxyConfig::listenUrl)
            .toList();
    Optional<TlsAcceptor> acceptor;
    try {
      CallerCheck.checkProxy(tls, wanted.get(0), wanted.subList(1, wanted.size()));
      acceptor = ProxyTls.acceptor(tls, wanted, settings.dataDir, scheduler);
    } catch (ServerStartException e) {
      throw new IOException(e.getMessage(), e);
    }
    for (URI url : wanted) {
      SharedPort port =
          servers.isEmpty()
              ? SharedPort.ofBoth(pages::newConnection).within(services::clients, Use.CONNECTION)
              : SharedPort.ofHttp(pages::newConnection)
                  .within(services::clients, Use.SPARE_CONNECTION);
      bind(
          url,
          url.getScheme().equals("https")
              ? port.encrypted(acceptor.orElseThrow())
              : port.plaintext(),
          services.definitions());
    }
    SecurityWarnings.ofProxy(tls, wanted.get(0), wanted.subList(1, wanted.size())).log();
  }

  private void bind(URI url, ServerCredentials credentials, List<ServerServiceDefinition> services)
      throws IOException {
    LateServices registry = new LateServices(); // Refuses unknown methods with etcd's texts.
    registry.serve(services);
    try {
      SocketAddress address =
          new InetSocketAddress(InetAddress.getByName(url.getHost()), url.getPort());
      Server server =
          configure(loops.server(address, credentials, gate))
              .fallbackHandlerRegistry(registry)
              .build()
              .start();
      servers.add(server);
      urls.add(url.getScheme() + "://" + url.getHost() + ":" + server.getPort());
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on "
              + url
              + ": "
              + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
          e);
    }
  }

  private NettyServerBuilder configure(NettyServerBuilder builder) {
    LimitConfig limits = settings.clientLimits;
    if (limits.pingInterval().isZero() || limits.pingTimeout().isZero()) {
      builder.keepAliveTime(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    } else {
      builder
          .keepAliveTime(limits.pingInterval().toNanos(), TimeUnit.NANOSECONDS)
          .keepAliveTimeout(limits.pingTimeout().toNanos(), TimeUnit.NANOSECONDS);
    }
    return RpcServices.configure(SharedPort.configure(builder), limits.requestBytesMax())
        .maxConcurrentCallsPerConnection(limits.callsPerConnectionMax())
        .permitKeepAliveTime(limits.clientPingIntervalMin().toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Returns the URL for clients, followed by that for metrics if there is one. */
  List<String> urls() {
    return urls;
  }

  void open() {
    gate.open();
  }

  /**
   * After {@link #close}, waits until the open unary calls are answered, or refused without an
   * effect.
   */
  void drain() {
    if (clients != null) {
      awaitCalls(clients, SERVING_ROUNDS - 1);
      clients.refuseLargeRequests();
      awaitCalls(clients, LAST_ANSWERS_ROUNDS);
    }
  }

  private void awaitCalls(ClientMemory open, int rounds) {
    for (int round = 0; round < rounds && open.hasCalls(); round++) {
      awaitEnd();
    }
  }

  /** Asks clients to connect elsewhere, and waits briefly for calls in progress. */
  void close() {
    servers.forEach(Server::shutdown);
    awaitEnd();
  }

  private void awaitEnd() {
    try {
      for (Server server : servers) {
        server.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
