package io.cornerstone.server.boot;

import io.cornerstone.client.internal.local.LocalPort;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.boot.port.Lazy;
import io.cornerstone.server.boot.port.Port;
import io.cornerstone.server.boot.port.PortSecurity;
import io.cornerstone.server.boot.runtime.CloseableStack;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ClientMemory.Use;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SystemClock;
import io.cornerstone.server.http.HttpExtension;
import io.cornerstone.server.http.HttpRules;
import io.cornerstone.server.http.HttpServices;
import io.cornerstone.server.http.RebindingGuard;
import io.cornerstone.server.http.Route;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.metrics.ServerMetrics;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.rpc.LoginOptions;
import io.cornerstone.server.rpc.LongCalls;
import io.cornerstone.server.rpc.RpcServices;
import io.cornerstone.server.rpc.SlowCalls;
import io.cornerstone.server.rpc.budget.RequestBudget;
import io.cornerstone.server.tls.TlsAcceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The listeners for clients and for metrics. The client URLs serve gRPC, and also HTTP unless
 * separate URLs for HTTP are configured.
 */
public final class ClientPorts {
  private final ServerConfig config;
  private final EventLoops loops;
  private final Optional<TlsAcceptor> tls;
  private final ServerMetrics instruments;
  private final LongCalls longCalls = new LongCalls();
  // Set before any connection is accepted.
  private final AtomicReference<Lazy<HttpServices>> http = new AtomicReference<>();
  private final AtomicReference<Lazy<HttpServices>> metricsHttp = new AtomicReference<>();
  private final AtomicReference<ClientMemory> memory = new AtomicReference<>();
  private final Port clients;
  private final Port httpClients;
  private final Port metrics;
  private final LocalPort local;
  private volatile Optional<HttpExtension> extension = Optional.empty();

  /**
   * Binds all URLs. Connections are accepted later: those for metrics after {@link #serve}, those
   * of clients after {@link #open}.
   *
   * @param tls accepts the connections to {@code https} URLs; empty if there is none
   * @param opened receives the bound listeners
   * @throws io.cornerstone.server.ServerStartException if a URL cannot be bound
   */
  ClientPorts(
      ServerConfig config,
      EventLoops loops,
      Optional<TlsAcceptor> tls,
      ServerMetrics instruments,
      CloseableStack opened) {
    this.config = config;
    this.loops = loops;
    this.tls = tls;
    this.instruments = instruments;
    final ListenerConfig listeners = config.listeners();
    this.clients =
        listeners.httpUrls().isEmpty()
            ? bind(
                listeners.clientUrls(),
                counted(SharedPort.ofBoth(() -> connection(http)), Use.CONNECTION),
                opened)
            : bindForGrpc(listeners.clientUrls(), opened);
    this.httpClients =
        bind(
            listeners.httpUrls(),
            counted(SharedPort.ofHttp(() -> connection(http)), Use.CONNECTION),
            opened);
    this.metrics =
        bind(
            listeners.metricsUrls(),
            counted(SharedPort.ofHttp(() -> connection(metricsHttp)), Use.SPARE_CONNECTION),
            opened);
    this.local =
        new LocalPort(
            clients::methodOrRefusal,
            RequestBudget.LOCAL_TRACERS,
            RpcServices.messageBytesMax(config.limits().requestBytesMax()));
  }

  private SharedPort counted(SharedPort port, Use use) {
    return port.within(() -> Objects.requireNonNull(memory.get()), use);
  }

  private static ChannelHandler connection(AtomicReference<Lazy<HttpServices>> services) {
    return Objects.requireNonNull(services.get(), "a connection before the services")
        .get()
        .newConnection();
  }

  private Port bind(List<URI> urls, SharedPort protocols, CloseableStack opened) {
    final Port port =
        Port.bind(
            urls,
            loops,
            new PortSecurity(protocols, tls)::credentials,
            builder -> SharedPort.configure(configure(builder)));
    opened.push(port::close);
    return port;
  }

  private Port bindForGrpc(List<URI> urls, CloseableStack opened) {
    final PortSecurity security =
        new PortSecurity(counted(SharedPort.ofGrpc(), Use.CONNECTION), tls);
    final Port port = Port.bind(urls, loops, security::credentials, this::configure);
    opened.push(port::close);
    return port;
  }

  private NettyServerBuilder configure(NettyServerBuilder builder) {
    final LimitConfig limits = config.limits();
    RpcServices.configure(builder, limits.requestBytesMax())
        .maxConcurrentCallsPerConnection(limits.callsPerConnectionMax())
        .addStreamTracerFactory(instruments.bytes());
    Port.configurePings(builder, limits);
    return config.listeners().sharesPorts() ? loops.sharingPort(builder) : builder;
  }

  List<URI> urls() {
    return clients.urls();
  }

  LocalPort local() {
    return local;
  }

