package io.cornerstone.server.watch;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Event.EventType;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest.FilterType;
import org.jspecify.annotations.Nullable;

/**
 * One watcher. There can be a million of them, so it has few fields and no objects of its own.
 *
 * <p>A watcher has one owner at a time: the apply executor while it is synced, the catch-up
 * executor while it is behind. Ownership passes with a task from one executor to the other.
 * Exceptions: {@link #synced} always belongs to the apply executor, and {@link #ended} to the lock
 * of the stream.
 */
final class Watcher {
  private static final ByteString ZERO = ByteString.copyFrom(new byte[] {0});

  /** The measured heap of a watcher, without the bytes of its keys. */
  private static final int KEY_WATCHER_BYTES = 256;

  private static final int RANGE_WATCHER_BYTES = 352;

  private static final int NO_PUT = 1;
  private static final int NO_DELETE = 2;
  private static final int PREV_KV = 4;
  private static final int FRAGMENT = 8;
  private static final int PROGRESS_NOTIFY = 16;

  final ClientStream stream;
  final long id;
  final ByteString key;

  /** Null for a single key; empty if the range has no upper bound. */
  final @Nullable ByteString rangeEnd;

  private final byte options;

  /**
   * Events before this revision are skipped. While the watcher is behind, this is also the next
   * revision to read. For a synced watcher it is 0, or the start revision if the client requested a
   * future one.
   */
  long from;

  /** Whether the index of synced watchers contains this watcher. Apply executor only. */
  boolean synced;

  /** Whether the last response for this watcher was sent. Guarded by the lock of the stream. */
  boolean ended;

  /** Whether events were sent since the last progress interval. Apply executor only. */
  boolean active;

  // Links to the watchers of the same key or range, within the index that contains this watcher.
  @Nullable Watcher next;
  @Nullable Watcher previous;

  /** Events collected for the next response; null if there are none. */
  @Nullable Collected collected;

  /** The rest of the revision {@link #from}, if that is too large to collect; else null. */
  @Nullable Fragments fragments;

  Watcher(ClientStream stream, long id, WatchCreateRequest request) {
    this.stream = stream;
    this.id = id;
    this.key = keyOf(request);
    this.rangeEnd = rangeEndOf(request);
    this.options = optionsOf(request);
  }

  /** What a watcher of this range counts in the budget. */
  static long heapBytes(ByteString key, @Nullable ByteString rangeEnd) {
    return (long) key.size()
        + (rangeEnd == null ? KEY_WATCHER_BYTES : RANGE_WATCHER_BYTES + rangeEnd.size());
  }

  /** The start of the range. An empty key means the first possible key. */
  static ByteString keyOf(WatchCreateRequest request) {
    return request.getKey().isEmpty() ? ZERO : request.getKey();
  }

  /** The end of the range, encoded like {@link #rangeEnd}. */
  static @Nullable ByteString rangeEndOf(WatchCreateRequest request) {
    ByteString end = request.getRangeEnd();
    if (end.isEmpty()) {
      return null;
    }
    return end.equals(ZERO) ? ByteString.EMPTY : end;
  }

  private static byte optionsOf(WatchCreateRequest request) {
    int options = request.getPrevKv() ? PREV_KV : 0;
    options |= request.getFragment() ? FRAGMENT : 0;
    options |= request.getProgressNotify() ? PROGRESS_NOTIFY : 0;
    for (FilterType filter : request.getFiltersList()) {
      options |= filter == FilterType.NOPUT ? NO_PUT : 0;
      options |= filter == FilterType.NODELETE ? NO_DELETE : 0;
    }
    return (byte) options;
  }

  boolean covers(ByteString other) {
    return rangeEnd == null
        ? key.equals(other)
        : Keys.compare(key, other) <= 0
            && (rangeEnd.isEmpty() || Keys.compare(other, rangeEnd) < 0);
  }

  boolean wants(SharedEvent event) {
    if (event.revision() < from) {
      return false;
    }
    return (options & (event.type() == EventType.DELETE ? NO_DELETE : NO_PUT)) == 0;
  }

  boolean wantsPrevKv() {
    return (options & PREV_KV) != 0;
  }

  boolean wantsFragments() {
    return (options & FRAGMENT) != 0;
  }

  boolean wantsProgress() {
    return (options & PROGRESS_NOTIFY) != 0;
  }
}
