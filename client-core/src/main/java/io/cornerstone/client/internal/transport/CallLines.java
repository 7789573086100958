package io.cornerstone.client.internal.transport;

import io.cornerstone.internal.environment.CallBacklog;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** The lines of a client, one for each kind of call. Thread-safe. */
final class CallLines implements CallBacklog {
  private final Transport transport;
  private final Map<CallKind, CallLine> byKind = new ConcurrentHashMap<>();
  private final Queue<CallLine> inOrder = new ConcurrentLinkedQueue<>(); // For the simulation.

  /** The calls of all kinds that wait or have a place. */
  private final AtomicInteger open = new AtomicInteger();

  CallLines(Transport transport) {
    this.transport = transport;
  }

  CallLine of(CallKind kind) {
    CallLine known = byKind.get(kind);
    if (known != null) {
      return known;
    }
    CallLine line = new CallLine(transport, kind, open);
    inOrder.add(line); // First, so that no line is in use that close() does not know.
    CallLine other = byKind.putIfAbsent(kind, line);
    if (other == null) {
      return line;
    }
    inOrder.remove(line);
    return other;
  }

  @Override
  public long nanosSinceProgress() {
    return inOrder.stream().mapToLong(CallLine::nanosSinceProgress).min().orElse(Long.MAX_VALUE);
  }

  /** Fails the waiting calls. Called after the transport is marked as closed. */
  void close() {
    inOrder.forEach(CallLine::wake);
  }
}
