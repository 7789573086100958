package io.cornerstone.client.observe;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;

/**
 * The items of a work queue, of all its producers.
 *
 * @param waiting items that can be taken
 * @param taken items that are being handled
 * @param delayed items that cannot be taken yet
 * @param dead dead letters
 * @param oldestAge of the oldest waiting or taken item, since its put or the end of its first
 *     delay; zero without such an item, and empty if its producer did not record the time
 */
public record QueueDepth(
    long waiting, long taken, long delayed, long dead, Optional<Duration> oldestAge) {
  /** Checks the age for null. */
  public QueueDepth {
    requireNonNull(oldestAge, "oldestAge");
  }
}
