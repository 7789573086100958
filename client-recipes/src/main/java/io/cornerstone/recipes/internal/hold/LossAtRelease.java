package io.cornerstone.recipes.internal.hold;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;

/** Work can end before a watcher reports the loss of its hold. Then only the release finds it. */
public final class LossAtRelease {
  private LossAtRelease() {}

  /**
   * The hold was certain until the end of the work, so a session that has ended since then does not
   * fail the work. Only the caller's session counts: each release of a lock with a delay after loss
   * ends the session of its second key.
   */
  public static boolean hasSessionEnded(Hold hold) {
    return hold instanceof AbstractHold own && own.groups().get(0).session().state().isFinal();
  }

  public static HoldLostException failure(Hold hold) {
    return new HoldLostException("the hold was lost before its release: " + hold.key());
  }
}
