package io.cornerstone.cli.console.model;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.watch.WatchEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The latest changes that a user's watches have reported, without their values. Each page keeps its
 * own position in the log, so a slow page costs no memory here. The oldest changes are dropped when
 * the log is full; a page that has missed some is told so, and reads its data again.
 */
public final class ChangeLog {
  static final int CHANGES_MAX = 8192;
  static final int KEY_BYTES_MAX = 1 << 20;
  static final int READ_MAX = 500;

  /** What happened to a key. */
  public enum Type {
    CREATED,
    UPDATED,
    DELETED
  }

  /**
   * One change.
   *
   * @param time when the console received it, in milliseconds of the epoch
   */
  public record Change(Bytes key, Type type, long revision, long time) {}

  /**
   * The changes since a position.
   *
   * @param position where the next read continues
   * @param hasGap whether changes before the returned ones may be missing
   */
  public record Changes(long position, boolean hasGap, List<Change> changes) {}

  private final Deque<Change> changes = new ArrayDeque<>();
  private long end; // The position after the last change. A gap takes one position too.
  private long keyBytes;
  private long total;
  private CompletableFuture<Boolean> grown = new CompletableFuture<>();

  /**
   * @param start the first position; beyond those of earlier logs, which pages may still have
   */
  ChangeLog(long start) {
    this.end = start;
  }

  synchronized void add(List<WatchEvent> events, long time) {
    for (WatchEvent event : events) {
      changes.add(new Change(event.key(), typeOf(event), event.modRevision(), time));
      keyBytes += event.key().size();
      while (changes.size() > CHANGES_MAX || keyBytes > KEY_BYTES_MAX) {
        keyBytes -= changes.remove().key().size();
      }
    }
    total += events.size();
    advance(events.size());
  }

  private static Type typeOf(WatchEvent event) {
    return switch (event) {
      case WatchEvent.Put put -> put.isCreate() ? Type.CREATED : Type.UPDATED;
      case WatchEvent.Delete _ -> Type.DELETED;
    };
  }

  /** Drops all changes, and reports a gap to each page. */
  synchronized void reset() {
    changes.clear();
    keyBytes = 0;
    advance(1);
  }

  private void advance(int count) {
    end += count;
    grown.complete(true); // Only wakes the threads in await.
    grown = new CompletableFuture<>();
  }

  /** Returns the times of the deletions in a range, by revision. */
  synchronized Map<Long, Instant> deletions(KeyRange range) {
    Map<Long, Instant> times = new HashMap<>();
    changes.stream()
        .filter(change -> change.type == Type.DELETED && range.contains(change.key))
        .forEach(change -> times.put(change.revision, Instant.ofEpochMilli(change.time)));
    return times;
  }

  /** Returns the number of changes ever added. */
  synchronized long total() {
    return total;
  }

  /** Waits until the log does not end at the position, at most for the timeout. */
  void await(long position, Duration timeout) {
    CompletableFuture<Boolean> next;
    synchronized (this) {
      if (position != end) {
        return;
      }
      next = grown;
    }
    next.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS).join();
    synchronized (this) {
      if (grown.isDone()) {
        grown = new CompletableFuture<>();
      }
    }
  }

  /** Returns the latest changes of the wanted keys since the position, oldest first. */
  synchronized Changes read(long position, Predicate<Bytes> isWanted) {
    boolean hasGap = position < end - changes.size() || position > end;
    List<Change> found = new ArrayList<>();
    Iterator<Change> latest = changes.descendingIterator();
    for (long at = end; !hasGap && at > position; at--) {
      Change change = latest.next();
      if (isWanted.test(change.key())) {
        hasGap = found.size() == READ_MAX;
        if (!hasGap) {
          found.add(change);
        }
      }
    }
    Collections.reverse(found);
    return new Changes(end, hasGap, found);
  }
}
