package io.cornerstone.cli.console.web;

import io.cornerstone.client.ClientConfig;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The settings of a console.
 *
 * @param client how to reach the cluster; with credentials or a token, all pages act as that user
 * @param address where to listen; port 0 for a free one
 * @param tls the certificate of the console; empty for plain HTTP
 * @param allowedHosts the names of the console besides its address and those of loopback
 * @param publicUrl the address of a reverse proxy
 * @param allowsWrites whether pages may change the cluster
 */
public record ConsoleSettings(
    ClientConfig client,
    InetSocketAddress address,
    Optional<SSLContext> tls,
    List<String> allowedHosts,
    Optional<PublicUrl> publicUrl,
    boolean allowsWrites) {
  static final String UNLESS_GUARDED =
      "; if the proxy protects the console itself, add --proxy-guards-access";

  /** Refuses settings that would show the cluster to other machines without TLS and a login. */
  public ConsoleSettings {
    allowedHosts = List.copyOf(allowedHosts);
    if (address.isUnresolved()) {
      throw new IllegalArgumentException(
          "unknown host in --listen-addr: " + address.getHostString());
    }
    if (!address.getAddress().isLoopbackAddress() && tls.isEmpty()) {
      throw new IllegalArgumentException(
          "an address other than loopback needs TLS: set --cert-file and --key-file. To end TLS at a"
              + " proxy, run that on the same host or in the same pod, and listen on loopback");
    }
    if (!address.getAddress().isLoopbackAddress() && hasUser(client)) {
      throw new IllegalArgumentException(
          "on an address other than loopback, each person logs in: remove " + userFlags(client));
    }
    if (publicUrl.filter(url -> url.isOpen() && url.origin().startsWith("http:")).isPresent()) {
      throw new IllegalArgumentException("--public-url needs https" + UNLESS_GUARDED);
    }
    if (publicUrl.filter(PublicUrl::isOpen).isPresent() && hasUser(client)) {
      throw new IllegalArgumentException(
          "at --public-url each person logs in: remove " + userFlags(client) + UNLESS_GUARDED);
    }
  }

  /** Returns whether all pages would act as one user. */
  static boolean hasUser(ClientConfig client) {
    return client.credentials().isPresent() || client.tokenSupplier().isPresent();
  }

  /** Names the flags that have set that user. */
  static String userFlags(ClientConfig client) {
    return client.credentials().isPresent() ? "--user" : "--auth-jwt-token or --token-file";
  }

  /** Returns whether people must log in even while access control is off. */
  boolean needsLogin() {
    return !isLoopback() || publicUrl.filter(PublicUrl::isOpen).isPresent();
  }

  /**
   * Returns whether a request without a login could see more than its sender could in the cluster.
   * The permissions of a socket file can protect a cluster as a credential does.
   */
  boolean needsToken() {
    boolean hasIdentity =
        hasUser(client)
            || client.tls().certificate().isPresent()
            || client.tls().sharedSecretKey().isPresent()
            || client.endpoints().stream().anyMatch(url -> url.startsWith("unix://"));
    return hasIdentity && !needsLogin() && publicUrl.filter(PublicUrl::isGuarded).isEmpty();
  }

  boolean isLoopback() {
    return address.getAddress().isLoopbackAddress();
  }
}
