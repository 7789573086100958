package io.cornerstone.server.boot;

import io.cornerstone.server.env.Setting;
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
   * @param urls differs between a member and a proxy
   */
  static PortNames ofClients(SettingNames names, Setting urls) {
    return new PortNames(
        names.of(urls),
        names.of(Setting.CERT_FILE),
        names.of(Setting.TRUSTED_CA_FILE),
        names.of(Setting.CLIENT_CERT_AUTH),
        names.of(Setting.CLIENT_CRL_FILE),
        names.of(Setting.CLIENT_CERT_ALLOWED_HOSTNAME),
        names.of(Setting.CLIENT_CERT_ALLOWED_CN)); // Only a file can set it.
  }

  static PortNames ofPeers(SettingNames names) {
    return new PortNames(
        names.of(Setting.LISTEN_PEER_URLS),
        names.of(Setting.PEER_CERT_FILE),
        names.of(Setting.PEER_TRUSTED_CA_FILE),
        names.of(Setting.PEER_CLIENT_CERT_AUTH),
        names.of(Setting.PEER_CRL_FILE),
        names.of(Setting.PEER_CERT_ALLOWED_HOSTNAME),
        names.of(Setting.PEER_CERT_ALLOWED_CN));
  }
}
