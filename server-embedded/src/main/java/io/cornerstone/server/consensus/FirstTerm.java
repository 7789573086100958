package io.cornerstone.server.consensus;

import io.cornerstone.server.raft.HardState;
import org.jspecify.annotations.Nullable;

/**
 * Holds a founder that has taken part in no term, while its peers confirm that it has not lost a
 * disk. A held member does not campaign, so a stored term proves the confirmation at later starts.
 *
 * <p>The member proposes nothing until that term is durable. Otherwise it could publish its client
 * URLs, crash, and then look like a member that has served and lost its disk.
 */
public final class FirstTerm {
  private final long termAtStart;
  private volatile boolean isHeld;
  private volatile boolean mayPropose = true;

  FirstTerm(long termAtStart) {
    this.termAtStart = termAtStart;
  }

  /** Must be called before the loop starts. The caller must pass it no messages until released. */
  public void hold() {
    isHeld = true;
    mayPropose = false;
  }

  /** Any thread. */
  public void release() {
    isHeld = false;
  }

  boolean isHeld() {
    return isHeld;
  }

  boolean mayPropose() {
    return mayPropose;
  }

  void persisted(@Nullable HardState state) {
    if (!mayPropose && state != null && state.term() > termAtStart) {
      mayPropose = true;
    }
  }
}
