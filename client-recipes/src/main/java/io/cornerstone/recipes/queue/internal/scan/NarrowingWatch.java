package io.cornerstone.recipes.queue.internal.scan;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A {@link RangeWatch} that can give up the upper part of its range after an event, and loses no
 * event of the rest. In a large fleet it is cheaper that a consumer reads a busy part when it needs
 * it, than that all consumers get each change. Thread-safe.
 */
public final class NarrowingWatch implements Registration {
  private final Client client;
  private final Watch watch;
  private final Bytes bottom;
  private final Listener listener;
  private final Runnable onLost;
  private final Slot current = new Slot();

  /** Runs on the callback executor. */
  public interface Listener {
    /** Returns the key from which on later events are not needed, if there is one. */
    Optional<Bytes> onEvents(List<WatchEvent> events);
  }

  private NarrowingWatch(
      Client client, Watch watch, Bytes bottom, Listener listener, Runnable onLost) {
    this.client = client;
    this.watch = watch;
    this.bottom = bottom;
    this.listener = listener;
    this.onLost = onLost;
  }

  /**
   * @param watch has the options, but no range and no revision
   */
  public static Registration start(
      Client client, Watch watch, KeyRange range, long from, Listener listener, Runnable onLost) {
    NarrowingWatch started = new NarrowingWatch(client, watch, range.key(), listener, onLost);
    started.open(range.rangeEnd(), from);
    return started;
  }

  public static Bytes leastKey(List<WatchEvent> events) {
    return events.stream().map(WatchEvent::key).min(Comparator.naturalOrder()).orElseThrow();
  }

  /** Synchronized, so that a watcher is stored before its successor. */
  private synchronized void open(Bytes end, long from) {
    if (end.compareTo(bottom) <= 0) {
      current.close();
      return;
    }
    Watch narrowed = watch.range(KeyRange.between(bottom, end)).from(from);
    current.put(RangeWatch.start(client, narrowed, this::changed, onLost));
  }

  private void changed(List<WatchEvent> events) {
    if (!events.isEmpty()) {
      long next = events.getLast().modRevision() + 1;
      listener.onEvents(events).ifPresent(end -> open(end, next));
    }
  }

  @Override
  public void close() {
    current.close();
  }
}
