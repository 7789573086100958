package io.cornerstone.testkit.history.client;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What one watcher has received, or a component behind it such as a cache. Thread-safe.
 *
 * <p>{@link ClientHistory#check} then requires that every change in the range arrives once, in the
 * order of the revisions, and with the changes of one revision together.
 */
public final class WatchLog {
  /**
   * The changes that a watcher receives.
   *
   * @param from the first revision; 0 while it is unknown
   * @param mayResync whether the watcher continues after a compaction
   */
  record Scope(KeyRange range, long from, boolean hasPuts, boolean hasDeletes, boolean mayResync) {
    Scope from(long revision) {
      return new Scope(range, revision, hasPuts, hasDeletes, mayResync);
    }

    boolean contains(Change change) {
      return from > 0
          && change.revision() >= from
          && range.contains(change.key())
          && (change.value().isPresent() ? hasPuts : hasDeletes);
    }
  }

  /**
   * A received change.
   *
   * @param time in nanoseconds since the begin of the history
   * @param batch the number of its batch; 0 if it came alone
   * @param progress the greatest revision that was reported as complete before
   */
  record Received(long time, int batch, long progress, Change change) {}

  /** The content of the log at one moment. */
  record View(
      WatchLog source, Scope scope, List<Received> received, long progress, boolean isClosed) {
    String name() {
      return source.name;
    }
  }

  private final String name;
  private final LongSupplier clock;
  private final List<Received> received = new ArrayList<>();
  private Scope scope;
  private long progress;
  private int batches;
  private boolean isClosed;

  WatchLog(String name, Scope scope, LongSupplier clock) {
    this.name = name;
    this.scope = scope;
    this.clock = clock;
  }

  /** Records all events of a batch, which contains complete revisions. */
  public synchronized void received(WatchBatch batch) {
    batches++;
    batch.events().forEach(event -> add(event, batches));
  }

  /** Records an event that came alone. */
  public synchronized void received(WatchEvent event) {
    add(event, 0);
  }

  /**
   * Records an event of another client.
   *
   * @param value the new value; empty if the key was deleted
   */
  public synchronized void received(long revision, Bytes key, Optional<Bytes> value) {
    add(new Change(revision, key, value), 0);
  }

  private void add(WatchEvent event, int batch) {
    if (event.isSynthetic()) {
      // Derived from a list after a compaction: the watcher starts again after the next progress.
      received.clear();
      scope = scope.from(0);
      return;
    }
    Optional<Bytes> value =
        switch (event) {
          case WatchEvent.Put put -> Optional.of(put.kv().value());
          case WatchEvent.Delete _ -> Optional.empty();
        };
    add(new Change(event.modRevision(), event.key(), value), batch);
  }

  private void add(Change change, int batch) {
    received.add(new Received(clock.getAsLong(), batch, progress, change));
  }

  /** Records the report that all events up to a revision have been delivered. */
  public synchronized void progress(long revision) {
    progress = Math.max(progress, revision);
    if (scope.mayResync() && revision >= scope.from()) {
      scope = scope.from(revision + 1); // A resync ends like this, and need not have events.
    }
    startAt(revision + 1);
  }

  /** Sets the first revision if it is unknown. */
  synchronized void startAt(long revision) {
    if (scope.from() == 0) {
      scope = scope.from(revision);
    }
  }

  /** The watcher has ended: changes after its last event are not expected. */
  public synchronized void close() {
    isClosed = true;
  }

  synchronized View view() {
    return new View(this, scope, List.copyOf(received), progress, isClosed);
  }
}
