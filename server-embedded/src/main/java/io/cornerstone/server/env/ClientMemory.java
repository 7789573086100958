package io.cornerstone.server.env;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The part of a {@link MemoryBudget} that the connections, open calls and watchers of clients hold.
 * They share one counter, but each use stops at its own level. So a flood of watchers leaves room
 * for a stream that renews leases, and no flood of either stops single requests. Thread-safe.
 */
public final class ClientMemory {
  private static final int SIXTEENTHS = 16;

  /** What the memory is for, in the order in which the uses are refused. */
  public enum Use {
    WATCHER("watchers", 12),
    /** A call that lasts: a stream, or a wait for a lock or an election. */
    STREAM("streams", 13),
    CONNECTION("connections", 14),
    /** A connection that only gets refusals, or one to a URL for metrics and health. */
    SPARE_CONNECTION("connections", 15),
    CALL("requests", 16);

    private final String plural;
    private final int level;

    Use(String plural, int level) {
      this.plural = plural;
      this.level = level;
    }
  }

  private final MemoryBudget memory;
  private final AtomicLong heldBytes = new AtomicLong();
  private final RefusalLog refusals;

  /**
   * How far a use was admitted beyond its level of the share, while clients still hold that. A
   * growing index cannot take it back, so the levels above the watchers rise by as much.
   */
  private final AtomicLong borrowedBytes = new AtomicLong();

  ClientMemory(MemoryBudget memory) {
    this.memory = memory;
    this.refusals = new RefusalLog(memory, "connections, open calls and watchers");
  }

  /** Returns false, and reserves nothing, if the bytes do not fit. */
  public boolean tryReserve(Use use, long bytes) {
    final long held = heldBytes.addAndGet(bytes);
    if (held <= level(use)) {
      return true;
    }
    if (held <= bytesMax(use)) {
      borrowedBytes.accumulateAndGet(held - level(use), Math::max);
      return true;
    }
    heldBytes.addAndGet(-bytes);
    refusals.refused(bytesMax(use));
    return false;
  }

  /** Reserves bytes for something that cannot be refused. */
  public void reserve(long bytes) {
    heldBytes.addAndGet(bytes);
  }

  public void release(long bytes) {
    final long held = heldBytes.addAndGet(-bytes);
    if (borrowedBytes.get() > 0) {
      borrowedBytes.accumulateAndGet(Math.max(0, held - level(Use.WATCHER)), Math::min);
    }
  }

  public long heldBytes() {
    return heldBytes.get();
  }

  /** The total of all uses up to which this one is admitted. */
  public long bytesMax(Use use) {
    final long borrowed = use == Use.WATCHER ? 0 : borrowedBytes.get();
    return Math.max(memory.clientBytes() / SIXTEENTHS * use.level, level(use) + borrowed);
  }

  /** What the index must leave to clients beyond their share. */
  long borrowedBytes() {
    return Math.max(borrowedBytes.get(), heldBytes.get() - memory.clientShareBytes());
  }

  private long level(Use use) {
    return memory.clientShareBytes() / SIXTEENTHS * use.level;
  }

  /** The message for a client. Our client recognizes the part before the second colon. */
  public String refusal(Use use) {
    return "etcdserver: too many %s: clients have reached %s"
        .formatted(use.plural, memory.describe(bytesMax(use), "them"));
  }
}
