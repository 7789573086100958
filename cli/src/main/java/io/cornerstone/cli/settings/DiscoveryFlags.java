package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.time.Duration;
import java.util.Set;

/** Flags for the discovery of the initial cluster members. */
public final class DiscoveryFlags {
  private static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup IN_DISCOVERY = new FlagGroup(TABLE, Flag.Group.DISCOVERY);

  public static final Flag<String> DISCOVERY =
      IN_DISCOVERY.works(
          "discovery", FlagType.TEXT, "", "URL of the new cluster at a v2 discovery service.");

  static final Flag<String> DISCOVERY_PROXY =
      IN_DISCOVERY.works(
          "discovery-proxy",
          FlagType.TEXT,
          "",
          "HTTP proxy for requests to the v2 discovery service.");

  static final Flag<String> DISCOVERY_FALLBACK =
      IN_DISCOVERY.works(
          "discovery-fallback",
          FlagType.choice("exit", "proxy"),
          "exit",
          "What to do if v2 discovery fails; only exit is supported.");

  static final Flag<String> DISCOVERY_SRV =
      IN_DISCOVERY.works(
          "discovery-srv",
          FlagType.TEXT,
          "",
          "DNS domain with the SRV records of the initial cluster members.");

  static final Flag<String> DISCOVERY_SRV_NAME =
      IN_DISCOVERY.works(
          "discovery-srv-name",
          FlagType.TEXT,
          "",
          "Suffix of the service name in the SRV records.");

  public static final Flag<Set<String>> DISCOVERY_ENDPOINTS =
      IN_DISCOVERY.works(
          "discovery-endpoints",
          FlagType.LIST,
          "",
          "Client endpoints of the cluster that is used for v3 discovery, separated by commas.");

  static final Flag<String> DISCOVERY_TOKEN =
      IN_DISCOVERY.works(
          "discovery-token", FlagType.TEXT, "", "Token that identifies the new cluster.");

  static final Flag<Duration> DISCOVERY_DIAL_TIMEOUT =
      IN_DISCOVERY.works(
          "discovery-dial-timeout",
          FlagType.duration(),
          "2s",
          "Timeout for connections to the discovery endpoints.");

  static final Flag<Duration> DISCOVERY_REQUEST_TIMEOUT =
      IN_DISCOVERY.works(
          "discovery-request-timeout",
          FlagType.duration(),
          "5s",
          "Timeout of a single request to the discovery endpoints.");

  public static final Flag<Duration> DISCOVERY_KEEPALIVE_TIME =
      IN_DISCOVERY.works(
          "discovery-keepalive-time",
          FlagType.duration(),
          "2s",
          "Idle time before a keepalive ping to the discovery endpoints; at least 10s.");

  public static final Flag<Duration> DISCOVERY_KEEPALIVE_TIMEOUT =
      IN_DISCOVERY.works(
          "discovery-keepalive-timeout",
          FlagType.duration(),
          "6s",
          "Timeout of a keepalive ping to the discovery endpoints.");

  public static final Flag<Boolean> DISCOVERY_INSECURE_TRANSPORT =
      IN_DISCOVERY.works(
          "discovery-insecure-transport",
          FlagType.SWITCH,
          "true",
          "Connect without TLS, unless another TLS flag of discovery is set.");

  public static final Flag<Boolean> DISCOVERY_INSECURE_SKIP_TLS_VERIFY =
      IN_DISCOVERY.works(
          "discovery-insecure-skip-tls-verify",
          FlagType.SWITCH,
          "false",
          "Accept any server certificate; for tests only.");

  public static final Flag<String> DISCOVERY_CERT =
      IN_DISCOVERY.works(
          "discovery-cert", FlagType.TEXT, "", "Path of the client certificate for discovery.");

  public static final Flag<String> DISCOVERY_KEY =
      IN_DISCOVERY.works("discovery-key", FlagType.TEXT, "", "Path of the key of discovery-cert.");

  public static final Flag<String> DISCOVERY_CACERT =
      IN_DISCOVERY.works(
          "discovery-cacert",
          FlagType.TEXT,
          "",
          "Path of the CA certificate that verifies the discovery endpoints.");

  static final Flag<String> DISCOVERY_USER =
      IN_DISCOVERY.works(
          "discovery-user",
          FlagType.TEXT,
          "",
          "User name for discovery, as name or name:password.");

  static final Flag<String> DISCOVERY_PASSWORD =
      IN_DISCOVERY.works("discovery-password", FlagType.TEXT, "", "Password of discovery-user.");

  private DiscoveryFlags() {}

  static FlagTable table() {
    return TABLE;
  }
}
