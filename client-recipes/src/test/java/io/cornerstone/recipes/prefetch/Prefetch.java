package io.cornerstone.recipes.prefetch;

import io.cornerstone.recipes.queue.QueueOptions;

/** Which instances of a simulation have a prefetch. */
public enum Prefetch {
  NONE,
  ALL,
  MIXED;

  public QueueOptions of(int instance, QueueOptions options) {
    return this == ALL || (this == MIXED && instance % 2 == 0) ? options.withPrefetch(5) : options;
  }
}
