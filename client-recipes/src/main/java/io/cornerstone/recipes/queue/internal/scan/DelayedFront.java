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
 * Tells which part of {@code later}, the folder of the delayed items, a read has to cover. The
 * cluster walks over all keys of a range whatever the limit, also over the deleted ones that are
 * not compacted yet. So a read should cover as little as possible. Thread-safe.
 *
 * <p>The keys are in the order of their due times. This class remembers the first of them, and a
 * <i>horizon</i>: each item before the horizon is known, or its event is on the way. Reads move the
 * horizon on, and a watcher reports what is written before it. So a writer needs to do nothing for
 * this class, and may use any time, any clock and any release. Without the watcher, a read covers
 * the whole folder.
 *
 * <p>Suppose that the horizon is 12:10, and the only known item is due at 12:05. A new item for
 * 12:03 becomes known by its event, and one for 12:30 is not remembered. Reads cover only the times
 * that are due, until both known items are gone. They then look beyond the horizon, further each
 * time, until they find the item for 12:30.
 *
 * <p>In a large fleet, each put would send an event to every consumer. So there the first event
 * <i>narrows</i> the watcher to the times that have passed, where little is written. Reads then
 * cover all from there to the horizon. After {@link #NARROW_MILLIS}, a read starts a watcher of the
 * whole folder again, so the events of a consumer are bounded by its own reads.
 */
public final class DelayedFront implements Registration {
  /**
   * Bounds the memory. With more items the horizon moves back, and a later read finds them again.
   */
  private static final int KNOWN_MAX = 64;

  /** How far the first read looks beyond the horizon. It is only a start for {@link #nextWidth}. */
  private static final long WIDTH_MILLIS_FIRST = 1_000;

  /**
   * With a greater width, a read covers the rest of the folder. So the search for items ends even
   * if the folder is empty.
   */
  private static final long WIDTH_MILLIS_MAX = Duration.ofDays(365).toMillis();

  /**
   * A queue's read reaches back by this much before the time of its last read. So it finds a new
   * item without waiting for the event, even if a slow put or the clock of its writer has made its
   * due time up to this much too old. A longer time would cover more deleted keys.
   */
  private static final long LAG_MILLIS = 1_000;

  /**
   * The least time between two starts of a watcher of the whole folder, after a narrowing. A
   * shorter time would cost more watchers and events, and a longer one more reads of a wide range.
   */
  private static final long NARROW_MILLIS = 2_000;

  private final Client client;
  private final QueueKeys layout;
  private final KeyRange all;
  private final BooleanSupplier narrows;
  private final Runnable onMissed;

  /** The keys of the items before the horizon. */
  private final TreeSet<Bytes> known = new TreeSet<>();

  /**
   * The known keys that the watcher has reported since the latest read began. They stay known even
   * if that read does not return them, since they can be newer.
   */
  private final Set<Bytes> fresh = new HashSet<>();

  /**
   * At most two watchers. The older one stays after its successor has started, to deliver its last
   * events.
   */
  private final Deque<Registration> watchers = new ArrayDeque<>();

  /**
   * The end of the range that the watcher reports. It is the end of the folder unless it is
   * narrowed.
   */
  private Bytes watchedUntil;

  /** The time of the read that has started the newest watcher. */
  private long watchedMillis;

  private Bytes horizon;

  /**
   * The least key that was reported and not remembered since the latest read began. That read may
   * have missed it, so it must not move the horizon past this key.
   */
  private Bytes dropped;

  private long widthMillis = WIDTH_MILLIS_FIRST; // How far a read looks beyond the horizon.

  /**
   * How many foreign keys the last read has returned. The limit of the next read is higher by that.
   */
  private int foreign;

  private long readMillis;
  private long readRevision; // 0 until a read has ended.

  /** The only read whose result {@link #update} accepts. It is null if no earlier read is valid. */
  private @Nullable Read latest;

  private boolean isClosed;

  /**
   * One read of the folder.
   *
   * @param range is never empty, and no delayed item is known to be before it
   * @param seeksItems whether the read looks beyond the horizon, because no item is known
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
   * Returns the key from which a read begins at the latest. A try or a count must see an item whose
   * put has returned, even if its event is still on the way. Such an item is due after the last
   * read, apart from {@link #LAG_MILLIS}. Timers have no try, and can wait for the event.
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

  /**
   * Aims at a range that has about as many items as one read returns. The width falls to a quarter
   * if the range had too many, and doubles if it had some. After an empty range it grows 32-fold,
   * so that a long gap takes few reads: 1 s, 32 s, 17 minutes, 9 hours, 12 days, and then the rest.
   */
  private long nextWidth(GetResult found) {
    if (found.more()) {
      return Math.max(1, widthMillis / 4);
    }
    return Math.min(2 * WIDTH_MILLIS_MAX, widthMillis * (found.kvs().isEmpty() ? 32 : 2));
  }

  public synchronized Items items() {
    return latest == null ? new Items(List.of(), true) : new Items(List.copyOf(known), hasMore());
  }

  /** Applies events, and returns the new end of the watcher's range if it must narrow. */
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
        isMissed |= events.getLast().modRevision() < readRevision;
      }
    }
    if (isMissed) {
      onMissed.run();
    }
    return end;
  }

  /**
   * Updates the known keys. Returns whether an item has become known that existed at the last read
   * already, so that the read has missed it.
   */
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
