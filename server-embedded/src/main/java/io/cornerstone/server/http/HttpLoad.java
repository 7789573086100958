package io.cornerstone.server.http;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the number of connections and the memory for request bodies across all HTTP connections of
 * a port. Requests beyond a limit are refused. Thread-safe.
 */
public final class HttpLoad {
  static final int CONNECTIONS_MAX = 4096;
  static final long BODY_BYTES_MAX = 64L << 20;

  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicLong bodyBytes = new AtomicLong();

  /** Counts a new connection. Returns false without counting it if there are too many. */
  boolean enter() {
    if (connections.incrementAndGet() > CONNECTIONS_MAX) {
      connections.decrementAndGet();
      return false;
    }
    return true;
  }

  void leave() {
    connections.decrementAndGet();
  }

  /**
   * Reserves memory for a request body. Returns false without reserving it if the limit would be
   * exceeded.
   */
  boolean reserve(long bytes) {
    if (bodyBytes.addAndGet(bytes) > BODY_BYTES_MAX) {
      bodyBytes.addAndGet(-bytes);
      return false;
    }
    return true;
  }

  void release(long bytes) {
    bodyBytes.addAndGet(-bytes);
  }

  int connections() {
    return connections.get();
  }

  long bodyBytes() {
    return bodyBytes.get();
  }
}
