package io.cornerstone.cli.gateway;

import io.cornerstone.internal.net.Endpoints;
import java.net.InetSocketAddress;

/**
 * A member to which a gateway forwards connections. Priority and weight have the meaning of those
 * in an SRV record.
 *
 * @param host host name or IP address; a name is resolved again for new connections
 * @param priority the live endpoints with the lowest value get all connections
 * @param weight share of the connections among endpoints of the same priority
 */
public record GatewayEndpoint(String host, int port, int priority, int weight) {
  private static final int NUMBER_MAX = 65_535;

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if the host is empty or a number is out of range
   */
  public GatewayEndpoint {
    if (host.isBlank()) {
      throw new IllegalArgumentException("host must not be empty");
    }
    checkRange("port", 1, port);
    checkRange("priority", 0, priority);
    checkRange("weight", 0, weight);
  }

  /**
   * Parses {@code host:port}, or a URL, whose scheme and path are ignored. Priority and weight are
   * 0.
   *
   * @throws IllegalArgumentException if the host or the port is missing or invalid
   */
  public static GatewayEndpoint parse(String text) {
    try {
      final InetSocketAddress address =
          Addresses.parse(Endpoints.clean(text).replaceFirst("^\\w+://([^/]*).*", "$1"));
      return new GatewayEndpoint(address.getHostString(), address.getPort(), 0, 0);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "error parsing endpoint \"%s\": %s%s"
              .formatted(Endpoints.printable(text), e.getMessage(), Endpoints.listHint(text)),
          e);
    }
  }

  /** Returns {@code host:port}. */
  @Override
  public String toString() {
    return Addresses.text(host, port);
  }

  private static void checkRange(String name, int min, int value) {
    if (value < min || value > NUMBER_MAX) {
      throw new IllegalArgumentException(
          name + " must be from " + min + " to " + NUMBER_MAX + ", not " + value);
    }
  }
}
