package io.cornerstone.cli.console.model;

import io.cornerstone.client.Keyspace;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** One watch for each range that a user may read. All of them feed one sink, until closed. */
final class Watches implements AutoCloseable {
  static final int WATCHES_MAX = 32;
  private static final int PENDING_EVENTS_MAX = 512;

  private final Consumer<List<WatchEvent>> sink;
  private final List<Watcher> watchers = new ArrayList<>();
  private int disconnected;
  private boolean isOver;

  private Watches(Consumer<List<WatchEvent>> sink) {
    this.sink = sink;
  }

  /** Watches the first {@link #WATCHES_MAX} spans after a revision. */
  static Watches start(
      Keyspace keys, List<Span> spans, long revision, Consumer<List<WatchEvent>> sink) {
    Watches watches = new Watches(sink);
    for (Span span : spans.subList(0, Math.min(spans.size(), WATCHES_MAX))) {
      watches.watchers.add(
          keys.watch()
              .range(span.range())
              .from(revision + 1)
              .withFragment()
              .withPendingEventsMax(PENDING_EVENTS_MAX)
              .listen(watches.new Listener()));
    }
    return watches;
  }

  /** Returns whether a watch has ended, as after a compaction or a restore. */
  synchronized boolean isOver() {
    return isOver;
  }

  synchronized boolean isConnected() {
    return disconnected == 0;
  }

  @Override
  public void close() {
    synchronized (this) {
      isOver = true;
    }
    watchers.forEach(Watcher::close);
  }

  private final class Listener implements WatchListener {
    private boolean wasConnected = true;

    @Override
    public void onEvents(WatchBatch batch) {
      synchronized (Watches.this) {
        if (!isOver) {
          sink.accept(batch.events());
        }
      }
    }

    @Override
    public void onConnectionChange(boolean isConnected) {
      synchronized (Watches.this) {
        if (isConnected != wasConnected) {
          disconnected += isConnected ? -1 : 1;
          wasConnected = isConnected;
        }
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      synchronized (Watches.this) {
        isOver = true;
      }
    }
  }
}
