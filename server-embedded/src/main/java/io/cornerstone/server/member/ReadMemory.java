package io.cornerstone.server.member;

import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.request.PendingRead.Place;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Limits the memory of reads while they run. One read may use the share of the budget for
 * responses, so large reads take turns. Thread-safe.
 */
final class ReadMemory {
  /** Runs a computation on the member's data, and returns its result. */
  interface Dispatcher {
    <T> CompletableFuture<T> read(boolean linearizable, Place place, Supplier<T> computation);
  }

  private final MemoryBudget memory;
  private final Dispatcher dispatcher;
  private final long keyValueBytesMax; // A single key never waits.
  private final Semaphore largeTurn = new Semaphore(1, true);

  ReadMemory(MemberLimits limits, Dispatcher dispatcher) {
    this.dispatcher = dispatcher;
    this.memory = limits.memory();
    this.keyValueBytesMax = 2L * limits.requestBytesMax();
  }

  /** Tries a {@link ShortRead}, and starts again on a reader thread if that is not enough. */
  <T> CompletableFuture<T> start(boolean linearizable, Function<ReadAllowance, T> read) {
    final CompletableFuture<T> result = new CompletableFuture<>();
    follow(
        dispatcher.read(linearizable, Place.ANY, () -> ShortRead.attempt(read)),
        result,
        value -> value.ifPresentOrElse(result::complete, () -> startOnReader(read, result)));
    return result;
  }

  /** The first attempt has waited for the read index, and the state has only become newer. */
  private <T> void startOnReader(Function<ReadAllowance, T> read, CompletableFuture<T> result) {
    follow(dispatcher.read(false, Place.READER, () -> run(read, result)), result, value -> {});
  }

  /** Passes the failure of an attempt on to the result, and a cancellation back. */
  private static <T> void follow(
      CompletableFuture<T> attempt, CompletableFuture<?> result, Consumer<T> onValue) {
    var _ =
        attempt.whenComplete((value, failure) -> {
          if (failure == null) {
            onValue.accept(value);
          } else {
            result.completeExceptionally(failure);
          }
        });
    if (!attempt.isDone()) {
      var _ = result.handle((value, failure) -> failure != null && attempt.cancel(false));
    }
  }

  /**
   * A read waits for its turn once it has become large. It keeps the turn until its caller has
   * taken the result, which gRPC copies out of the heap.
   */
  private <T> T run(Function<ReadAllowance, T> read, CompletableFuture<T> result) {
    final Allowance allowance = new Allowance();
    try {
      final T value = read.apply(allowance);
      result.complete(value);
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
