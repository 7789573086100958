package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.boot.UserForm;

/** Gives the server the names of a process's settings. The settings for callers carry them. */
final class CallerSettings {
  private CallerSettings() {}

  /** Lets the server's messages name the flags, variables or keys instead of Java calls. */
  static TlsConfig named(TlsConfig clientTls, FlagValues values) {
    return UserForm.set(clientTls, setting -> values.name(setting.flag()));
  }
}
