package io.cornerstone.client.kv;

import org.jspecify.annotations.Nullable;

/** Options of a compaction. Immutable; start from {@link #DEFAULT}. */
public final class CompactOptions {
  /** Completes when old revisions can no longer be read; their space is freed later. */
  public static final CompactOptions DEFAULT = new CompactOptions(false);

  private final boolean physical;

  private CompactOptions(boolean physical) {
    this.physical = physical;
  }

  /**
   * Completes when the old versions are removed from the member's disk. That can take minutes: give
   * the call a long timeout.
   */
  public CompactOptions withPhysical() {
    return new CompactOptions(true);
  }

  /** Whether the call waits for the removal from disk. */
  public boolean physical() {
    return physical;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CompactOptions options && physical == options.physical;
  }

  @Override
  public int hashCode() {
    return Boolean.hashCode(physical);
  }

  @Override
  public String toString() {
    return "CompactOptions[" + physical + "]";
  }
}
