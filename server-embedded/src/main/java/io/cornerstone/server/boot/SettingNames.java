package io.cornerstone.server.boot;

import io.cornerstone.server.TlsConfig;

/**
 * The names of one port's settings in the form that the user has, for messages: Java calls, or the
 * flags, variables or keys of a process.
 */
public record SettingNames(
    String urls,
    String certificate,
    String ca,
    String requiredCertificate,
    String revocationList,
    String allowedHosts,
    String allowedNames) {
  static SettingNames ofClients(TlsConfig tls) {
    return of(tls, "clientTls", "ListenerConfig.withClientUrls");
  }

  static SettingNames ofPeers(TlsConfig tls) {
    return of(tls, "peerTls", "ListenerConfig.withPeerUrls");
  }

  static SettingNames ofProxy(TlsConfig tls) {
    return of(tls, "clientTls", "ProxyConfig.withListenAddress");
  }

  private static SettingNames of(TlsConfig tls, String group, String urls) {
    return ServerAccess.config()
        .settingNames(tls)
        .orElseGet(
            () ->
                new SettingNames(
                    urls,
                    group + ".withCertificate",
                    group + (tls.trustedCas().isEmpty() ? ".withTrustedCa" : ".withTrustedCas"),
                    group + ".withRequiredCertificate",
                    group + ".withRevocationList",
                    group + ".withAllowedHosts",
                    group + ".withAllowedNames"));
  }
}
