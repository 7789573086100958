package io.cornerstone.recipes.timer.internal;

import java.util.OptionalLong;

/**
 * Remembers whether the last {@code set} was for a new timer. The next one then writes without a
 * read, on the condition that its timer is new too. Otherwise it reads first, so that setting
 * existing timers again writes nothing. Thread-safe.
 */
public final class LastCreation {
  private volatile OptionalLong fenceRevision = OptionalLong.empty();

  /** The revision that the key {@code fence} had, or empty if the next call must read. */
  OptionalLong fenceRevision() {
    return fenceRevision;
  }

  void note(boolean isNew, long fence) {
    fenceRevision = isNew ? OptionalLong.of(fence) : OptionalLong.empty();
  }
}
