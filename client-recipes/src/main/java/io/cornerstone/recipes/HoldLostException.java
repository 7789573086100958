package io.cornerstone.recipes;

import io.cornerstone.client.CornerstoneException;

/**
 * The {@link Hold} was lost, or may have been lost, before the operation or the work was complete.
 */
public final class HoldLostException extends CornerstoneException {
  private static final long serialVersionUID = 1;

  private final boolean isBeforeWork;

  /** With a message that names the hold, for work that may have begun. */
  public HoldLostException(String message) {
    this(message, true);
  }

  /** With a message that names the hold, and the result of {@link #hasWorkBegun}. */
  public HoldLostException(String message, boolean hasWorkBegun) {
    super(message);
    this.isBeforeWork = !hasWorkBegun;
  }

  /**
   * False if the hold was lost before the work was called. The work has then had no effect, and the
   * call can be repeated safely. Otherwise the work may have run in part or in full.
   */
  public boolean hasWorkBegun() {
    return !isBeforeWork;
  }
}
