package io.cornerstone.server.member;

import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.mvcc.ReadAllowance;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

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

  /**
   * Starts a read, which waits for its turn once it has become large. It keeps the turn until its
   * caller has taken the result, which gRPC copies out of the heap.
   *
   * @param dispatcher runs a computation, and returns its result
   */
  <T> CompletableFuture<T> start(
      Function<Supplier<T>, CompletableFuture<T>> dispatcher, Function<ReadAllowance, T> read) {
    final AtomicReference<CompletableFuture<T>> started = new AtomicReference<>();
    final CompletableFuture<T> result = dispatcher.apply(() -> run(read, started));
    started.set(result);
    return result;
  }

  private <T> T run(
      Function<ReadAllowance, T> read, AtomicReference<CompletableFuture<T>> started) {
    final Allowance allowance = new Allowance();
    try {
      final T value = read.apply(allowance);
      final CompletableFuture<T> result = allowance.hasTurn ? started.get() : null;
      if (result != null) {
        result.complete(value);
      }
      return value;
    } finally {
      if (allowance.hasTurn) {
        largeTurn.release();
      }
    }
  }

  /** Checks the whole size of a read that must not wait. */
  void check(long bytes) {
    final long bytesMax = bytesMax();
    if (bytes > bytesMax) {
      throw new ReadAllowance.ExceededException(exceeded(bytesMax));
    }
  }

  private long bytesMax() {
    return Math.max(memory.responseBytes(), keyValueBytesMax);
  }

  private String exceeded(long bytesMax) {
    return "etcdserver: the read exceeds " + memory.describe(bytesMax, "responses");
  }

  private final class Allowance implements ReadAllowance {
    private final long bytesMax = bytesMax();
    private final long smallBytesMax = Math.max(bytesMax / 8, keyValueBytesMax);
    private long takenBytes;
    private boolean hasTurn;

    @Override
    public void take(long bytes) {
      takenBytes += bytes;
      if (takenBytes > bytesMax) {
        throw new ExceededException(exceeded(bytesMax) + "; read fewer keys at a time");
      }
      if (takenBytes > smallBytesMax && !hasTurn) {
        largeTurn.acquireUninterruptibly();
        hasTurn = true;
      }
    }
  }
}
