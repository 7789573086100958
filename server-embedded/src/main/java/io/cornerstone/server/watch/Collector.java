package io.cornerstone.server.watch;

import io.cornerstone.server.watch.Collected.Stop;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Distributes events to the matching watchers of an index, within a limit for each watcher and one
 * for the previous versions that are read for all of them.
 */
final class Collector {
  private final WatcherIndex index;
  private final List<Watcher> touched = new ArrayList<>();

  private final long bytesMax;
  private final @Nullable Watcher preferred;
  private long prevKvBytes;

  /**
   * @param preferred is never deferred, so that repeated passes make progress
   */
  Collector(WatcherIndex index, EventLimit limit, @Nullable Watcher preferred) {
    this.index = index;
    this.bytesMax = limit.bytesMax();
    this.preferred = preferred;
  }

  /** Adds an event to the list of every watcher that accepts it. Costs O(log n + matches). */
  void collect(SharedEvent event) {
    Consumer<Watcher> visitor = watcher -> add(watcher, event);
    index.forEachMatch(event.message(false).getKv().getKey(), visitor);
    prevKvBytes += event.prevKvBytes();
  }

  private void add(Watcher watcher, SharedEvent event) {
    if (!watcher.wants(event)) {
      return;
    }
    Collected collected = watcher.collected;
    if (collected == null) {
      collected = new Collected();
      watcher.collected = collected;
      touched.add(watcher);
    }
    if (collected.stop() != Stop.NONE) {
      return;
    }
    collected.moveTo(event.revision());
    if (watcher.wantsPrevKv() && prevKvBytes > bytesMax && watcher != preferred) {
      collected.stopWith(Stop.DEFERRED);
    } else if (collected.add(event.message(watcher.wantsPrevKv())) > bytesMax) {
      collected.stopWith(Stop.TOO_LARGE);
    }
  }

  /** The size of the previous versions that were read. */
  long prevKvBytes() {
    return prevKvBytes;
  }

  /** The watchers with collected events, in the order of their first event. */
  List<Watcher> touched() {
    return touched;
  }
}
