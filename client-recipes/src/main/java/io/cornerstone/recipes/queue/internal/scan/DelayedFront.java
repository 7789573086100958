package io.cornerstone.recipes.queue.internal.scan;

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
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells which part of {@code later} a read has to cover. The cluster walks over all keys of a range
 * whatever the limit, also over the deleted ones that are not compacted yet. Thread-safe.
 *
 * <p>This class remembers the first delayed items, and a horizon before which there are no others.
 * Reads move the horizon on, and a watcher reports what is written before it. So a writer needs to
 * do nothing for it, and may use any time, any clock and any release. Without the watcher, a read
 * covers the whole folder.
 *
 * <p>In a large fleet, the first event narrows the watcher to the times that have passed, where
 * little is written. Reads then cover all from there to the horizon. After a period, a read starts
 * a watcher of the whole folder again, so the events of a consumer are bounded by its own reads.
 */
public final class DelayedFront implements Registration {
  private static final int KNOWN_MAX = 64;
  private static final long WIDTH_MILLIS_FIRST = 1_000;
  private static final long WIDTH_MILLIS_MAX = Duration.ofDays(365).toMillis();

  /** By this much, an item's time may be older than its put without waiting for the watcher. */
  private static final long LAG_MILLIS = 1_000;

  private static final long NARROW_MILLIS = 2_000;

  private final Client client;
  private final QueueKeys layout;
  private final KeyRange all;
  private final BooleanSupplier narrows;
  private final Runnable onMissed;
  private final TreeSet<Bytes> known = new TreeSet<>();

  /** The known keys that the watcher has reported since the latest read began. */
  private final Set<Bytes> fresh = new HashSet<>();

  /** The older one stays after its successor has started, to deliver its last events. */
  private final Deque<Registration> watchers = new ArrayDeque<>();

  private Bytes watchedUntil;
  private long watchedMillis;
  private Bytes horizon;

  /** The least key that was reported and not remembered since the latest read began. */
  private Bytes dropped;

  private long widthMillis = WIDTH_MILLIS_FIRST; // How far a read looks beyond the horizon.
  private int foreign; // How many foreign keys the last read has returned.
  private long readMillis;
  private long readRevision; // 0 until a read has ended.
  private @Nullable Read latest;
  private boolean isClosed;

  /**
   * One read.
   *
   * @param range is never empty, and no delayed item is known to be before it
   */
  public record Read(KeyRange range, int limit, long millis, boolean seeksItems) {
    public Op op() {
      return Op.get(range, GetOptions.DEFAULT.withLimit(limit));
    }
  }

  /** The keys of the first delayed items, and whether others may follow them. */
  public record Items(List<Bytes> keys, boolean hasMore) {
    /** Whether only another read can tell when the next item is due. */
    public boolean isUnknown() {
      return keys.isEmpty() && hasMore;
    }
  }

  /**
   * @param narrows tells on any thread whether the fleet is large
   * @param onMissed runs on any thread if the last read may have missed an item that existed then
   */
  public DelayedFront(Client client, QueueKeys layout, BooleanSupplier narrows, Runnable onMissed) {
    this.client = client;
    this.layout = layout;
    this.all = layout.allLater();
    this.narrows = narrows;
    this.onMissed = onMissed;
    this.watchedUntil = all.rangeEnd();
    this.horizon = all.key();
    this.dropped = all.rangeEnd();
  }

