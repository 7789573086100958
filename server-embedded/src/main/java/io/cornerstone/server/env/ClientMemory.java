package io.cornerstone.server.env;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The part of a {@link MemoryBudget} that the connections, open calls and watchers of clients hold.
 * Thread-safe.
 *
 * <p><b>The rule.</b> Each {@link Use} may take three quarters of the room that the other uses
 * leave. So a flood of one use, such as watchers, leaves room for the rest, such as a stream that
 * renews leases. Suppose that the room is 100 MB, and the other uses hold 20 MB. Watchers can then
 * take 60 MB, and 20 MB stay free. A larger fraction would admit more of one use, and leave less
 * for the others.
 *
 * <p><b>The room.</b> Clients always have their {@linkplain MemoryBudget#clientShareBytes share} of
 * the budget. Beyond it, they <i>borrow</i> memory that the key index does not need yet, up to
 * {@link MemoryBudget#clientBytes}. The limit of the index is lower by the loan until the clients
 * release memory. If the watchers of the example grow to 90 MB, they need a room of 20 + 90 + 30 =
 * 140 MB. With a share of 100 MB, the loan is 40 MB.
 *
 * <p>Several members of one JVM can share a budget. The other uses then include all clients of the
 * other members.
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

  /**
   * The loan, which is the room that clients have beyond their share. A growing index cannot take
   * it back.
   */
  private final AtomicLong borrowedBytes = new AtomicLong();

  ClientMemory(MemoryBudget memory) {
    this.memory = memory;
    this.refusals = new RefusalLog(memory, "connections, open calls and watchers");
  }

  /** Reserves bytes for a use. Returns false, and reserves nothing, if they do not fit. */
  public boolean tryReserve(Use use, long bytes) {
    // The bytes are added before the check, so that concurrent callers count each other's bytes.
    final long own = heldByUse.addAndGet(use.ordinal(), bytes);
    // A use may take three quarters of what the others leave. So for every three bytes that it
    // holds, one byte must stay free.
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

  /** Raises the loan to this total, unless it is higher already. */
  void borrow(long bytes) {
    borrowedBytes.accumulateAndGet(bytes, Math::max);
  }

  /** Lowers the loan to what the clients still need, so that the index can use the rest. */
  void repay() {
    if (memory.borrowedByClients() > 0) {
      final long held = memory.heldByClients();
      // No use holds more than all uses together, so this room satisfies the rule for each of them.
      memory.limitBorrowing(Math.max(0, held + held / 3 - memory.clientShareBytes()));
    }
  }

  /** Lowers the loan to this total, unless it is lower already. */
  void limitBorrowing(long bytesMax) {
    borrowedBytes.accumulateAndGet(bytesMax, Math::min);
  }

  /** Whether a {@link Use#CALL} is open, from its first header until its response is written. */
  public boolean hasCalls() {
    return heldByUse.get(Use.CALL.ordinal()) > 0;
  }

  /**
   * Refuses large requests from now on. The server is about to stop, and would not answer those
   * that still wait.
   */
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

  /** Returns the most that a use may hold now, which is three quarters of what the others leave. */
  public long bytesMax(Use use) {
    final long room =
        Math.max(memory.clientBytes(), memory.clientShareBytes() + memory.borrowedByClients());
    final long others = memory.heldByClients() - heldByUse.get(use.ordinal());
    return Math.max(0, room - others) / 4 * 3;
  }

  /** Returns the loan, which the index must leave to the clients. */
  long borrowedBytes() {
    return borrowedBytes.get();
  }

  /** Returns the message for a client. Our client recognizes the part before the second colon. */
  public String refusal(Use use) {
    return "etcdserver: too many %s: clients have reached %s"
        .formatted(use.plural, memory.describe(bytesMax(use), "them"));
  }
}
