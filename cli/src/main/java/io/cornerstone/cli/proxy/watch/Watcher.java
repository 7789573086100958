package io.cornerstone.cli.proxy.watch;

import io.cornerstone.cli.proxy.upstream.Span;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A watcher of a client. It has no queue of events, only a position. */
final class Watcher {
  /** The measured heap of a watcher that has a feed of its own, without the bytes of its keys. */
  private static final int HEAP_BYTES = 1536;

  final ClientStream stream;
  final long id;
  final Selection selection;
  final boolean wantsProgress;

  /** The requested start revision; 0 for none. Earlier events are skipped. */
  final long start;

  private final byte[] encodedId;

  /**
   * All events before this revision were sent. Not updated while the watcher is idle; see {@link
   * #position}.
   */
  long next;

  /** Lowest start revision for a new feed of this watcher; earlier ones may be compacted. */
  long floor;

  /** Null while the watcher has no feed. */
  Feed.@Nullable Group group;

  /** Whether its feed may have events from {@link #next} on, which the client could not take. */
  boolean isBehind;

  /** Whether events were sent since the last progress interval. */
  boolean isActive;

  /** Whether an oversized message, possibly for another watcher, has ended its last link. */
  boolean needsOwnLink;

  /** Whether a revision was too large for its last feed, which may have asked for more. */
  boolean needsExactFeed;

  /**
   * @param revision revision of the store when the watcher was created
   */
  Watcher(
      ClientStream stream, long id, WatchCreateRequest request, long revision, int fragmentBytes) {
    this.stream = stream;
    this.id = id;
    this.selection = Selection.of(request, fragmentBytes);
    this.wantsProgress = request.getProgressNotify();
    // Old releases of etcd accept a negative start, and send the whole history.
    this.start = request.getStartRevision() < 0 ? 1 : request.getStartRevision();
    this.encodedId = WatchResponse.newBuilder().setWatchId(id).build().toByteArray();
    this.next = start == 0 ? revision + 1 : Math.min(start, revision + 1);
    this.floor = Math.min(next, revision);
  }

  /** What a watcher of this range counts in the budget. */
  static long heapBytes(Span span) {
    return HEAP_BYTES + 2L * (span.key().size() + span.rangeEnd().size());
  }

  @Nullable Feed feed() {
    return group == null ? null : group.feed;
  }

  /** Returns the first revision that may have an event that was not sent. */
  long position() {
    return group == null || isBehind ? next : Math.max(next, group.firstUnsent());
  }

  /** Describes this watcher after a feed has ended and released it. */
  FailoverRule.Orphan orphanOf(Feed ended) {
    return new FailoverRule.Orphan(
        new FailoverRule.Needs(next, floor, needsOwnLink, needsExactFeed),
        start,
        ended.isExactly(selection),
        selection.takesFragments());
  }

  /** Sets what its next feed must offer. */
  void prepareMove(FailoverRule.Needs needs) {
    next = needs.next();
    floor = needs.floor();
    needsOwnLink = needs.needsOwnLink();
    needsExactFeed = needs.needsExactFeed();
  }

  /** A relay takes it past this revision, so any feed will do afterwards. */
  void prepareRelay(long revision) {
    next = revision;
    needsOwnLink = false;
    needsExactFeed = false;
  }

  void beginProgressInterval() {
    isActive = false;
  }

  /** Adds the watch id to an encoded response. */
  byte[] addressed(byte[] response) {
    return encodedId.length == 0
        ? response
        : ByteBuffer.allocate(response.length + encodedId.length)
            .put(response)
            .put(encodedId)
            .array();
  }
}
