package io.cornerstone.recipes.queue.internal;

import java.time.InstantSource;
import java.util.OptionalLong;

/**
 * The revision of the last response to a queue object. While it is recent, a producer can give its
 * items a position without a read. Only a hint: the transaction checks it. Thread-safe.
 */
public final class RecentRevision {
  private static final long AGE_MILLIS_MAX = 100;

  private record Seen(long revision, long atMillis) {}

  private final InstantSource clock;
  private volatile Seen last = new Seen(0, 0);

  RecentRevision(InstantSource clock) {
    this.clock = clock;
  }

  public void note(long revision) {
    last = new Seen(revision, clock.millis());
  }

  public OptionalLong get() {
    Seen seen = last;
    return seen.revision() > 0 && Math.abs(clock.millis() - seen.atMillis()) <= AGE_MILLIS_MAX
        ? OptionalLong.of(seen.revision())
        : OptionalLong.empty();
  }
}
