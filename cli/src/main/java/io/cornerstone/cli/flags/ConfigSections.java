package io.cornerstone.cli.flags;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** The sections of a configuration file; maps each key in a section to its flag. */
public final class ConfigSections {
  private static final String CLIENT = "client-transport-security";
  private static final String PEER = "peer-transport-security";
  private static final String DISCOVERY = "discovery-config";
  private static final String DISCOVERY_CLIENT = DISCOVERY + ".client";

  /** The keys that have no flag, no variable and no key at the top level, as in etcd. */
  static final FlagTable WITHOUT_FLAG = new FlagTable();

  public static final Flag<Set<String>> CLIENT_ALLOWED_CN =
      WITHOUT_FLAG.add(
          CLIENT + ".allowed-cn",
          Flag.Group.SECURITY,
          FlagType.LINES,
          "",
          "Common names, one of which a client certificate must have.");

  private static final Map<String, Map<String, String>> SECTIONS =
      Map.of(
          CLIENT,
          Map.of(
              "cert-file", "cert-file",
              "key-file", "key-file",
              "client-cert-file", "client-cert-file",
              "client-key-file", "client-key-file",
              "client-cert-auth", "client-cert-auth",
              "trusted-ca-file", "trusted-ca-file",
              "auto-tls", "auto-tls",
              "allowed-cn", CLIENT_ALLOWED_CN.name(),
              "allowed-hostname", "client-cert-allowed-hostname"),
          PEER,
          Map.of(
              "cert-file", "peer-cert-file",
              "key-file", "peer-key-file",
              "client-cert-file", "peer-client-cert-file",
              "client-key-file", "peer-client-key-file",
              "client-cert-auth", "peer-client-cert-auth",
              "trusted-ca-file", "peer-trusted-ca-file",
              "auto-tls", "peer-auto-tls",
              "allowed-cn", "peer-cert-allowed-cn",
              "allowed-hostname", "peer-cert-allowed-hostname",
              "skip-client-san-verification", "peer-skip-client-san-verification"),
          "socket-options",
          Map.of("reuse-port", "socket-reuse-port", "reuse-address", "socket-reuse-address"),
          DISCOVERY,
          Map.of("token", "discovery-token"),
          DISCOVERY_CLIENT,
          Map.of(
              "endpoints", "discovery-endpoints",
              "dial-timeout", "discovery-dial-timeout",
              "request-timeout", "discovery-request-timeout",
              "keepalive-time", "discovery-keepalive-time",
              "keepalive-timeout", "discovery-keepalive-timeout"),
          DISCOVERY_CLIENT + ".secure",
          Map.of(
              "cert", "discovery-cert",
              "key", "discovery-key",
              "cacert", "discovery-cacert",
              "insecure-transport", "discovery-insecure-transport",
              "insecure-skip-tls-verify", "discovery-insecure-skip-tls-verify"),
          DISCOVERY_CLIENT + ".auth",
          Map.of("username", "discovery-user", "password", "discovery-password"));

  /** Top-level keys that differ from the name of their flag. */
  private static final Map<String, String> OTHER_NAMES =
      Map.of("experimental-snapshot-catch-up-entries", "experimental-snapshot-catchup-entries");

  private ConfigSections() {}

  /** Returns the flags of a section by key; empty if {@code path} is not a section. */
  static Map<String, String> flags(String path) {
    return SECTIONS.getOrDefault(path, Map.of());
  }

  /** Returns whether one of the two sections for security sets this flag. */
  static boolean isForSecurity(Flag<?> flag) {
    return flags(CLIENT).containsValue(flag.name()) || flags(PEER).containsValue(flag.name());
  }

  static boolean isForSecurity(String path) {
    return path.equals(CLIENT) || path.equals(PEER);
  }

  /** Returns the key of a flag: that in a section for security, or else that at the top level. */
  static String keyOf(String flag) {
    for (String section : List.of(CLIENT, PEER)) {
      for (Map.Entry<String, String> entry : flags(section).entrySet()) {
        if (entry.getValue().equals(flag)) {
          return section + "." + entry.getKey();
        }
      }
    }
    return flag;
  }

  static String flagOf(String key) {
    return OTHER_NAMES.getOrDefault(key, key);
  }
}
