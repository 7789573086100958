package io.cornerstone.server.watch;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchResponse;
import java.util.ArrayList;
import java.util.List;

/** Builds watch responses. */
final class Responses {
  private static final long NO_WATCHER = -1;

  private Responses() {}

  static WatchResponse created(long watchId, ResponseHeader header) {
    return response(watchId, header).setCreated(true).build();
  }

  /**
   * Rejects a create request: reports creation and cancellation in one response, without a watch
   * id.
   */
  static WatchResponse rejected(String reason, ResponseHeader header) {
    return response(NO_WATCHER, header)
        .setCreated(true)
        .setCanceled(true)
        .setCancelReason(reason)
        .build();
  }

  static WatchResponse canceled(long watchId, ResponseHeader header) {
    return response(watchId, header).setCanceled(true).build();
  }

  /** Cancels a watcher whose next revision is compacted. */
  static WatchResponse compacted(long watchId, ResponseHeader header, long compactRevision) {
    return response(watchId, header).setCanceled(true).setCompactRevision(compactRevision).build();
  }

  /** Cancels a watcher at the revision in the header, of which it gets no event. */
  static WatchResponse tooLarge(long watchId, ResponseHeader header, EventLimit limit) {
    return response(watchId, header)
        .setCanceled(true)
        .setCancelReason(limit.reason(header.getRevision()))
        .build();
  }

  static WatchResponse progress(long watchId, ResponseHeader header) {
    return response(watchId, header).build();
  }

  /** Reports progress for all watchers of a stream. */
  static WatchResponse progressOfAll(ResponseHeader header) {
    return response(NO_WATCHER, header).build();
  }

  static WatchResponse events(long watchId, ResponseHeader header, List<Event> events) {
    WatchResponse.Builder response = response(watchId, header);
    return (events.size() == 1 ? response.addEvents(events.get(0)) : response.addAllEvents(events))
        .build();
  }

  /**
   * Splits a response into fragments of at most {@code bytesMax}. Events are never split, so a
   * fragment with a single event can be larger. All fragments except the last are flagged.
   */
  static List<WatchResponse> fragments(WatchResponse whole, int bytesMax) {
    if (whole.getEventsCount() < 2 || whole.getSerializedSize() < bytesMax) {
      return List.of(whole);
    }
    WatchResponse empty = whole.toBuilder().clearEvents().setFragment(true).build();
    List<WatchResponse> parts = new ArrayList<>();
    WatchResponse.Builder part = empty.toBuilder();
    int partBytes = empty.getSerializedSize();
    for (Event event : whole.getEventsList()) {
      // Each event is preceded by a tag byte and a length of at most five bytes.
      int eventBytes = event.getSerializedSize() + 6;
      if (part.getEventsCount() > 0 && partBytes + eventBytes >= bytesMax) {
        parts.add(part.build());
        part = empty.toBuilder();
        partBytes = empty.getSerializedSize();
      }
      part.addEvents(event);
      partBytes += eventBytes;
    }
    parts.add(part.setFragment(false).build());
    return parts;
  }

  private static WatchResponse.Builder response(long watchId, ResponseHeader header) {
    return WatchResponse.newBuilder().setHeader(header).setWatchId(watchId);
  }
}
