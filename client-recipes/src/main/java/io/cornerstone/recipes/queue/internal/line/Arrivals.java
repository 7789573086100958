package io.cornerstone.recipes.queue.internal.line;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.queue.internal.scan.EmptyRead;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a waiting consumer concludes from the changes of a queue, without a request: how many items
 * are free, and when the next delayed one is due.
 */
final class Arrivals {
  private static final int DELAYED_MAX = 64;

  private final QueueKeys layout;
  private final Bytes ready;
  private final Bytes later;
  private final TreeSet<Bytes> delayed = new TreeSet<>();
  private long revision;
  private long free;

  /** From this time on, items may be due that are not in {@code delayed}. */
  private long horizonMillis = EmptyRead.NEVER;

  Arrivals(QueueKeys layout) {
    this.layout = layout;
    this.ready = layout.allReady().key();
    this.later = layout.allLater().key();
  }

  long free() {
    return free;
  }

  long dueMillis() {
    return Math.min(
        horizonMillis, delayed.isEmpty() ? EmptyRead.NEVER : QueueKeys.dueMillis(delayed.first()));
  }

  /** Starts again from a read that found no item for this consumer. */
  void reset(EmptyRead read) {
    revision = read.revision();
    free = read.yielded();
    delayed.clear();
    delayed.addAll(read.delayed());
    horizonMillis =
        read.hasMoreDelayed() && !delayed.isEmpty()
            ? QueueKeys.dueMillis(delayed.last())
            : EmptyRead.NEVER;
    horizonMillis = Math.min(horizonMillis, read.sweepMillis());
  }

  /** Follows the items. The events must be those of whole revisions. */
  void itemsChanged(List<WatchEvent> events) {
    Map<Long, List<WatchEvent>> transactions =
        events.stream()
            .filter(event -> event.modRevision() > revision && !layout.isNested(event.key()))
            .collect(
                Collectors.groupingBy(WatchEvent::modRevision, TreeMap::new, Collectors.toList()));
    transactions.values().forEach(this::apply);
  }

  /** A delivery that ends while its item stays frees that item. */
  private void apply(List<WatchEvent> transaction) {
    long added = 0;
    long returned = 0;
    for (WatchEvent event : transaction) {
      Bytes key = event.key();
      switch (event) {
        case WatchEvent.Put put -> {
          if (key.startsWith(layout.taken())) {
            added -= put.kv().version() == 1 && ItemIds.isId(put.kv().value().utf8()) ? 1 : 0;
          } else if (key.startsWith(ready)) {
            // A write on its own is a late report, which frees an item that was left as a suspect.
            boolean isNews = put.kv().version() == 1 || transaction.size() == 1;
            added += isNews && layout.isItem(put.kv()) ? 1 : 0;
          } else if (key.startsWith(later) && layout.isItem(put.kv())) {
            delay(key);
          }
        }
        case WatchEvent.Delete _ -> {
          if (key.startsWith(layout.taken())) {
            returned++;
          } else if (key.startsWith(ready)) {
            returned--;
          } else {
            delayed.remove(key);
          }
        }
      }
    }
    free = Math.max(0, free + added + Math.max(0, returned));
  }

  private void delay(Bytes key) {
    delayed.add(key);
    if (delayed.size() > DELAYED_MAX) {
      Bytes last = delayed.last();
      delayed.remove(last);
      horizonMillis = Math.min(horizonMillis, QueueKeys.dueMillis(last));
    }
  }
}
