package io.cornerstone.server.member;

import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.mvcc.ReadAllowance;
import io.cornerstone.server.request.PendingRead.Place;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits the memory of reads while they run. One read may use the share of the budget for
 * responses, so large reads take turns. Thread-safe.
 */
final class ReadMemory {
  @SuppressWarnings("StaticAssignmentOfThrowable") // A signal without a stack trace.
  private static final ReadAllowance.ExceededException NEEDS_READER =
      new ReadAllowance.ExceededException("the read is too large for this thread");

  private final MemoryBudget memory;
  private final LongSupplier revision;
  private final long keyValueBytesMax; // A single key never waits.
  private final Semaphore largeTurn = new Semaphore(1, true);

  /**
   * @param revision the current one of the store
   */
  ReadMemory(MemberLimits limits, LongSupplier revision) {
    this.revision = revision;
    this.memory = limits.memory();
    this.keyValueBytesMax = 2L * limits.requestBytesMax();
  }

  /**
   * Starts a read, which waits for its turn once it has become large. It keeps the turn until its
   * caller has taken the result, which gRPC copies out of the heap. Only a reader thread may wait,
   * so a read that outgrows a single key-value on another thread starts again on one.
   *
   * @param place is asked again if the store changes before a short read runs
   * @param dispatcher runs a computation, and returns its result
   */
  <T> CompletableFuture<T> start(
      Supplier<Place> place,
      BiFunction<Place, Supplier<T>, CompletableFuture<T>> dispatcher,
      Function<ReadAllowance, T> read) {
    final long placedAt = revision.getAsLong();
    if (place.get() == Place.READER) {
      final AtomicReference<CompletableFuture<T>> started = new AtomicReference<>();
      final CompletableFuture<T> result = dispatcher.apply(Place.READER, () -> run(read, started));
      started.set(result);
      return result;
    }
    final CompletableFuture<T> first =
        dispatcher.apply(
            Place.ANY,
            () -> {
              // A member that lags may have applied any number of keys while the read waited.
              if (revision.getAsLong() != placedAt && place.get() == Place.READER) {
                throw NEEDS_READER;
              }
              return read.apply(new Allowance(false));
            });
    if (first.isDone() && !first.isCompletedExceptionally()) {
      return first;
    }
    final CompletableFuture<T> result = new CompletableFuture<>();
    follow(
        first,
        result,
        failure -> {
          if (NEEDS_READER.equals(failure)) {
            follow(
                start(() -> Place.READER, dispatcher, read), result, result::completeExceptionally);
          } else {
            result.completeExceptionally(failure);
          }
        });
    return result;
  }

  /** Passes the value of an attempt on to the result, and a cancellation back. */
  private static <T> void follow(
      CompletableFuture<T> attempt, CompletableFuture<T> result, Consumer<Throwable> onFailure) {
    var unused =
        attempt.whenComplete(
            (value, failure) -> {
              if (failure == null) {
                result.complete(value);
              } else {
                onFailure.accept(failure);
              }
            });
    var unusedToo = result.whenComplete((value, failure) -> attempt.cancel(false));
  }

  private <T> T run(
      Function<ReadAllowance, T> read, AtomicReference<CompletableFuture<T>> started) {
    final Allowance allowance = new Allowance(true);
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
    private final long smallBytesMax;
    private final boolean mayWait;
    private long takenBytes;
    private boolean hasTurn;

    Allowance(boolean mayWait) {
      this.mayWait = mayWait;
      this.smallBytesMax = mayWait ? Math.max(bytesMax / 8, keyValueBytesMax) : keyValueBytesMax;
    }

    @Override
    public void take(long bytes) {
      takenBytes += bytes;
      if (takenBytes > bytesMax) {
        throw new ExceededException(exceeded(bytesMax) + "; read fewer keys at a time");
      }
      if (takenBytes > smallBytesMax && !hasTurn) {
        if (!mayWait) {
          throw NEEDS_READER;
        }
        largeTurn.acquireUninterruptibly();
        hasTurn = true;
      }
    }
  }
}
