package io.cornerstone.cli.flags;

/**
 * Thrown for an invalid flag, variable or configuration. The message is a single line for the user.
 */
public final class BadUsageException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int exitCode;

  /** For a value that can be parsed but is not allowed: exit code 1. */
  public BadUsageException(String message) {
    this(message, ExitCode.FAILED);
  }

  private BadUsageException(String message, int exitCode) {
    super(OneLine.of(message));
    this.exitCode = exitCode;
  }

  /** For a command line that cannot be parsed: exit code 2, as with Go's flag package. */
  public static BadUsageException unreadable(String message) {
    return new BadUsageException(message, ExitCode.USAGE);
  }

  public int exitCode() {
    return exitCode;
  }
}
