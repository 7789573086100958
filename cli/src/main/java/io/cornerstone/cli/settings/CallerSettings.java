package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.boot.ServerAccess;
import io.cornerstone.server.boot.SettingNames;

/** Gives the server's check of the rules for callers the names of a process's settings. */
final class CallerSettings {
  private CallerSettings() {}

  /**
   * Lets the server's messages name the flags, variables or keys instead of Java calls.
   *
   * @param urls the setting for the port's URLs
   */
  static TlsConfig named(TlsConfig tls, FlagValues values, TlsFlags.Side side, Flag<?> urls) {
    return ServerAccess.config()
        .withSettingNames(
            tls,
            new SettingNames(
                values.name(urls),
                values.name(side.certificate()),
                values.name(side.trustedCa()),
                values.name(side.requiresCertificate()),
                values.name(side.revocationList()),
                values.name(side.allowedHosts()),
                values.name(side.allowedNames())));
  }
}
