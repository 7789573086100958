package io.cornerstone.cli.gateway;

import io.cornerstone.internal.net.Endpoints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses, prints and resolves socket addresses. */
final class Addresses {
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:\\[([^\\]]+)]|([\\w.-]*)):(\\d{1,5})");

  private Addresses() {}

  /** Parses {@code host:port} without resolving the host, which may be empty. */
  static InetSocketAddress parse(String text) {
    final Matcher parts = HOST_AND_PORT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("expected host:port");
    }
    return InetSocketAddress.createUnresolved(
        parts.group(1) != null ? parts.group(1) : parts.group(2), Integer.parseInt(parts.group(3)));
  }

  static String text(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  static String text(InetSocketAddress address) {
    return text(address.getHostString(), address.getPort());
  }

  /**
   * Returns the addresses of an endpoint. May block.
   *
   * @throws IOException if there is none, or if one leads to the gateway itself, which would then
   *     connect to itself until it has no file descriptors left (CVE-2020-15114)
   */
  static List<InetSocketAddress> resolve(GatewayEndpoint endpoint, InetSocketAddress listener)
      throws IOException {
    if (endpoint.host().contains("@")) { // The exception of a lookup would repeat the login.
      throw new IOException(
          "failed to resolve endpoint host: " + Endpoints.printable(endpoint.host()));
    }
    final InetAddress[] hosts;
    try {
      hosts = InetAddress.getAllByName(endpoint.host());
    } catch (UnknownHostException e) {
      throw new IOException("failed to resolve endpoint host: " + endpoint.host(), e);
    }
    for (InetAddress host : hosts) {
      if (endpoint.port() == listener.getPort() && reaches(host, listener.getAddress())) {
        throw new IOException(
            "SRV or endpoint (%s->%s) should not resolve to the gateway listen addr (%s)"
                .formatted(endpoint, text(host.getHostAddress(), endpoint.port()), text(listener)));
      }
    }
    return Stream.of(hosts).map(host -> new InetSocketAddress(host, endpoint.port())).toList();
  }

  private static boolean reaches(InetAddress target, InetAddress listener) throws SocketException {
    if (target.equals(listener) || target.isAnyLocalAddress()) {
      return true;
    }
    return listener.isAnyLocalAddress()
        && (target.isLoopbackAddress() || NetworkInterface.getByInetAddress(target) != null);
  }
}
