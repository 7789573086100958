package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.cli.log.LogRotation;
import io.cornerstone.cli.log.LogSettings;
import io.cornerstone.cli.log.ProcessLog;
import java.io.IOException;
import java.io.PrintStream;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Configures the process log. Must be called before a class with a logger is initialized. */
public final class LogSetup {
  /** For offline tools: warnings and errors on standard error. */
  public static final LogSettings TOOL = tool("warn");

  /** For the client, which reports failures itself: errors only. */
  public static final LogSettings CLIENT = tool("error");

  private LogSetup() {}

  private static LogSettings tool(String level) {
    return new LogSettings(level, LogSettings.Format.CONSOLE, List.of("stderr"), Optional.empty());
  }

  /**
   * Converts the logging flags.
   *
   * @throws BadUsageException if their values do not fit together
   */
  public static LogSettings settings(FlagValues values) {
    try {
      return new LogSettings(
          values.get(LogFlags.LOG_LEVEL),
          values.get(LogFlags.LOG_FORMAT).equals("json")
              ? LogSettings.Format.JSON
              : LogSettings.Format.CONSOLE,
          List.copyOf(values.get(LogFlags.LOG_OUTPUTS)),
          values.get(LogFlags.ENABLE_LOG_ROTATION)
              ? Optional.of(LogRotation.parse(values.get(LogFlags.LOG_ROTATION_CONFIG_JSON)))
              : Optional.empty());
    } catch (IllegalArgumentException e) {
      throw new BadUsageException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Starts the log.
   *
   * @throws BadUsageException if an output cannot be opened
   */
  public static void apply(LogSettings settings, PrintStream out, PrintStream err) {
    try {
      ProcessLog.start(settings, InstantSource.system(), out, err);
    } catch (IOException e) {
      throw new BadUsageException("invalid value for flag --log-outputs: " + OneLine.of(e));
    }
  }
}
