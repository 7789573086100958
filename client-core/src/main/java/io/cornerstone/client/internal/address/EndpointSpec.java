package io.cornerstone.client.internal.address;

import io.cornerstone.client.TlsFiles;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.FileNames;
import io.cornerstone.internal.text.Printable;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A configured endpoint: one address, or a name that is resolved to several. */
public sealed interface EndpointSpec {
  /** etcd's client port, the default for names without a port. */
  int DEFAULT_PORT = 2379;

  /** One address. */
  record Fixed(Address address) implements EndpointSpec {
    @Override
    public String toString() {
      return address.toString();
    }
  }

  /** All addresses of a host name, with the same port. */
  record HostName(NameServer server, String name, int port, boolean isTls) implements EndpointSpec {
    @Override
    public String toString() {
      return (isTls ? "dns+https://" : "dns://") + server + "/" + name + ":" + port;
    }
  }

  /**
   * The members that the SRV records of a domain list.
   *
   * @param needsTls whether the records of ports without encryption are ignored
   */
  record ServiceName(NameServer server, String domain, boolean needsTls) implements EndpointSpec {
    @Override
    public String toString() {
      return "srv://" + server + "/" + domain;
    }
  }

  /**
   * The name server to query.
   *
   * @param address host and port; empty for the name servers of the platform
   */
  record NameServer(Optional<String> address) {
    @Override
    public String toString() {
      return address.orElse("");
    }
  }

  /**
   * Parses an endpoint of a client with these TLS files. If it has any, {@code host:port} is
   * encrypted, as with etcdctl, and so are the members of a domain: it must not send its password
   * in plain text.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static EndpointSpec parse(String endpoint, TlsFiles tls) {
    EndpointSpec spec = parse(withScheme(endpoint, tls));
    return spec instanceof ServiceName service && !tls.equals(TlsFiles.DEFAULT)
        ? new ServiceName(service.server, service.domain, true)
        : spec;
  }

  /** Adds the scheme that a client with these TLS files uses for an endpoint without one. */
  static String withScheme(String endpoint, TlsFiles tls) {
    return Endpoints.withScheme(Endpoints.clean(endpoint), !tls.equals(TlsFiles.DEFAULT));
  }

  /**
   * Parses an endpoint; {@code host:port} is not encrypted.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static EndpointSpec parse(String endpoint) {
    URI uri = uri(endpoint);
    String scheme = uri.getScheme() == null || uri.isOpaque() ? "" : uri.getScheme();
    return switch (scheme) {
      case "http" -> new Fixed(tcp(endpoint, uri, false));
      case "https" -> new Fixed(tcp(endpoint, uri, true));
      case "unix" -> new Fixed(unixSocket(endpoint, uri));
      case "dns" -> hostName(endpoint, uri, false);
      case "dns+https" -> hostName(endpoint, uri, true);
      case "srv" -> serviceName(endpoint, uri);
      default ->
          throw malformed(endpoint, "the scheme must be http, https, unix, dns, dns+https or srv");
    };
  }

  /**
   * Parses an endpoint that must be a single address.
   *
   * @throws IllegalArgumentException if it is malformed, or a name that has to be resolved
   */
  static Address parseAddress(String endpoint) {
    if (parse(endpoint) instanceof Fixed fixed) {
      return fixed.address;
    }
    throw malformed(endpoint, "the endpoint of one member is needed, not a name for several");
  }

  private static URI uri(String endpoint) {
    try {
      return new URI(
          Endpoints.withScheme(Endpoints.withoutIpv4Brackets(Endpoints.clean(endpoint)), false));
    } catch (URISyntaxException e) {
      // The JDK takes the bracket of a list for that of an IPv6 address.
      throw malformed(
          endpoint, Endpoints.listHint(endpoint).isEmpty() ? e.getReason() : "not a URL");
    }
  }

  private static Address.Tcp tcp(String endpoint, URI uri, boolean isTls) {
    if (Endpoints.host(uri) == null || !isPort(Endpoints.port(uri))) {
      throw malformed(endpoint, "a host and a port from 1 to 65535 are needed");
    }
    return new Address.Tcp(Endpoints.requireHost(uri), Endpoints.port(uri), isTls);
  }

  private static Address.UnixSocket unixSocket(String endpoint, URI uri) {
    if (uri.getAuthority() != null || uri.getPath().length() < 2) {
      throw malformed(endpoint, "an absolute path is needed, as in unix:///run/etcd.sock");
    }
    return new Address.UnixSocket(FileNames.printablePath(uri.getPath()));
  }

  private static HostName hostName(String endpoint, URI uri, boolean isTls) {
    URI name = uri("http://" + withoutSlash(uri));
    int port = Endpoints.port(name) == -1 ? DEFAULT_PORT : Endpoints.port(name);
    if (Endpoints.host(name) == null || !isPort(port) || !name.getPath().isEmpty()) {
      throw malformed(endpoint, "a name is needed, as in dns:///etcd.example.com:2379");
    }
    return new HostName(server(uri.getAuthority()), Endpoints.requireHost(name), port, isTls);
  }

  private static ServiceName serviceName(String endpoint, URI uri) {
    String path = withoutSlash(uri);
    String domain = path.isEmpty() ? uri.getAuthority() : path;
    if (domain == null || domain.isEmpty() || domain.contains("/")) {
      throw malformed(endpoint, "a domain is needed, as in srv://example.com");
    }
    String server = path.isEmpty() ? null : uri.getAuthority();
    String name = Endpoints.withoutLogin(domain);
    // After a / ? or # in a password, the start of the login would count as a domain or a server.
    boolean isDomain = !name.contains(":");
    boolean isServer = server == null || server.matches("\\[.*]|[^:@]*|.*:\\d+");
    String bare = Endpoints.withoutLogin(uri.toString());
    if (!(isDomain && isServer) && !bare.equals(uri.toString())) {
      return serviceName(endpoint, uri(bare));
    }
    return new ServiceName(server(server), name, false);
  }

  private static NameServer server(@Nullable String authority) {
    return new NameServer(Optional.ofNullable(authority).map(Endpoints::withoutLogin));
  }

  private static String withoutSlash(URI uri) {
    return uri.getPath().startsWith("/") ? uri.getPath().substring(1) : uri.getPath();
  }

  private static boolean isPort(int port) {
    return port >= 1 && port <= 65535;
  }

  private static IllegalArgumentException malformed(String endpoint, String why) {
    return new IllegalArgumentException(
        Printable.of(
            "malformed endpoint \""
                + Endpoints.printable(endpoint)
                + "\": "
                + why
                + Endpoints.separatorHint(endpoint)
                + Endpoints.listHint(endpoint)));
  }
}
