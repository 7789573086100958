package io.cornerstone.server.boot;

import io.cornerstone.internal.input.Endpoints;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.http.HttpRules;
import io.cornerstone.server.http.HttpServices;
import io.cornerstone.server.http.SharedPort;
import io.cornerstone.server.peer.EventLoops;
import io.cornerstone.server.tls.TlsAcceptor;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers health checks and scrapes on the ports for clients and metrics while an instance has no
 * member. Thread-safe.
 */
final class VacantPorts {
  private final List<URI> urls;
  private final EventLoops loops;
  private final PortSecurity security;
  private final boolean sharesPorts;
  private @Nullable Port port;

  VacantPorts(
      ServerConfig config,
      EventLoops loops,
      Optional<TlsAcceptor> tls,
      Supplier<String> readiness,
      Supplier<String> metrics) {
    final ListenerConfig listeners = config.listeners();
    final HttpRules rules = ClientPorts.rules(config);
    final Lazy<HttpServices> http =
        new Lazy<>(() -> HttpServices.withoutMember(readiness, metrics, rules));
    this.urls =
        Stream.of(listeners.clientUrls(), listeners.httpUrls(), listeners.metricsUrls())
            .flatMap(List::stream)
            .filter(url -> Endpoints.port(url) != 0) // Nobody knows these.
            .toList();
    this.loops = loops;
    this.security =
        new PortSecurity(
            SharedPort.ofHttp(() -> http.get().newConnection())
                .within(() -> http.get().clients(), ClientMemory.Use.CONNECTION),
            tls);
    this.sharesPorts = listeners.sharesPorts();
  }

  /**
   * Idempotent.
   *
   * @throws io.cornerstone.server.ServerStartException if a URL cannot be bound
   */
  synchronized void open() {
    if (port == null) {
      port =
          Port.bind(
              urls,
              loops,
              security::credentials,
              builder -> SharedPort.configure(sharesPorts ? loops.sharingPort(builder) : builder));
      port.open();
    }
  }

  /** Frees the ports. Idempotent. */
  synchronized void close() {
    if (port != null) {
      port.close();
      port = null;
    }
  }
}
