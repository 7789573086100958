package io.cornerstone.recipes;

import io.cornerstone.client.CornerstoneException;

/**
 * Work under a lock or permits was interrupted, because it ran for longer than its {@linkplain
 * CoordinatedAccess#withHoldTimeout hold timeout}. It may have run in part or in full. The cause is
 * what the work has thrown, if anything. The hold lasted until the work ended; otherwise the call
 * throws {@link HoldLostException}.
 */
public final class HoldTimeoutException extends CornerstoneException {
  private static final long serialVersionUID = 1;

  /** With a message that names the lock and the timeout. */
  public HoldTimeoutException(String message) {
    super(message);
  }
}