  /** Returns a method for clients on another port; null unless the ports take calls. */
  public @Nullable ServerMethodDefinition<?, ?> methodIfOpen(String fullMethodName) {
    return LocalPort.isOpen(local) ? clients.method(fullMethodName) : null;
  }

  List<URI> httpUrls() {
    return httpClients.urls();
  }

  List<URI> metricsUrls() {
    return metrics.urls();
  }

  /**
   * Sets the services, and accepts connections for metrics and health. Each service is built at its
   * first use, since an embedded member never needs most of them.
   *
   * @param passwordThreads run the hashing of passwords
   * @param readiness a further check of {@code /readyz}
   * @param needsLeader false if {@code /readyz} with that check passes without a leader
   */
  void serve(
      RunningMember member,
      List<Executor> passwordThreads,
      Optional<Supplier<String>> readiness,
      boolean needsLeader) {
    final RpcServices rpc =
        new RpcServices(
            member,
            config.raft().electionTimeout(),
            instruments.calls(),
            longCalls,
            new LoginOptions(
                passwordThreads,
                config.access().bcryptCost(),
                config.clientTls().requiresCertificate()));
    memory.set(member.limits().memory().clients());
    final SlowCalls slow =
        new SlowCalls(
            member, new SystemClock(), config.limits().slowCallThreshold(), member.background());
    final Map<String, Supplier<ServerServiceDefinition>> services = new HashMap<>();
    for (String name : RpcServices.NAMES) {
      services.put(name, new Lazy<>(() -> ServerInterceptors.intercept(rpc.create(name), slow)));
    }
    instruments.begin(services.values());
    clients.serve(services);
    final UnaryOperator<HttpServices> withReadiness =
        routes -> {
          readiness.ifPresent(
              check -> routes.addReadiness(member, instruments, check, needsLeader));
          return routes;
        };
    http.set(new Lazy<>(() -> withReadiness.apply(forClients(member, clientRules(config)))));
    metricsHttp.set(
        new Lazy<>(() ->
            withReadiness.apply(
                HttpServices.metricsAlone(member, instruments, metricsRules(config)))));
    metrics.open();
  }

  private HttpServices forClients(RunningMember member, HttpRules rules) {
    final HttpServices services =
        config.http().hasJsonGateway()
            ? new HttpServices(member, this::localMethod, instruments, rules)
            : HttpServices.withoutGateway(member, instruments, rules);
    extension.ifPresent(present -> services.add(present, extensionGuard()));
    return services;
  }

  /** The user's list of hosts replaces the guard, also if it allows all. */
  private UnaryOperator<Route.Handler> extensionGuard() {
    if (ServerAccess.get().areHostsChosen(config.http())) {
      return UnaryOperator.identity();
    }
    final ListenerConfig on = config.listeners();
    final List<URI> own =
        Stream.of(
                on.clientUrls(),
                on.advertisedClientUrls(),
                on.httpUrls(),
                on.metricsUrls(),
                on.peerUrls(),
                on.advertisedPeerUrls())
            .flatMap(List::stream)
            .toList();
    return new RebindingGuard(own)::around;
  }

  /** Adds the HTTP endpoints of the seams. Call it between {@link #serve} and {@link #open}. */
  void extend(ServerSeams seams, RunningMember member, Scheduler scheduler) {
    extension =
        seams.httpExtension(
            new HttpExtension.Host(member, this::localMethod, scheduler, instruments::text));
  }

  private @Nullable ServerMethodDefinition<?, ?> localMethod(String fullMethodName) {
    final ServerMethodDefinition<?, ?> method = clients.method(fullMethodName);
    return method == null ? null : RpcServices.withGeneratedTypes(method);
  }

  /** Accepts connections of clients. Requires {@link #serve}. Idempotent. */
  void open() {
    clients.open();
    httpClients.open();
  }

  public static HttpRules clientRules(ServerConfig config) {
    return metricsRules(config).refusingPages();
  }

  public static HttpRules metricsRules(ServerConfig config) {
    // JSON encodes bytes in base64, which is a third longer.
    return new HttpRules(
        config.http().allowedHosts(),
        config.http().corsOrigins(),
        2 * config.limits().requestBytesMax());
  }

  /**
   * Asks clients to connect elsewhere, and ends calls that would not end by themselves. Calls that
   * the member is about to answer continue.
   */
  void leave() {
    clients.leave(); // First, so that no client resumes a stream on a connection that closes.
    httpClients.leave();
    local.leave();
    longCalls.stop();
    extension.ifPresent(HttpExtension::leave);
  }

  /** After {@link #leave}, completes when all gRPC calls that clients had sent have begun here. */
  CompletableFuture<Void> lastCallsArrived() {
    return clients.lastCallsArrived();
  }

  /** Ends all calls and closes the listeners. */
  void close() {
    leave();
    clients.close();
    httpClients.close();
    metrics.close();
    local.close();
  }
}
