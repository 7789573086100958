package io.cornerstone.recipes.queue.internal.line;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import java.util.List;
import java.util.Optional;

/**
 * Adds up how long items have been free while the session of the first consumer in the line wrote
 * nothing. In a fast flow no single item waits long, since the next one makes it the turn of the
 * second consumer. Only the sum then shows that the first is dead. Pure.
 */
final class HeadSilence {
  private Optional<KeyValue> head = Optional.empty();
  private long sumMillis;
  private long freeAtMillis = EmptyRead.NEVER; // Of the last look, if that found a free item.

  /** Takes what a waiting consumer sees now. A new head starts with no silence. */
  void look(Optional<KeyValue> currentHead, boolean isItemFree, long nowMillis) {
    sumMillis = currentHead.equals(head) ? sumMillis + Math.max(0, nowMillis - freeAtMillis) : 0;
    head = currentHead;
    freeAtMillis = isItemFree ? nowMillis : EmptyRead.NEVER;
  }

  /** The time until the next look does not count. */
  void pause() {
    freeAtMillis = EmptyRead.NEVER;
  }

  /** Takes changes of the queue. A claim writes keys with the lease of its session. */
  void changed(List<WatchEvent> events) {
    for (WatchEvent event : events) {
      if (event instanceof WatchEvent.Put put
          && head.isPresent()
          && put.kv().lease().equals(head.get().lease())) {
        sumMillis = 0;
        pause();
      }
    }
  }

  long millisOf(Optional<KeyValue> currentHead) {
    return head.isPresent() && head.equals(currentHead) ? sumMillis : 0;
  }
}
