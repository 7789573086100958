package io.cornerstone.cli.proxy;

import io.cornerstone.cli.proxy.cluster.EndpointSync;
import io.cornerstone.cli.proxy.cluster.OwnCalls;
import io.cornerstone.cli.proxy.cluster.ProxyRegistry;
import io.cornerstone.cli.proxy.port.ProxyPages;
import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.library.LibraryCheck;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.env.ThreadScheduler;
import io.cornerstone.server.peer.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A proxy that serves the etcd v3 API to many clients. Their watchers share few watches at the
 * members, their keep-alives share streams, and serializable reads are cached. The members check
 * the token of each client. The proxy stores nothing. Thread-safe.
 *
 * <pre>{@code
 * try (GrpcProxy proxy = GrpcProxy.start(ProxyConfig.DEFAULT.withEndpoints(members));
 *     Client client = Client.connect(proxy.endpoint())) {
 *   client.kv().put("greeting", "hello").join();
 * }
 * }</pre>
 */
public final class GrpcProxy implements AutoCloseable {
  private static final Log log = Log.of(GrpcProxy.class);

  private final ProxyConfig.Settings settings;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final EventLoops loops = EventLoops.start("proxy");
  private final Scheduler scheduler = new ThreadScheduler(this::fail);
  private final ProxyPorts ports;
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile @Nullable Upstreams members;
  private volatile Runnable deregister = () -> {};

  private GrpcProxy(ProxyConfig.Settings settings) {
    this.settings = settings;
    this.ports = new ProxyPorts(settings, loops);
  }

  /**
   * Starts a proxy. It accepts clients when this method returns, and does not wait for a member.
   *
   * @throws IOException with a single line, if a port cannot be bound, or the TLS settings or the
   *     libraries are unusable
   * @throws IllegalArgumentException if there are TLS settings for members and an endpoint does not
   *     use TLS, unless it is loopback or a Unix socket
   */
  public static GrpcProxy start(ProxyConfig config) throws IOException {
    Optional<String> problem = LibraryCheck.problem();
    if (problem.isPresent()) {
      throw new IOException(problem.get());
    }
    GrpcProxy proxy = new GrpcProxy(config.settings);
    try {
      proxy.open();
      return proxy;
    } catch (IOException | RuntimeException e) {
      proxy.close();
      throw e;
    }
  }

  /** Returns the URL for clients, which also serves {@code /metrics} and {@code /health}. */
  public String endpoint() {
    return ports.urls().get(0);
  }

  /** Returns the further URL for metrics and health, if one is configured. */
  public Optional<String> metricsEndpoint() {
    return ports.urls().stream().skip(1).findFirst();
  }

  /**
   * Completes when the proxy is closed. Fails if an internal error has stopped it; it must then
   * still be closed.
   */
  public CompletableFuture<Void> stopped() {
    return stopped.copy();
  }

  /** Removes the registration, closes all connections and ends the threads. Idempotent. */
  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    ports.close();
    deregister.run();
    ports.drain();
    scheduler.close();
    // Clients retry after a lost connection, whereas some give up after a cancelled call.
    loops.dropConnections();
    Optional.ofNullable(members).ifPresent(Upstreams::close);
    loops.close();
    stopped.complete(null);
  }

  private void open() throws IOException {
    Upstreams upstreams = MemberChannels.open(settings, loops, scheduler);
    members = upstreams;
    OwnCalls calls = new OwnCalls(upstreams, settings.credentials);
    ProxyServices services = new ProxyServices(settings, upstreams, scheduler, new SystemClock());
    ports.bind(services, new ProxyPages(services.metrics(), calls::checkHealth), scheduler);
    for (URI member : upstreams.urls()) {
      if (isOwnAddress(member)) {
        throw new IOException("endpoint " + member + " is the address of the proxy itself");
      }
    }
    SerialExecutor control = scheduler.serial("proxy-control");
    upstreams.startProbes(control);
    upstreams.chooseCluster(control);
    if (!settings.endpointSyncInterval.isZero()) {
      control.execute(
          new EndpointSync(
                  upstreams,
                  calls,
                  control,
                  settings.endpointSyncInterval,
                  !settings.memberTls.equals(TlsFiles.DEFAULT),
                  this::isOwnAddress)
              ::start);
    }
    advertise(services, calls, control);
    services.start();
    ports.open();
    log.info(
        "listening for gRPC proxy client requests: address={} endpoints={}",
        endpoint(),
        upstreams.urls());
    metricsEndpoint()
        .ifPresent(url -> log.info("gRPC proxy listening for metrics: address={}", url));
  }

  /** A proxy that is its own member would forward each call without end. */
  private boolean isOwnAddress(URI member) {
    URI own = URI.create(endpoint());
    InetAddress target =
        Endpoints.port(member) == own.getPort()
            ? new InetSocketAddress(Endpoints.requireHost(member), Endpoints.port(member))
                .getAddress()
            : null;
    if (target == null) {
      return false;
    }
    try {
      InetAddress bound = InetAddress.getByName(own.getHost());
      // A connection to the wildcard address reaches the local host.
      return target.equals(bound)
          || (target.isAnyLocalAddress()
              && (bound.isLoopbackAddress() || bound.isAnyLocalAddress()))
          || (bound.isAnyLocalAddress()
              && (target.isLoopbackAddress() || NetworkInterface.getByInetAddress(target) != null));
    } catch (IOException e) {
      log.debug("cannot compare an endpoint with the local addresses: endpoint={}", member, e);
      return false;
    }
  }

  private void advertise(ProxyServices services, OwnCalls calls, SerialExecutor control) {
    if (!settings.resolverPrefix.isEmpty()) {
      ProxyRegistry registry =
          new ProxyRegistry(calls, control, settings.resolverPrefix, settings.resolverTtl, self());
      services.listInsteadOfMembers(registry::list);
      control.execute(registry::start);
      deregister =
          () -> {
            control.close();
            registry.leave();
          };
    } else if (!settings.advertisedUrl.isEmpty()) {
      List<Member> self = List.of(self());
      services.listInsteadOfMembers(() -> CompletableFuture.completedFuture(self));
    }
  }

  private Member self() {
    return Member.newBuilder()
        .setName(hostName())
        .addClientURLs(settings.advertisedUrl.isEmpty() ? endpoint() : settings.advertisedUrl)
        .build();
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "grpc-proxy"; // Clients ignore members without a name.
    }
  }

  /** After a bug, watchers could miss events without noticing. So all clients must go elsewhere. */
  private void fail(String thread, Throwable failure) {
    log.error("internal error, the proxy stops: thread={}", thread, failure);
    if (!isClosed.get()) {
      ports.close();
      loops.dropConnections();
      stopped.completeExceptionally(failure);
    }
  }
}
