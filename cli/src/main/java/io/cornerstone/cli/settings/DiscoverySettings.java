package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.v2.client.V2Client;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Settings for the discovery of the initial members. At most one method is enabled.
 *
 * @param url the v2 discovery URL; empty disables v2 discovery
 * @param proxy the HTTP proxy for that URL
 * @param srvDomain DNS domain with the SRV records; empty disables DNS discovery
 * @param srvName suffix of the service name in the SRV records
 * @param endpoints endpoints of the registry; empty disables registry discovery
 * @param token name of the new cluster in the registry; empty exactly if {@code endpoints} is empty
 * @param dialTimeout timeout for connections to the registry
 * @param requestTimeout timeout of a single request to the registry
 * @param user user name for the registry; empty for no authentication
 * @param password password of the user
 */
public record DiscoverySettings(
    Optional<URI> url,
    Optional<URI> proxy,
    String srvDomain,
    String srvName,
    List<String> endpoints,
    String token,
    Duration dialTimeout,
    Duration requestTimeout,
    String user,
    String password) {
  public DiscoverySettings {
    endpoints = List.copyOf(endpoints);
  }

  /**
   * Reads and checks the discovery flags.
   *
   * @throws BadUsageException if several discovery methods are set, or one of them only partly
   */
  public static DiscoverySettings of(FlagValues values) {
    DiscoverySettings settings =
        new DiscoverySettings(
            url(values, DiscoveryFlags.DISCOVERY, ""),
            url(values, DiscoveryFlags.DISCOVERY_PROXY, "http://"),
            values.get(DiscoveryFlags.DISCOVERY_SRV),
            values.get(DiscoveryFlags.DISCOVERY_SRV_NAME),
            List.copyOf(values.get(DiscoveryFlags.DISCOVERY_ENDPOINTS)),
            values.get(DiscoveryFlags.DISCOVERY_TOKEN),
            values.get(DiscoveryFlags.DISCOVERY_DIAL_TIMEOUT),
            values.get(DiscoveryFlags.DISCOVERY_REQUEST_TIMEOUT),
            values.get(DiscoveryFlags.DISCOVERY_USER),
            values.get(DiscoveryFlags.DISCOVERY_PASSWORD));
    settings.check(values);
    return settings;
  }

  public boolean isOn() {
    return url.isPresent() || !srvDomain.isEmpty() || !endpoints.isEmpty();
  }

  /** The error does not repeat the value, which may contain a password. */
  private static Optional<URI> url(FlagValues values, Flag<String> flag, String defaultScheme) {
    String text = values.get(flag);
    Optional<URI> url =
        text.isEmpty()
            ? Optional.empty()
            : V2Client.parseUrl(text.contains("://") ? text : defaultScheme + text);
    if (url.isEmpty() && !text.isEmpty()) {
      throw new BadUsageException("--" + flag.name() + " must be an http or https URL");
    }
    return url;
  }

  private void check(FlagValues values) {
    // etcd ignores the key in a file, and its sample configuration has this value.
    if (!values.isFromFile() && values.get(DiscoveryFlags.DISCOVERY_FALLBACK).equals("proxy")) {
      throw new BadUsageException(
          "v2 proxy is deprecated, and --discovery-fallback can't be configured as \"proxy\"");
    }
    int ways = values.isGiven(ClusterFlags.INITIAL_CLUSTER) ? 1 : 0;
    ways += values.get(DiscoveryFlags.DISCOVERY).isEmpty() ? 0 : 1;
    ways += srvDomain.isEmpty() ? 0 : 1;
    ways += endpoints.isEmpty() ? 0 : 1;
    if (ways > 1) {
      throw new BadUsageException(
          "multiple discovery or bootstrap flags are set. Choose one of \"initial-cluster\","
              + " \"discovery\", \"discovery-endpoints\" or \"discovery-srv\"");
    }
    if (token.isEmpty() != endpoints.isEmpty()) {
      throw new BadUsageException("both --discovery-token and --discovery-endpoints must be set");
    }
  }
}
