package io.cornerstone.client.internal.wire;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchCancelRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchProgressRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import java.util.Optional;

/** Converts watch requests and events. */
public final class WatchWire {
  private WatchWire() {}

  /** A create request. Start revision 0 means the current revision. */
  public static WatchRequest create(
      long watchId, KeyRange range, WatchOptions options, long startRevision) {
    WatchCreateRequest.Builder create =
        WatchCreateRequest.newBuilder()
            .setWatchId(watchId)
            .setKey(ByteStrings.of(range.key()))
            .setRangeEnd(KvWire.end(range))
            .setStartRevision(startRevision)
            .setPrevKv(options.prevKv())
            .setProgressNotify(options.progressNotify())
            .setFragment(options.fragment());
    if (options.noPut()) {
      create.addFilters(WatchCreateRequest.FilterType.NOPUT);
    }
    if (options.noDelete()) {
      create.addFilters(WatchCreateRequest.FilterType.NODELETE);
    }
    return WatchRequest.newBuilder().setCreateRequest(create).build();
  }

  public static WatchRequest cancel(long watchId) {
    return WatchRequest.newBuilder()
        .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(watchId))
        .build();
  }

  /** A request for the progress of all watchers of a stream. */
  public static WatchRequest progress() {
    return WatchRequest.newBuilder()
        .setProgressRequest(WatchProgressRequest.getDefaultInstance())
        .build();
  }

  /** Whether a watcher of this range gets the event. */
  public static boolean isWithin(KeyRange range, Event event) {
    return isWithin(range, ByteStrings.from(event.getKv().getKey()));
  }

  /** Whether a watcher of this range covers the key. Servers read the empty key as a zero byte. */
  public static boolean isWithin(KeyRange range, Bytes key) {
    return range.contains(key) || (range.key().isEmpty() && key.equals(KeyRange.all().key()));
  }

  public static WatchEvent event(Event event) {
    Optional<KeyValue> prevKv =
        event.hasPrevKv() ? Optional.of(KvWire.keyValue(event.getPrevKv())) : Optional.empty();
    return event.getType() == Event.EventType.DELETE
        ? new WatchEvent.Delete(
            ByteStrings.from(event.getKv().getKey()), event.getKv().getModRevision(), prevKv)
        : new WatchEvent.Put(KvWire.keyValue(event.getKv()), prevKv);
  }
}
