package io.cornerstone.cli.proxy.watch;

import java.util.concurrent.atomic.LongAdder;

/** Metrics of the watches. Thread-safe. */
public final class WatchCounts {
  final LongAdder backlogBytes = new LongAdder();
  final LongAdder watchers = new LongAdder();
  final LongAdder feeds = new LongAdder();
  final LongAdder sharedEvents = new LongAdder();

  /** Returns the memory of the recent events of all feeds. */
  public long backlogBytes() {
    return backlogBytes.sum();
  }

  /** Returns the number of watchers of clients. */
  public long watchers() {
    return watchers.sum();
  }

  /** Returns the number of watches at the members. */
  public long feeds() {
    return feeds.sum();
  }

  /** Returns how many events were sent to clients from feeds with several watchers. */
  public long sharedEvents() {
    return sharedEvents.sum();
  }
}
