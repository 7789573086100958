package io.cornerstone.cli.proxy.watch;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.upstream.Span;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The recent events of a feed: all those with a revision in {@code [first, next)}. Pure.
 *
 * <p>Each event is encoded once, as a watch response that has no other field. Protobuf merges
 * concatenated messages, so a response for a watcher is the bytes of a header, of its events, and
 * of the watch id.
 */
@SuppressWarnings("ArrayRecordComponent") // Encoded messages are neither compared nor changed.
final class Backlog {
  private static final byte[] FRAGMENT =
      WatchResponse.newBuilder().setFragment(true).build().toByteArray();
  private static final int OVERHEAD_BYTES = 256;

  /**
   * Asks for the first events with a revision in {@code [from, until)}.
   *
   * @param joinedBytesMax size up to which responses of the member are joined; 0 keeps them apart
   */
  record Query(Selection selection, long from, long until, int joinedBytesMax) {}

  /**
   * The result of a query.
   *
   * @param fragments one response, without a watch id; empty if there are no events
   * @param lastRevision revision of the last event
   * @param next the revision to continue at
   */
  record Slice(List<byte[]> fragments, int events, long lastRevision, long next) {}

  private record Encoded(
      ByteString key, long revision, boolean isPut, byte[] plain, byte[] withPrevKv) {
    static Encoded of(Event event) {
      byte[] whole = encode(event);
      byte[] plain = event.hasPrevKv() ? encode(event.toBuilder().clearPrevKv().build()) : whole;
      return new Encoded(
          event.getKv().getKey(),
          event.getKv().getModRevision(),
          event.getType() == Event.EventType.PUT,
          plain,
          whole);
    }

    private static byte[] encode(Event event) {
      return WatchResponse.newBuilder().addEvents(event).build().toByteArray();
    }
  }

  /** One response of the member. It contains whole revisions. */
  private record Batch(byte[] header, List<Encoded> events, long bytes) {}

  private final Span span;

  /** By the revision of the last event. */
  private final TreeMap<Long, Batch> batches = new TreeMap<>();

  private long first;
  private long next;

  Backlog(Span span) {
    this.span = span;
  }

  /** Sets the first revision, before any event is added. */
  void startAt(long revision) {
    first = revision;
    next = revision;
  }

  long first() {
    return first;
  }

  long next() {
    return next;
  }

  /** Records that there are no further events up to and including this revision. */
  void advance(long revision) {
    next = Math.max(next, revision + 1);
  }

  /** Adds one or more events from {@link #next} on, and returns the memory that they need. */
  long add(ResponseHeader header, List<Event> events) {
    List<Encoded> encoded = events.stream().map(Encoded::of).toList();
    long bytes = 0;
    for (Encoded event : encoded) {
      bytes +=
          (long) OVERHEAD_BYTES + event.key.size() + event.plain.length + event.withPrevKv.length;
    }
    next = encoded.getLast().revision + 1;
    batches.put(
        next - 1,
        new Batch(
            WatchResponse.newBuilder().setHeader(header).build().toByteArray(), encoded, bytes));
    return bytes;
  }

  /** Returns the last revision that {@link #dropOldest} would drop. */
  long oldest() {
    return batches.firstKey();
  }

  /** Drops the events of the oldest call of {@link #add}, and returns their memory. */
  long dropOldest() {
    Map.Entry<Long, Batch> oldest = requireNonNull(batches.pollFirstEntry());
    first = oldest.getKey() + 1;
    return oldest.getValue().bytes;
  }

  /** Answers a query within {@code [first, next)}. */
  Slice read(Query query) {
    boolean isWhole = query.selection.span().equals(span);
    List<byte[]> events = new ArrayList<>();
    byte[] header = {};
    long bytes = 0;
    long lastRevision = 0;
    long until = query.until;
    for (Batch batch : batches.tailMap(query.from, true).values()) {
      long start = batch.events.get(0).revision;
      if (start >= until || (bytes > 0 && bytes + batch.bytes > query.joinedBytesMax)) {
        until = Math.min(until, start);
        break;
      }
      for (Encoded event : batch.events) {
        if (matches(query, event) && (isWhole || query.selection.span().contains(event.key))) {
          byte[] encoded = query.selection.hasPrevKv() ? event.withPrevKv : event.plain;
          events.add(encoded);
          bytes += encoded.length;
          header = batch.header;
          lastRevision = event.revision;
        }
      }
    }
    return new Slice(
        fragments(header, events, query.selection.responseBytesMax()),
        events.size(),
        lastRevision,
        until);
  }

  private static boolean matches(Query query, Encoded event) {
    return event.revision >= query.from
        && event.revision < query.until
        && (event.isPut ? query.selection.hasPuts() : query.selection.hasDeletes());
  }

  /** An event is never split, so a fragment with one event may exceed the limit. */
  private static List<byte[]> fragments(byte[] header, List<byte[]> events, int bytesMax) {
    List<byte[]> fragments = new ArrayList<>(1);
    int from = 0;
    while (from < events.size()) {
      int until = from;
      int bytes = header.length;
      do {
        bytes += events.get(until++).length;
      } while (until < events.size() && events.get(until).length < bytesMax - bytes);
      byte[] flag = until < events.size() ? FRAGMENT : new byte[0];
      ByteBuffer fragment = ByteBuffer.allocate(bytes + flag.length).put(header).put(flag);
      events.subList(from, until).forEach(fragment::put);
      fragments.add(fragment.array());
      from = until;
    }
    return fragments;
  }
}
