package io.cornerstone.server.watch;

import io.cornerstone.protocol.wire.WatchRequest;

/** The watchers of one client stream. Thread-safe; calls take effect in order. */
public interface WatchStream {
  /**
   * Handles a create, cancel or progress request of the server itself, whose watchers always fit
   * into the budget. Answers go to the sink.
   */
  default void request(WatchRequest request) {
    request(request, RangeGuard.NONE);
  }

  /** Handles a request of a client. The guard or the memory budget may refuse a watcher. */
  void request(WatchRequest request, RangeGuard guard);

  /** Reports that the sink accepts responses again. */
  void ready();

  /** Ends all watchers; no more responses are sent. */
  void close();
}
