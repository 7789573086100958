package io.cornerstone.recipes.queue;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells which part of {@code later} a read has to cover. The cluster walks over all keys of a range
 * whatever the limit, also over the deleted ones that are not compacted yet. Thread-safe.
 *
 * <p>This class remembers the first delayed items, and a horizon before which there are no others.
 * Reads move the horizon on, and a watcher reports what is written before it. So a writer needs to
 * do nothing for it, and may use any time, any clock and any release. Without the watcher, a read
 * covers the whole folder.
 */
final class DelayedFront implements Registration {
  private static final int KNOWN_MAX = 64;
  private static final long WIDTH_MILLIS_FIRST = 1_000;
  private static final long WIDTH_MILLIS_MAX = Duration.ofDays(365).toMillis();

  /** By this much, an item's time may be older than its put without waiting for the watcher. */
  private static final long LAG_MILLIS = 1_000;

  private final Client client;
  private final QueueKeys layout;
  private final KeyRange all;
  private final Runnable onMissed;
  private final TreeSet<Bytes> known = new TreeSet<>();

  /** The known keys that the watcher has reported since the latest read began. */
  private final Set<Bytes> fresh = new HashSet<>();

  private Bytes horizon;

  /** The least key that was reported and not remembered since the latest read began. */
  private Bytes dropped;

  private long widthMillis = WIDTH_MILLIS_FIRST; // How far a read looks beyond the horizon.
  private int foreign; // How many foreign keys the last read has returned.
  private long readMillis;
  private long readRevision; // 0 until a read has ended.
  private @Nullable Read latest;
  private @Nullable Registration watcher;
  private boolean isClosed;

  /**
   * One read.
   *
   * @param range is never empty, and no delayed item is known to be before it
   */
  record Read(KeyRange range, int limit, long millis, boolean seeksItems) {
    Op op() {
      return Op.get(range, GetOptions.DEFAULT.withLimit(limit));
    }
  }

  /** The keys of the first delayed items, and whether others may follow them. */
  record Items(List<Bytes> keys, boolean hasMore) {
    /** Whether only another read can tell when the next item is due. */
    boolean isUnknown() {
      return keys.isEmpty() && hasMore;
    }
  }

  /**
   * @param onMissed runs on any thread if the last read may have missed an item that existed then
   */
  DelayedFront(Client client, QueueKeys layout, Runnable onMissed) {
    this.client = client;
    this.layout = layout;
    this.all = layout.allLater();
    this.onMissed = onMissed;
    this.horizon = all.key();
    this.dropped = all.rangeEnd();
  }

  /** Begins a read, which covers the first items that are due. */
  synchronized Read read(long nowMillis) {
    if (watcher == null) {
      forget();
    }
    Bytes from = min(known.isEmpty() ? horizon : known.first(), recent(nowMillis));
    Bytes notDue = layout.later(nowMillis + 1, "");
    boolean seeksItems = items().isUnknown();
    Bytes until = seeksItems ? beyondHorizon(nowMillis) : notDue;
    fresh.clear();
    dropped = all.rangeEnd();
    boolean hasUnknownDue = layout.millisOf(horizon).orElse(Long.MAX_VALUE) <= nowMillis;
    int limit = layout.isOfTimers() && hasUnknownDue ? Move.TIMERS_MAX : Move.BATCH_MAX;
    latest = new Read(KeyRange.between(from, until), limit + foreign, nowMillis, seeksItems);
    return latest;
  }

  /**
   * A try or a count must see an item whose put has returned, even if its event is still on the
   * way. Such an item is due after the last read. Timers have no try, and can wait for the event.
   */
  private Bytes recent(long nowMillis) {
    long millis = layout.isOfTimers() ? nowMillis : Math.min(nowMillis, readMillis) - LAG_MILLIS;
    return layout.later(Math.max(0, millis), "");
  }

  private Bytes beyondHorizon(long nowMillis) {
    OptionalLong millis = layout.millisOf(horizon);
    return millis.isEmpty() || widthMillis > WIDTH_MILLIS_MAX
        ? all.rangeEnd()
        : layout.later(Math.max(nowMillis, millis.getAsLong()) + widthMillis, "");
  }

  /**
   * Takes the result of a read. One that another read or a lost watcher has overtaken is ignored.
   */
  @SuppressWarnings("ReferenceEquality") // Two reads of one range are still two reads.
  synchronized void update(Read read, GetResult found, long revision) {
    if (read != latest) {
      return;
    }
    Bytes covered = found.more() ? KeyOrder.afterLast(found.kvs()) : read.range().rangeEnd();
    known.headSet(covered).retainAll(fresh);
    List<Bytes> items = found.kvs().stream().filter(layout::isItem).map(KeyValue::key).toList();
    known.addAll(items);
    foreign = found.kvs().size() - items.size();
    horizon = min(dropped, covered.compareTo(horizon) > 0 ? covered : horizon);
    trim();
    if (read.seeksItems()) {
      widthMillis = nextWidth(found);
    }
    if (watcher == null && readRevision > 0 && !isClosed) { // A single use needs no watcher.
      watcher =
          RangeWatch.start(
              client, client.watch().range(all).from(revision + 1), this::changed, this::lost);
    }
    readMillis = read.millis();
    readRevision = revision;
  }

  /** Aims at a range that has about as many items as one read returns. */
  private long nextWidth(GetResult found) {
    if (found.more()) {
      return Math.max(1, widthMillis / 4);
    }
    return Math.min(2 * WIDTH_MILLIS_MAX, widthMillis * (found.kvs().isEmpty() ? 32 : 2));
  }

  synchronized Items items() {
    return new Items(List.copyOf(known), !horizon.equals(all.rangeEnd()));
  }

  private void changed(List<WatchEvent> events) {
    if (apply(events)) {
      onMissed.run();
    }
  }

  /** Returns whether one of the items is news that the last read could have told. */
  private synchronized boolean apply(List<WatchEvent> events) {
    boolean isMissed = false;
    for (WatchEvent event : events) {
      Bytes key = event.key();
      if (!(event instanceof WatchEvent.Put put && layout.isItem(put.kv()))) {
        known.remove(key);
      } else if (key.compareTo(horizon) >= 0) {
        dropped = min(dropped, key);
      } else {
        isMissed |= known.add(key) && event.modRevision() <= readRevision;
        fresh.add(key);
      }
    }
    trim();
    return isMissed;
  }

  private void trim() {
    while (known.size() > KNOWN_MAX || (!known.isEmpty() && known.last().compareTo(horizon) >= 0)) {
      Bytes last = known.last();
      known.remove(last);
      horizon = min(horizon, last);
      dropped = min(dropped, last);
    }
    fresh.retainAll(known);
  }

  private void lost() {
    synchronized (this) {
      watcher = null;
      forget();
    }
    onMissed.run();
  }

  private void forget() {
    known.clear();
    horizon = all.key();
    latest = null;
  }

  private static Bytes min(Bytes one, Bytes other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (watcher != null) {
      watcher.close();
      watcher = null;
    }
    forget();
  }
}
