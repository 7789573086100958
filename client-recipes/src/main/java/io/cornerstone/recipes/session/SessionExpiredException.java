package io.cornerstone.recipes.session;

import io.cornerstone.client.CornerstoneException;

/**
 * The session of an operation was lost or closed. All its locks, leaderships and other holds are
 * lost. Open another session to continue.
 */
public final class SessionExpiredException extends CornerstoneException {
  private static final long serialVersionUID = 1;

  /** Creates an exception; the message names the session and why it has ended. */
  public SessionExpiredException(String message) {
    super(message);
  }
}
