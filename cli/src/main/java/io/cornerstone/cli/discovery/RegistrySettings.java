package io.cornerstone.cli.discovery;

import io.cornerstone.internal.net.Endpoints;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Connection settings for a registry.
 *
 * @param endpoints client endpoints of the cluster that holds the registry: {@code
 *     http://host:port}, {@code https://host:port} or {@code host:port}; tried in order
 * @param token name of the new cluster in the registry
 * @param dialTimeout timeout for a connection. Default 2 s.
 * @param requestTimeout timeout of a request. Default 5 s.
 * @param keepAliveTime idle time before a keepalive ping; gRPC raises it to at least 10 s. Default
 *     2 s.
 * @param keepAliveTimeout time to wait for the answer to a ping before the connection is closed.
 *     Default 6 s.
 * @param tls TLS settings; if empty, only endpoints with https use TLS
 * @param user user name, or name:password if the password is empty; empty for no authentication
 * @param password password of the user
 */
public record RegistrySettings(
    List<String> endpoints,
    String token,
    Duration dialTimeout,
    Duration requestTimeout,
    Duration keepAliveTime,
    Duration keepAliveTimeout,
    Optional<Tls> tls,
    String user,
    String password) {

  /**
   * TLS settings. An empty string means not set.
   *
   * @param certificateFile path of the client certificate
   * @param keyFile path of its key
   * @param authorityFile path of the CA certificate that verifies the registry; if empty, the JVM's
   *     default trust store is used
   * @param isUnchecked whether any certificate of the registry is accepted; for tests
   */
  public record Tls(
      String certificateFile, String keyFile, String authorityFile, boolean isUnchecked) {
    public static final Tls DEFAULT = new Tls("", "", "", false);
  }

  public RegistrySettings {
    endpoints = List.copyOf(endpoints);
  }

  /** Returns settings with etcd's timeouts, without TLS and authentication. */
  public static RegistrySettings of(List<String> endpoints, String token) {
    return new RegistrySettings(
        endpoints,
        token,
        Duration.ofSeconds(2),
        Duration.ofSeconds(5),
        Duration.ofSeconds(2),
        Duration.ofSeconds(6),
        Optional.empty(),
        "",
        "");
  }

  /**
   * Returns an endpoint for a message, with dots for a login. A comma in a password splits its
   * endpoint, so a login in any of them counts.
   */
  String shown(String endpoint) {
    return endpoints.stream().anyMatch(one -> one.contains("@"))
        ? Endpoints.printable(endpoint)
        : endpoint;
  }

  /** Leaves out the password, since this text may be logged. */
  @Override
  public String toString() {
    return "RegistrySettings["
        + String.join(",", endpoints.stream().map(this::shown).toList())
        + "]";
  }
}
