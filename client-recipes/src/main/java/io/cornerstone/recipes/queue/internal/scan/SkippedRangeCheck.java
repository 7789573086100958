package io.cornerstone.recipes.queue.internal.scan;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks for items below the {@link ScanStart}, where a writer with another key prefix can put them.
 * Belongs to the executor of {@code Takers}.
 *
 * <p>A sweep counts the keys below the floor, and the cluster walks over the deleted ones for that.
 * So each part is counted once, and is watched from then on. Later sweeps cover only what the floor
 * has passed since, and the keys that the watcher has reported. Items that were delayed or have a
 * high priority also pass through the watched part, so in a large fleet the watcher ends at the
 * first key that it reports.
 */
public final class SkippedRangeCheck implements Registration {
  private static final long PERIOD_MILLIS = 2_000;

  private final Client client;
  private final SerialExecutor owner;
  private final Bytes bottom;
  private final BooleanSupplier narrows;
  private final Runnable onMissed;

  /**
   * The older one stays for a period after its successor has started, to deliver its last events.
   */
  private final Deque<Registration> watchers = new ArrayDeque<>();

  private Bytes watchedUntil;
  private long watchedMillis;

  /** Contains the keys that were reported, until a sweep has found none of them. */
  private @Nullable KeyRange suspects;

  private boolean hasNews; // A watcher has reported something since the last read began.
  private long sweptMillis;
  private long readRevision;
  private Sweep current;

  /** The part of one read that sweeps. It has no ranges if none is due. */
  private record Sweep(Bytes floor, List<KeyRange> ranges) {}

  /**
   * @param narrows tells on any thread whether the fleet is large
   * @param onMissed runs in a step if the last read may have missed an item that existed then
   */
  public SkippedRangeCheck(
      Client client,
      QueueKeys layout,
      SerialExecutor owner,
      BooleanSupplier narrows,
      Runnable onMissed) {
    this.client = client;
    this.owner = owner;
    this.bottom = layout.allReady().key();
    this.narrows = narrows;
    this.onMissed = onMissed;
    this.watchedUntil = bottom;
    this.current = new Sweep(bottom, List.of());
  }

  /** Begins a read from a floor, and returns its last operations. */
  public List<Op> reads(Bytes floor, long nowMillis, boolean mustSweep) {
    boolean isDue = mustSweep || hasNews || Math.abs(nowMillis - sweptMillis) >= PERIOD_MILLIS;
    hasNews = false;
    current = new Sweep(floor, isDue ? unknownBelow(floor) : List.of());
    if (floor.equals(bottom)) {
      sweptMillis = 0; // What this read sees below the floor must not vanish from the next.
    } else if (!current.ranges().isEmpty()) {
      sweptMillis = nowMillis;
    }
    return current.ranges().stream()
        .<Op>map(range -> Op.get(range, GetOptions.DEFAULT.withCountOnly()))
        .toList();
  }

  private List<KeyRange> unknownBelow(Bytes floor) {
    List<KeyRange> ranges = new ArrayList<>();
    if (watchedUntil.compareTo(floor) < 0) {
      ranges.add(KeyRange.between(watchedUntil, floor));
    }
    if (suspects != null && suspects.key().compareTo(floor) < 0) {
      ranges.add(
          KeyRange.between(suspects.key(), Collections.min(List.of(suspects.rangeEnd(), floor))));
    }
    return ranges;
  }

  /** Takes the results of {@link #reads}, and returns whether they have found keys. */
  public boolean hasFound(List<GetResult> counts, long revision, long nowMillis) {
    readRevision = revision;
    if (counts.isEmpty()) {
      return false;
    } else if (counts.stream().anyMatch(range -> range.count() > 0)) {
      return true;
    } else if (hasNews) {
      return false; // The next read sweeps again.
    }
    if (suspects != null && suspects.rangeEnd().compareTo(current.floor()) <= 0) {
      suspects = null;
    }
    boolean mayReplace = watchers.isEmpty() || Math.abs(nowMillis - watchedMillis) >= PERIOD_MILLIS;
    if (mayReplace && watchedUntil.compareTo(current.floor()) < 0) {
      watchUntil(current.floor());
      watchedMillis = nowMillis;
    }
    return false;
  }

  private void watchUntil(Bytes floor) {
    if (watchers.size() > 1) {
      watchers.remove().close();
    }
    watchedUntil = floor;
    watchers.add(
        NarrowingWatch.start(
            client,
            client.watch().withoutDeletes(),
            KeyRange.between(bottom, floor),
            readRevision + 1,
            this::reported,
            () -> owner.execute(this::lost)));
  }

  private Optional<Bytes> reported(List<WatchEvent> events) {
    Optional<Bytes> end =
        narrows.getAsBoolean() ? Optional.of(NarrowingWatch.leastKey(events)) : Optional.empty();
    owner.execute(() -> {
      end.ifPresent(key -> watchedUntil = Collections.min(List.of(watchedUntil, key)));
      written(events);
    });
    return end;
  }

  private void written(List<WatchEvent> events) {
    for (WatchEvent event : events) {
      KeyRange key = KeyRange.between(event.key(), KeyOrder.successor(event.key()));
      KeyRange before = suspects == null ? key : suspects;
      suspects =
          KeyRange.between(
              Collections.min(List.of(before.key(), key.key())),
              Collections.max(List.of(before.rangeEnd(), key.rangeEnd())));
      hasNews = true;
    }
    if (events.stream().anyMatch(event -> event.modRevision() <= readRevision)) {
      onMissed.run();
    }
  }

  private void lost() {
    close();
    hasNews = true;
    onMissed.run();
  }

  /** When to read again after a read that found nothing; never if no item can be below it. */
  public long nextMillis() {
    if (unknownBelow(current.floor()).isEmpty()) {
      return EmptyRead.NEVER;
    } else if (hasNews) {
      return 0;
    }
    return current.ranges().isEmpty() ? sweptMillis + PERIOD_MILLIS : EmptyRead.NEVER;
  }

  @Override
  public void close() {
    watchers.forEach(Registration::close);
    watchers.clear();
    watchedUntil = bottom;
    suspects = null;
  }
}
