package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagGroup;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.util.Set;

/** Logging flags. */
public final class LogFlags {
  private static final FlagTable TABLE = new FlagTable();
  private static final FlagGroup IN_LOGGING = new FlagGroup(TABLE, Flag.Group.LOGGING);

  static final Flag<String> LOGGER =
      IN_LOGGING.works(
          "logger", FlagType.setting("zap"), "zap", "Type of the logger; only zap is accepted.");

  public static final Flag<Set<String>> LOG_OUTPUTS =
      IN_LOGGING.works(
          "log-outputs",
          FlagType.LIST,
          "default",
          "Log outputs, separated by commas: default, stdout, stderr, systemd/journal or paths of"
              + " files.");

  static final Flag<String> LOG_LEVEL =
      IN_LOGGING.works(
          "log-level",
          FlagType.setting("debug", "info", "warn", "error", "panic", "fatal"),
          "info",
          "Minimum level to log: debug, info, warn, error, panic or fatal.");

  static final Flag<String> LOG_FORMAT =
      IN_LOGGING.works(
          "log-format",
          FlagType.setting("json", "console"),
          "json",
          "Log format: json or console.");

  static final Flag<Boolean> ENABLE_LOG_ROTATION =
      IN_LOGGING.works(
          "enable-log-rotation",
          FlagType.SWITCH,
          "false",
          "Rotate the log file that log-outputs names.");

  static final Flag<String> LOG_ROTATION_CONFIG_JSON =
      IN_LOGGING.works(
          "log-rotation-config-json",
          FlagType.TEXT,
          "{\"maxsize\": 100, \"maxage\": 0, \"maxbackups\": 0, \"localtime\": false, \"compress\":"
              + " false}",
          "Log rotation: size in megabytes, age in days, number of old files, time zone,"
              + " compression.");

  private LogFlags() {}

  static FlagTable table() {
    return TABLE;
  }
}
