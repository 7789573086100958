package io.cornerstone.cli.console.web;

import io.cornerstone.client.ClientConfig;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The settings of a console.
 *
 * @param client how to reach the cluster; with credentials, all pages act as that user
 * @param address where to listen; port 0 for a free one
 * @param tls the certificate of the console; empty for plain HTTP
 * @param allowedHosts the names of the console besides its address and those of loopback
 * @param allowsWrites whether pages may change the cluster
 */
public record ConsoleSettings(
    ClientConfig client,
    InetSocketAddress address,
    Optional<SSLContext> tls,
    List<String> allowedHosts,
    boolean allowsWrites) {
  /** Refuses settings that would show the cluster to other machines without TLS and a login. */
  public ConsoleSettings {
    allowedHosts = List.copyOf(allowedHosts);
    if (address.isUnresolved()) {
      throw new IllegalArgumentException(
          "unknown host in --listen-addr: " + address.getHostString());
    }
    if (!address.getAddress().isLoopbackAddress() && tls.isEmpty()) {
      throw new IllegalArgumentException(
          "an address other than loopback needs TLS: set --cert-file and --key-file");
    }
    if (!address.getAddress().isLoopbackAddress() && client.credentials().isPresent()) {
      throw new IllegalArgumentException(
          "on an address other than loopback, each person logs in: remove --user");
    }
  }

  boolean isLoopback() {
    return address.getAddress().isLoopbackAddress();
  }
}
