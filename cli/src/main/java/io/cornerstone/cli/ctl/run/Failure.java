package io.cornerstone.cli.ctl.run;

/** Ends a command with an exit code and, unless the text is empty, an error message. */
public final class Failure extends RuntimeException {
  /** The request failed or the command was used incorrectly. */
  public static final int ERROR = 1;

  /** etcdctl's code for a bad connection; also {@code lease keep-alive --once} without a lease. */
  public static final int BAD_CONNECTION = 2;

  /** The input of an interactive command is malformed. */
  public static final int BAD_INPUT = 3;

  /** A flag has an unsupported value. */
  public static final int BAD_FEATURE = 4;

  /** The command was interrupted. */
  public static final int INTERRUPTED = 5;

  /** A file or stream cannot be read or written. */
  public static final int IO = 6;

  /** Arguments are missing, superfluous or malformed. */
  public static final int BAD_ARGUMENTS = 128;

  /** The reader of the output has ended. A shell reports this code for SIGPIPE. */
  public static final int OUTPUT_CLOSED = 141;

  private static final long serialVersionUID = 1;

  private final int exitCode;

  public Failure(int exitCode, String text) {
    super(text);
    this.exitCode = exitCode;
  }

  /** Returns a failure for arguments that are missing, superfluous or malformed. */
  public static Failure arguments(String text) {
    return new Failure(BAD_ARGUMENTS, text);
  }

  /** Returns a failure without a message, for a command that has already printed one. */
  public static Failure silent(int exitCode) {
    return new Failure(exitCode, "");
  }

  public int exitCode() {
    return exitCode;
  }

  /** Returns the error message; empty for none. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
