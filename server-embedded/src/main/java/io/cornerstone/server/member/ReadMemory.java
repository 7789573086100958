package io.cornerstone.server.member;

import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.mvcc.ReadAllowance;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Limits the memory of reads while they run. One read may use the share of the budget for
 * responses, so large reads take turns. Thread-safe.
 */
final class ReadMemory {
  private final MemoryBudget memory;
  private final long keyValueBytesMax; // A single key never waits.
  private final Semaphore largeTurn = new Semaphore(1, true);

  ReadMemory(MemberLimits limits) {
    this.memory = limits.memory();
    this.keyValueBytesMax = 2L * limits.requestBytesMax();
  }

  /** Runs a read, which waits for its turn once it has become large. */
  <T> T run(Function<ReadAllowance, T> read) {
    final Allowance allowance = new Allowance();
    try {
      return read.apply(allowance);
    } finally {
      if (allowance.hasTurn) {
        largeTurn.release();
      }
    }
  }

  private final class Allowance implements ReadAllowance {
    private final long bytesMax = Math.max(memory.responseBytes(), keyValueBytesMax);
    private final long smallBytesMax = Math.max(bytesMax / 8, keyValueBytesMax);
    private long takenBytes;
    private boolean hasTurn;

    @Override
    public void take(long bytes) {
      takenBytes += bytes;
      if (takenBytes > bytesMax) {
        throw new ExceededException(
            "etcdserver: the read exceeds "
                + memory.describe(bytesMax, "responses")
                + "; read fewer keys at a time");
      }
      if (takenBytes > smallBytesMax && !hasTurn) {
        largeTurn.acquireUninterruptibly();
        hasTurn = true;
      }
    }
  }
}
