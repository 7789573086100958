package io.cornerstone.server.boot;

import static java.util.Map.entry;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.env.SettingNames;
import java.util.Map;

/**
 * Keeps the {@link SettingNames} of a configuration, which are Java calls unless a process or the
 * Spring starter has set its own. The TLS settings for clients carry them, since both a member and
 * a proxy have that group.
 */
public final class UserForm {
  private static final Map<String, String> JAVA_CALLS =
      Map.ofEntries(
          entry("cluster-name", "JoinConfig.withClusterName"),
          entry("restore-snapshot", "JoinConfig.withRestoresSnapshot"),
          entry("data-dir", "StorageConfig.withDataDir"),
          entry("force-new-cluster", "ClusterConfig.withForcesNewCluster"),
          entry("initial-cluster-state=existing", "ClusterConfig.withJoinsExisting"),
          entry("listen-addr", "ProxyConfig.withListenAddress"),
          entry("listen-client-urls", "ListenerConfig.withClientUrls"),
          entry("cert-file", "clientTls.withCertificate"),
          entry("client-cert-auth", "clientTls.withRequiredCertificate"),
          entry("client-crl-file", "clientTls.withRevocationList"),
          entry("client-cert-allowed-hostname", "clientTls.withAllowedHosts"),
          entry("client-transport-security.allowed-cn", "clientTls.withAllowedNames"),
          entry("listen-peer-urls", "ListenerConfig.withPeerUrls"),
          entry("peer-cert-file", "peerTls.withCertificate"),
          entry("peer-client-cert-auth", "peerTls.withRequiredCertificate"),
          entry("peer-crl-file", "peerTls.withRevocationList"),
          entry("peer-cert-allowed-hostname", "peerTls.withAllowedHosts"),
          entry("peer-cert-allowed-cn", "peerTls.withAllowedNames"));

  private UserForm() {}

  public static SettingNames of(ServerConfig config) {
    return of(config.clientTls(), config.peerTls());
  }

  static SettingNames ofProxy(TlsConfig clientTls) {
    return of(clientTls, TlsConfig.DEFAULT);
  }

  private static SettingNames of(TlsConfig clients, TlsConfig peers) {
    return ServerAccess.get()
        .settingNames(clients)
        .<SettingNames>map(names -> names::apply)
        .orElse(flag ->
            switch (flag) {
              case "trusted-ca-file" -> "clientTls." + caCall(clients);
              case "peer-trusted-ca-file" -> "peerTls." + caCall(peers);
              default -> JAVA_CALLS.getOrDefault(flag, flag);
            });
  }

  private static String caCall(TlsConfig tls) {
    return tls.trustedCas().isEmpty() ? "withTrustedCa" : "withTrustedCas";
  }

  /** Returns the TLS settings for clients of a server whose messages use these names. */
  public static TlsConfig set(TlsConfig clientTls, SettingNames names) {
    return ServerAccess.get().withSettingNames(clientTls, names::of);
  }
}
