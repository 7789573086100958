package io.cornerstone.server.http;

import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.MemoryBudget;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the number of connections and the memory for request bodies across all HTTP connections of
 * a port. Requests beyond a limit are refused. Thread-safe.
 */
public final class HttpLoad {
  static final int CONNECTIONS_MAX = 4096;
  private static final long BODY_BYTES_MAX = 64L << 20;
  private static final int SMALL_BYTES_MAX = 2 << 10;

  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicLong bodyBytes = new AtomicLong();
  private final MemoryBudget memory;

  public HttpLoad(MemoryBudget memory) {
    this.memory = memory;
  }

  /** Returns the budget for connections and their headers. */
  ClientMemory clients() {
    return memory.clients();
  }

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
   * exceeded. One body alone always fits, and so does a small one, of which each connection has at
   * most one.
   *
   * @param ownBytes what this body has reserved already
   */
  boolean reserve(long bytes, long ownBytes) {
    long total = bodyBytes.addAndGet(bytes);
    if (total > bodyBytesMax() && total > ownBytes + bytes && ownBytes + bytes > SMALL_BYTES_MAX) {
      bodyBytes.addAndGet(-bytes);
      return false;
    }
    return true;
  }

  long bodyBytesMax() {
    return Math.min(BODY_BYTES_MAX, memory.requestBytes());
  }

  String describeLimit() {
    return memory.describe(bodyBytesMax(), "the bodies of HTTP requests");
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
