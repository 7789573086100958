package io.cornerstone.client.internal.watch;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.wire.WatchOptions;
import org.jspecify.annotations.Nullable;

/** The state of one watcher in the {@link WatchMux}. */
final class Entry {
  final long id;
  final KeyRange range;
  WatchOptions options;

  /**
   * The revision below which all events are delivered; 0 until a server has accepted a watcher
   * without a start revision.
   */
  long next;

  boolean announced;
  boolean disconnected; // As last reported to the output.
  boolean paused;
  boolean interrupted; // It has lost a stream, or was paused.
  boolean hadEvents; // Since the last look for quiet watchers.
  long wireId;

  /** The lowest revision at which an answer to a progress request speaks for this watcher. */
  long progressFrom = Long.MAX_VALUE;

  @Nullable Fragments fragments;

  Entry(long id, KeyRange range, WatchOptions options, long next) {
    this.id = id;
    this.range = range;
    this.options = options;
    this.next = next;
  }

  /** Whether an answer to a progress request with this revision moves the watcher forward. */
  boolean isMovedBy(long revision) {
    return revision >= progressFrom && revision >= next && fragments == null;
  }

  void dropFragments() {
    if (fragments != null) {
      fragments.take();
      fragments = null;
    }
  }
}
