package io.cornerstone.server.rpc.lock;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.watch.WatchHub;
import io.cornerstone.server.watch.WatchSink;
import io.cornerstone.server.watch.WatchStream;
import java.util.function.Consumer;

/**
 * An internal watcher of the server. It is always ready to receive events, so its listener must be
 * fast. The listener is called in order, on member threads.
 */
final class KeyWatch {
  private final WatchStream stream;

  private KeyWatch(WatchStream stream) {
    this.stream = stream;
  }

  /**
   * Watches a key or range.
   *
   * @param listener receives responses that contain events, and the final response if the watch is
   *     canceled because its revision was compacted
   */
  static KeyWatch open(WatchHub hub, WatchCreateRequest request, Consumer<WatchResponse> listener) {
    WatchStream stream =
        hub.open(
            new WatchSink() {
              @Override
              public void send(WatchResponse response) {
                if (response.getEventsCount() > 0 || response.getCanceled()) {
                  listener.accept(response);
                }
              }

              @Override
              public boolean isReady() {
                return true;
              }
            });
    stream.request(WatchRequest.newBuilder().setCreateRequest(request).build());
    return new KeyWatch(stream);
  }

  static WatchCreateRequest.Builder from(ByteString key, long startRevision) {
    return WatchCreateRequest.newBuilder().setKey(key).setStartRevision(startRevision);
  }

  void close() {
    stream.close();
  }
}
