package io.cornerstone.recipes;

import io.cornerstone.client.CornerstoneException;

/**
 * The {@link Hold} was lost, or may have been lost, before the operation or the work was complete.
 */
public final class HoldLostException extends CornerstoneException {
  private static final long serialVersionUID = 1;

  /** With a message that names the hold. */
  public HoldLostException(String message) {
    super(message);
  }
}
