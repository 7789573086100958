package io.cornerstone.server;

import io.cornerstone.internal.text.Printable;

/**
 * Thrown if a server cannot start, for instance because a port is in use or the data directory is
 * damaged. The message is a single line that names the cause.
 */
public final class ServerStartException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with a message of one line. */
  public ServerStartException(String message) {
    super(Printable.ofNullable(message));
  }

  /** Creates an exception with a message of one line and its cause. */
  public ServerStartException(String message, Throwable cause) {
    super(Printable.ofNullable(message), cause);
  }
}
