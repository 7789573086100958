package io.cornerstone.server.env;

/** A setting that a message of the server names, with the help of {@link SettingNames}. */
public enum Setting {
  CLUSTER_NAME("cluster-name", "JoinConfig.withClusterName"),
  RESTORE_SNAPSHOT("restore-snapshot", "JoinConfig.withRestoresSnapshot"),
  DATA_DIR("data-dir", "StorageConfig.withDataDir"),
  FORCE_NEW_CLUSTER("force-new-cluster", "ClusterConfig.withForcesNewCluster"),
  JOINS_EXISTING("initial-cluster-state=existing", "ClusterConfig.withJoinsExisting"),
  LISTEN_ADDR("listen-addr", "ProxyConfig.withListenAddress"),
  LISTEN_CLIENT_URLS("listen-client-urls", "ListenerConfig.withClientUrls"),
  CERT_FILE("cert-file", "clientTls.withCertificate"),
  TRUSTED_CA_FILE("trusted-ca-file", "clientTls.withTrustedCa"),
  CLIENT_CERT_AUTH("client-cert-auth", "clientTls.withRequiredCertificate"),
  CLIENT_CRL_FILE("client-crl-file", "clientTls.withRevocationList"),
  CLIENT_CERT_ALLOWED_HOSTNAME("client-cert-allowed-hostname", "clientTls.withAllowedHosts"),
  CLIENT_CERT_ALLOWED_CN("client-transport-security.allowed-cn", "clientTls.withAllowedNames"),
  LISTEN_PEER_URLS("listen-peer-urls", "ListenerConfig.withPeerUrls"),
  PEER_CERT_FILE("peer-cert-file", "peerTls.withCertificate"),
  PEER_TRUSTED_CA_FILE("peer-trusted-ca-file", "peerTls.withTrustedCa"),
  PEER_CLIENT_CERT_AUTH("peer-client-cert-auth", "peerTls.withRequiredCertificate"),
  PEER_CRL_FILE("peer-crl-file", "peerTls.withRevocationList"),
  PEER_CERT_ALLOWED_HOSTNAME("peer-cert-allowed-hostname", "peerTls.withAllowedHosts"),
  PEER_CERT_ALLOWED_CN("peer-cert-allowed-cn", "peerTls.withAllowedNames");

  private final String flag;
  private final String javaCall;

  Setting(String flag, String javaCall) {
    this.flag = flag;
    this.javaCall = javaCall;
  }

  /**
   * The name of its flag, such as {@code cluster-name}, or that name with a value, such as {@code
   * initial-cluster-state=existing}.
   */
  public String flag() {
    return flag;
  }

  public String javaCall() {
    return javaCall;
  }
}
