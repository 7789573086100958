package io.cornerstone.server.boot.port;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ServerStartException;
import io.cornerstone.server.http.MethodLookup;
import io.cornerstone.server.peer.AcceptGate;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.peer.SocketFiles;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The listeners for one kind of caller: clients, or other members. */
public final class Port {
  /**
   * Clients usually disconnect within milliseconds; the event loops close the other connections.
   */
  private static final long CLOSE_MILLIS = 200;

  private final List<Server> servers;
  private final List<URI> urls;
  private final LateServices services;
  private final EventLoops loops;
  private final AcceptGate gate;

  private Port(
      List<Server> servers,
      List<URI> urls,
      LateServices services,
      EventLoops loops,
      AcceptGate gate) {
    this.servers = servers;
    this.urls = urls;
    this.services = services;
    this.loops = loops;
    this.gate = gate;
  }

  /**
   * Binds all URLs. Connections wait until {@link #open}. An {@code http} and an {@code https} URL
   * with the same address share a socket.
   *
   * @param credentials creates the credentials of a socket, which negotiate the protocol of each
   *     connection, from the schemes of its URLs
   * @throws ServerStartException if a URL cannot be bound; the message names it
   */
  public static Port bind(
      List<URI> wanted,
      EventLoops loops,
      Function<Set<String>, ServerCredentials> credentials,
      UnaryOperator<NettyServerBuilder> settings) {
    final LateServices services = new LateServices();
    final AcceptGate gate = new AcceptGate();
    final List<Server> servers = new ArrayList<>();
    final List<URI> bound = new ArrayList<>();
    try {
      for (URI url : wanted) {
        final int same = firstWithSameAddress(wanted, url);
        if (same < bound.size()) {
          bound.add(url);
          continue;
        }
        final ServerCredentials negotiating = credentials.apply(schemes(wanted, url));
        final NettyServerBuilder builder =
            SocketFiles.isSocketFile(url)
                ? loops.server(freeFile(url), negotiating, gate)
                : loops.server(address(url), negotiating, gate);
        final Server server = settings.apply(builder).fallbackHandlerRegistry(services).build();
        start(server, url);
        servers.add(server);
        bound.add(boundUrl(url, server));
      }
    } catch (RuntimeException e) {
      servers.forEach(Server::shutdownNow);
      throw e;
    }
    return new Port(servers, bound, services, loops, gate);
  }

  private static Set<String> schemes(List<URI> all, URI url) {
    return all.stream()
        .filter(other -> isSameAddress(url, other))
        .map(URI::getScheme)
        .collect(Collectors.toSet());
  }

  private static int firstWithSameAddress(List<URI> all, URI url) {
    int first = 0;
    while (!isSameAddress(url, all.get(first))) {
      first++;
    }
    return first;
  }

  /** With port 0, each URL has a port of its own. */
  private static boolean isSameAddress(URI one, URI other) {
    return one == other
        || (Endpoints.port(one) > 0
            && !SocketFiles.isSocketFile(one)
            && !SocketFiles.isSocketFile(other)
            && one.getAuthority().equals(other.getAuthority()));
  }

  /** Returns the URLs, with the port that was bound instead of port 0. */
  public List<URI> urls() {
    return urls;
  }

  /** Returns a method of the services; null if there is none of this name. */
  public @Nullable ServerMethodDefinition<?, ?> method(String fullMethodName) {
    return services.find(fullMethodName);
  }

  /** Returns the method of this name, or one that refuses the call. */
  public ServerMethodDefinition<?, ?> methodOrRefusal(String fullMethodName) {
    return services.lookupMethod(fullMethodName, null);
  }

  /** Sets the services. Until then, an open port refuses all calls. */
  public void serve(List<ServerServiceDefinition> definitions) {
    services.serve(definitions);
  }

  /** As {@link #serve(List)}, for services that are built at their first call. */
  public void serve(Map<String, Supplier<ServerServiceDefinition>> byName) {
    services.serve(byName);
  }

  /** Sets where the methods are found that the services lack. */
  public void alsoServe(MethodLookup more) {
    services.alsoServe(more);
  }

  /** Accepts the waiting connections and all later ones. Idempotent. */
  public void open() {
    gate.open();
  }

  /** Sets when the server pings an idle client, and how often a client may ping. */
  public static NettyServerBuilder configurePings(NettyServerBuilder builder, LimitConfig limits) {
    final boolean pings = !limits.pingInterval().isZero() && !limits.pingTimeout().isZero();
    if (pings) {
      builder
          .keepAliveTime(limits.pingInterval().toNanos(), TimeUnit.NANOSECONDS)
          .keepAliveTimeout(limits.pingTimeout().toNanos(), TimeUnit.NANOSECONDS);
    } else {
      builder.keepAliveTime(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    }
    return builder
        .permitKeepAliveTime(limits.clientPingIntervalMin().toNanos(), TimeUnit.NANOSECONDS)
        .permitKeepAliveWithoutCalls(false);
  }

  /** Refuses new connections and asks clients to connect elsewhere; open calls continue. */
  public void leave() {
    if (servers.isEmpty()) {
      return; // A look at the connections would start each event loop.
    }
    if (shutDown(Server::shutdown)) {
      loops.closeConnections(gate); // The servers do the same, but do not report the end.
    }
  }

  /**
   * Returns false if a network thread has died, for which gRPC would wait for ever. Closing the
   * event loops frees the port then.
   */
  private boolean shutDown(Consumer<Server> how) {
    if (gate.isOrphaned()) {
      services.serve(List.of()); // gRPC keeps a server that has not ended, but not the member.
      return false;
    }
    servers.forEach(how);
    return true;
  }

  /** After {@link #leave}, completes when all calls that clients had sent have begun here. */
  public CompletableFuture<Void> lastCallsArrived() {
    return loops.lastCallsArrived(gate);
  }

  /**
   * Waits briefly until all calls have ended. Does not cancel the others: the event loops close
   * their connections, after which clients retry, whereas a cancelled call fails.
   */
  public void close() {
    leave();
    awaitEnd();
  }

  /** Ends all connections, and goes on listening. */
  public void dropConnections() {
    loops.dropConnections(gate);
  }

  /** Cancels all calls. For other members, which retry after any failure. */
  public void closeNow() {
    var _ = shutDown(Server::shutdownNow);
    awaitEnd();
  }

  private void awaitEnd() {
    for (Server server : servers) {
      try {
        server.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    urls.stream().filter(SocketFiles::isSocketFile).forEach(SocketFiles::delete);
  }

  private static Path freeFile(URI url) {
    try {
      return SocketFiles.free(url);
    } catch (IOException e) {
      throw new ServerStartException("cannot listen on " + url + ": " + e.getMessage(), e);
    }
  }

  private static SocketAddress address(URI url) {
    try {
      return new InetSocketAddress(
          InetAddress.getByName(Endpoints.requireHost(url)), Endpoints.port(url));
    } catch (UnknownHostException e) {
      throw new ServerStartException("cannot listen on " + url + ": unknown host", e);
    }
  }

  private static void start(Server server, URI url) {
    try {
      server.start();
    } catch (IOException e) {
      final Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new ServerStartException(
          "cannot listen on " + url + ": " + firstLine(cause.getMessage()), e);
    }
  }

  private static String firstLine(@Nullable String message) {
    return message == null
        ? "unknown reason"
        : message.lines().findFirst().orElse("unknown reason");
  }

  private static URI boundUrl(URI url, Server server) {
    return SocketFiles.isSocketFile(url)
        ? url
        : URI.create(url.getScheme() + "://" + Endpoints.requireHost(url) + ":" + server.getPort());
  }
}