  /** Begins a read, which covers the first items that are due. */
  public synchronized Read read(long nowMillis) {
    if (watchers.isEmpty()) {
      forget();
    }
    Bytes from = min(known.isEmpty() ? horizon : known.first(), recent(nowMillis));
    Bytes notDue = layout.later(nowMillis + 1, "");
    boolean seeksItems = known.isEmpty() && hasMore();
    Bytes until = seeksItems ? beyondHorizon(nowMillis) : notDue;
    if (isNarrowed()) {
      from = min(from, watchedUntil);
      until = max(until, horizon);
    }
    fresh.clear();
    dropped = all.rangeEnd();
    boolean hasUnknownDue = layout.millisOf(horizon).orElse(Long.MAX_VALUE) <= nowMillis;
    int limit =
        layout.isOfTimers() && hasUnknownDue
            ? ItemStateChange.TIMERS_MAX
            : ItemStateChange.BATCH_MAX;
    latest = new Read(KeyRange.between(from, until), limit + foreign, nowMillis, seeksItems);
    return latest;
  }

  private boolean isNarrowed() {
    return !watchedUntil.equals(all.rangeEnd());
  }

  private boolean hasMore() {
    return !horizon.equals(all.rangeEnd());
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
   * Takes the result of a read. It is ignored if another read has begun, or a watcher has ended or
   * narrowed.
   */
  @SuppressWarnings("ReferenceEquality") // Two reads of one range are still two reads.
  public synchronized void update(Read read, GetResult found, long revision) {
    if (read != latest) {
      return;
    }
    Bytes covered = found.more() ? KeyOrder.afterLast(found.kvs()) : read.range().rangeEnd();
    known.headSet(covered).retainAll(fresh);
    List<Bytes> items = found.kvs().stream().filter(layout::isItem).map(KeyValue::key).toList();
    known.addAll(items);
    foreign = found.kvs().size() - items.size();
    horizon = min(dropped, isNarrowed() ? covered : max(covered, horizon));
    trim();
    if (read.seeksItems()) {
      widthMillis = nextWidth(found);
    }
    boolean needsWatcher =
        watchers.isEmpty()
            ? readRevision > 0 // A single use needs no watcher.
            : isNarrowed() && Math.abs(read.millis() - watchedMillis) >= NARROW_MILLIS;
    if (needsWatcher && !isClosed) {
      watchAll(revision + 1);
      watchedMillis = read.millis();
    }
    readMillis = read.millis();
    readRevision = revision;
  }

  private void watchAll(long from) {
    if (watchers.size() > 1) {
      watchers.remove().close();
    }
    watchedUntil = all.rangeEnd();
    watchers.add(
        NarrowingWatch.start(client, client.watch(), all, from, this::changed, this::lost));
  }

  /** Aims at a range that has about as many items as one read returns. */
  private long nextWidth(GetResult found) {
    if (found.more()) {
      return Math.max(1, widthMillis / 4);
    }
    return Math.min(2 * WIDTH_MILLIS_MAX, widthMillis * (found.kvs().isEmpty() ? 32 : 2));
  }

  public synchronized Items items() {
    return latest == null ? new Items(List.of(), true) : new Items(List.copyOf(known), hasMore());
  }

  private Optional<Bytes> changed(List<WatchEvent> events) {
    boolean isMissed;
    Optional<Bytes> end = Optional.empty();
    synchronized (this) {
      isMissed = apply(events);
      if (narrows.getAsBoolean()) {
        Bytes passed = layout.later(Math.max(0, readMillis - LAG_MILLIS), "");
        end = Optional.of(min(passed, NarrowingWatch.leastKey(events)));
        watchedUntil = min(watchedUntil, end.get());
        latest = null;
        // The last read has relied on the watcher for events that will not come any more.
        isMissed |= events.get(events.size() - 1).modRevision() < readRevision;
      }
    }
    if (isMissed) {
      onMissed.run();
    }
    return end;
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
      stopWatching();
    }
    onMissed.run();
  }

  private void stopWatching() {
    watchers.forEach(Registration::close);
    watchers.clear();
    watchedUntil = all.rangeEnd();
    forget();
  }

  private void forget() {
    known.clear();
    horizon = all.key();
    latest = null;
  }

  private static Bytes min(Bytes one, Bytes other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  private static Bytes max(Bytes one, Bytes other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    stopWatching();
  }
}
