package io.cornerstone.server.boot.instance;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.boot.ClientPorts;
import io.cornerstone.server.boot.port.Lazy;
import io.cornerstone.server.boot.port.Port;
import io.cornerstone.server.boot.port.PortSecurity;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.http.HttpRules;
import io.cornerstone.server.http.HttpServices;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.tls.TlsAcceptor;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Answers health checks and scrapes on the ports for clients and metrics while an instance has no
 * member. Thread-safe.
 */
final class VacantPorts {
  /** URLs with the same rules for HTTP. */
  private record Group(List<URI> urls, PortSecurity security) {}

  private final List<Group> groups;
  private final EventLoops loops;
  private final boolean sharesPorts;
  private final List<Port> ports = new ArrayList<>();

  VacantPorts(
      ServerConfig config,
      EventLoops loops,
      Optional<TlsAcceptor> tls,
      Supplier<String> readiness,
      Supplier<String> metrics) {
    final ListenerConfig listeners = config.listeners();
    final Function<HttpRules, PortSecurity> serving =
        rules -> {
          final Lazy<HttpServices> http =
              new Lazy<>(() -> HttpServices.withoutMember(readiness, metrics, rules));
          return new PortSecurity(
              SharedPort.ofHttp(() -> http.get().newConnection())
                  .within(() -> http.get().clients(), ClientMemory.Use.CONNECTION),
              tls);
        };
    this.groups =
        List.of(
            new Group(
                fixed(
                    Stream.concat(listeners.clientUrls().stream(), listeners.httpUrls().stream())),
                serving.apply(ClientPorts.clientRules(config))),
            new Group(
                fixed(listeners.metricsUrls().stream()),
                serving.apply(ClientPorts.metricsRules(config))));
    this.loops = loops;
    this.sharesPorts = listeners.sharesPorts();
  }

  /** Nobody knows the ports that the system chooses. */
  private static List<URI> fixed(Stream<URI> urls) {
    return urls.filter(url -> Endpoints.port(url) != 0).toList();
  }

  /**
   * Idempotent.
   *
   * @throws io.cornerstone.server.ServerStartException if a URL cannot be bound
   */
  synchronized void open() {
    if (!ports.isEmpty()) {
      return;
    }
    try {
      groups.forEach(group -> ports.add(bind(group)));
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
    ports.forEach(Port::open);
  }

  private Port bind(Group group) {
    return Port.bind(
        group.urls(),
        loops,
        group.security()::credentials,
        builder -> SharedPort.configure(sharesPorts ? loops.sharingPort(builder) : builder));
  }

  /** Frees the ports. Idempotent. */
  synchronized void close() {
    ports.forEach(Port::close);
    ports.clear();
  }
}
