package io.cornerstone.server.env;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The part of a {@link MemoryBudget} that the connections, open calls and watchers of clients hold.
 * Each use may take three quarters of what the others leave. So a flood of one, such as watchers,
 * leaves room for the rest, such as a stream that renews leases. Thread-safe.
 */
public final class ClientMemory {
  /** What the memory is for. */
  public enum Use {
    WATCHER("watchers"),
    /** A call that lasts: a stream, or a wait for a lock or an election. */
    STREAM("streams"),
    CONNECTION("connections"),
    /** A connection that only gets refusals, or one to a URL for metrics and health. */
    SPARE_CONNECTION("connections"),
    CALL("requests");

    private final String plural;

    Use(String plural) {
      this.plural = plural;
    }
  }

  private final MemoryBudget memory;
  private final AtomicLongArray heldByUse = new AtomicLongArray(Use.values().length);
  private final RefusalLog refusals;
  private volatile boolean admitsLargeRequests = true;

  /** The room beyond the share that clients have got. A growing index cannot take it back. */
  private final AtomicLong borrowedBytes = new AtomicLong();

  ClientMemory(MemoryBudget memory) {
    this.memory = memory;
    this.refusals = new RefusalLog(memory, "connections, open calls and watchers");
  }

  /** Returns false, and reserves nothing, if the bytes do not fit. */
  public boolean tryReserve(Use use, long bytes) {
    final long own = heldByUse.addAndGet(use.ordinal(), bytes);
    final long neededRoom = memory.heldByClients() + own / 3;
    if (neededRoom <= memory.clientShareBytes() + memory.borrowedByClients()) {
      return true;
    }
    if (neededRoom <= memory.clientBytes()) {
      borrow(neededRoom - memory.clientShareBytes());
      return true;
    }
    heldByUse.addAndGet(use.ordinal(), -bytes);
    refusals.refused(bytesMax(use));
    return false;
  }

  /** Reserves bytes for something that cannot be refused. */
  public void reserve(Use use, long bytes) {
    heldByUse.addAndGet(use.ordinal(), bytes);
  }

  public void release(Use use, long bytes) {
    heldByUse.addAndGet(use.ordinal(), -bytes);
    repay();
  }

  void borrow(long bytes) {
    borrowedBytes.accumulateAndGet(bytes, Math::max);
  }

  /** Gives the index back what the clients no longer need. */
  void repay() {
    if (memory.borrowedByClients() > 0) {
      final long held = memory.heldByClients();
      memory.limitBorrowing(Math.max(0, held + held / 3 - memory.clientShareBytes()));
    }
  }

  void limitBorrowing(long bytesMax) {
    borrowedBytes.accumulateAndGet(bytesMax, Math::min);
  }

  /** Whether a {@link Use#CALL} is open, from its first header until its response is written. */
  public boolean hasCalls() {
    return heldByUse.get(Use.CALL.ordinal()) > 0;
  }

  /** For good: the server is about to stop, and requests that still wait would not be answered. */
  public void refuseLargeRequests() {
    admitsLargeRequests = false;
  }

  public boolean admitsLargeRequests() {
    return admitsLargeRequests;
  }

  public long heldBytes() {
    long bytes = 0;
    for (int use = 0; use < heldByUse.length(); use++) {
      bytes += heldByUse.get(use);
    }
    return bytes;
  }

  /** The most that a use may hold now. */
  public long bytesMax(Use use) {
    final long room =
        Math.max(memory.clientBytes(), memory.clientShareBytes() + memory.borrowedByClients());
    final long others = memory.heldByClients() - heldByUse.get(use.ordinal());
    return Math.max(0, room - others) / 4 * 3;
  }

  /** What the index must leave to clients beyond their share. */
  long borrowedBytes() {
    return borrowedBytes.get();
  }

  /** The message for a client. Our client recognizes the part before the second colon. */
  public String refusal(Use use) {
    return "etcdserver: too many %s: clients have reached %s"
        .formatted(use.plural, memory.describe(bytesMax(use), "them"));
  }
}
