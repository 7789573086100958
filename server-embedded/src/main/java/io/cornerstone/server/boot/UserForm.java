package io.cornerstone.server.boot;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.env.Setting;
import io.cornerstone.server.env.SettingNames;

/**
 * Keeps the {@link SettingNames} of a configuration, which are Java calls unless a process or the
 * Spring starter has set its own. The TLS settings for clients carry them, since both a member and
 * a proxy have that group.
 */
public final class UserForm {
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
        .<SettingNames>map(names -> setting -> names.apply(setting.name()))
        .orElse(setting -> javaCall(setting, clients, peers));
  }

  private static String javaCall(Setting setting, TlsConfig clients, TlsConfig peers) {
    if (setting == Setting.TRUSTED_CA_FILE && !clients.trustedCas().isEmpty()) {
      return "clientTls.withTrustedCas";
    }
    if (setting == Setting.PEER_TRUSTED_CA_FILE && !peers.trustedCas().isEmpty()) {
      return "peerTls.withTrustedCas";
    }
    return setting.javaCall();
  }

  /** Returns the TLS settings for clients of a server whose messages use these names. */
  public static TlsConfig set(TlsConfig clientTls, SettingNames names) {
    // The settings of the API use no internal type, so they get the name of the constant.
    return ServerAccess.get().withSettingNames(clientTls, name -> names.of(Setting.valueOf(name)));
  }
}
