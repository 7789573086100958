package io.cornerstone.server.watch;

import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchResponse;

/** Sends responses to one client stream. */
public interface WatchSink {
  /** Creates the header of a response. By default it contains only the revision. Any thread. */
  default ResponseHeader header(long revision) {
    return ResponseHeader.newBuilder().setRevision(revision).build();
  }

  /** Sends a response. Must keep the order and must not block. */
  void send(WatchResponse response);

  /** Follows the last {@link #send} of each sender, so that a sink may hold responses back. */
  default void flush() {}

  /**
   * Runs a task that calls {@link #send}. A sink that encodes responses runs it on a thread of its
   * own, so that many watchers do not delay the apply thread.
   */
  default void runSender(Runnable sender) {
    sender.run();
  }

  /**
   * Returns false while the client does not read fast enough. {@link WatchStream#ready} must be
   * called when it accepts responses again. Any thread.
   */
  boolean isReady();

  /**
   * Reserves memory for sending events. Returns false if there is none; {@link WatchStream#ready}
   * follows then.
   */
  default boolean reserve(long eventBytes, WatchStream stream) {
    return true;
  }

  /** Follows each successful {@link #reserve}, once the events have a sender or are dropped. */
  default void queued(long eventBytes) {}

  /**
   * Called after each request was handled, whether it was answered or not. Answers are queued
   * without a limit, so the RPC layer must read the next request only after this call to bound
   * them. Any thread.
   */
  default void requestDone() {}
}
