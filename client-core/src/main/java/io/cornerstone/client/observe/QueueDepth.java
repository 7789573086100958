package io.cornerstone.client.observe;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;

/**
 * The items of a work queue, of all its producers.
 *
 * @param waiting items that can be taken, including those whose delay or back-off has ended
 * @param taken items that are being handled
 * @param delayed items that cannot be taken yet
 * @param dead dead letters
 * @param oldestAge of the oldest waiting or taken item, since it became due: at its put, or at the
 *     end of its delay or its last back-off; zero without such an item, and empty if no such item
 *     has a recorded time
 */
public record QueueDepth(
    long waiting, long taken, long delayed, long dead, Optional<Duration> oldestAge) {
  /** Checks the age for null. */
  public QueueDepth {
    requireNonNull(oldestAge, "oldestAge");
  }
}
