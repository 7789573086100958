package io.cornerstone.server.boot;

import io.cornerstone.server.env.SettingNames;

/** The names of one port's settings, for messages. */
public record PortNames(
    String urls,
    String certificate,
    String ca,
    String requiredCertificate,
    String revocationList,
    String allowedHosts,
    String allowedNames) {
  /**
   * @param urlsFlag differs between a member and a proxy
   */
  static PortNames ofClients(SettingNames names, String urlsFlag) {
    return new PortNames(
        names.of(urlsFlag),
        names.of("cert-file"),
        names.of("trusted-ca-file"),
        names.of("client-cert-auth"),
        names.of("client-crl-file"),
        names.of("client-cert-allowed-hostname"),
        names.of("client-transport-security.allowed-cn")); // Only a file can set it.
  }

  static PortNames ofPeers(SettingNames names) {
    return new PortNames(
        names.of("listen-peer-urls"),
        names.of("peer-cert-file"),
        names.of("peer-trusted-ca-file"),
        names.of("peer-client-cert-auth"),
        names.of("peer-crl-file"),
        names.of("peer-cert-allowed-hostname"),
        names.of("peer-cert-allowed-cn"));
  }
}
