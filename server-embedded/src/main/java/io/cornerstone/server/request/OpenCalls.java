package io.cornerstone.server.request;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.refusal.RefusedException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads and other calls whose callers wait for an answer. Limits their number, and refuses all open
 * ones when the member stops. Any thread.
 */
public final class OpenCalls {
  public static final int COUNT_MAX = 100_000;

  private final AtomicLong last = new AtomicLong();
  private final AtomicInteger count = new AtomicInteger();
  private final ConcurrentMap<Long, CompletableFuture<?>> open = new ConcurrentHashMap<>();
  private volatile boolean isClosed;

  /** The result of a call that waits for the applied index. */
  private static final class Read<T> extends CompletableFuture<T> {}

  /** Opens a call. It has already failed if there are too many, or if the member has stopped. */
  public <T> CompletableFuture<T> begin() {
    return begin(new CompletableFuture<>());
  }

  /** Like {@link #begin()}, for a linearizable read. See {@link #refuseReads}. */
  public <T> CompletableFuture<T> beginRead() {
    return begin(new Read<>());
  }

  private <T> CompletableFuture<T> begin(CompletableFuture<T> call) {
    final boolean tooMany = count.incrementAndGet() > COUNT_MAX;
    register(call, 1);
    if (tooMany) {
      refuse(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
    }
    return call;
  }

  /**
   * Opens a step of a call that this or another member has already accepted. Steps do not count
   * towards the limit; otherwise calls at the limit could never complete.
   */
  public <T> CompletableFuture<T> beginStep() {
    final CompletableFuture<T> step = new CompletableFuture<>();
    register(step, 0);
    return step;
  }

  /** Like {@link #beginStep}, for a linearizable read. See {@link #refuseReads}. */
  public <T> CompletableFuture<T> beginReadStep() {
    final CompletableFuture<T> step = new Read<>();
    register(step, 0);
    return step;
  }

  /**
   * Opens a call that the current thread completes at once. It has already failed if the member has
   * stopped.
   */
  public <T> CompletableFuture<T> beginImmediate() {
    return isClosed
        ? CompletableFuture.failedFuture(new RefusedException(EtcdError.STOPPED))
        : new CompletableFuture<>();
  }

  /**
   * @param counted what the caller has added to {@link #count}
   */
  private void register(CompletableFuture<?> step, int counted) {
    final long number = last.incrementAndGet();
    open.put(number, step);
    step.whenComplete((value, failure) -> {
      open.remove(number);
      count.addAndGet(-counted);
    });
    if (isClosed) {
      refuse(step, EtcdError.STOPPED);
    }
  }

  public int count() {
    return count.get();
  }

  /** Refuses the open linearizable reads, also those that wait in the queue of a hung thread. */
  public void refuseReads(EtcdError error) {
    for (CompletableFuture<?> call : new TreeMap<>(open).values()) {
      if (call instanceof Read) {
        refuse(call, error);
      }
    }
  }

  /** Refuses all open calls and all later ones. */
  public void close() {
    isClosed = true;
    final NavigableMap<Long, CompletableFuture<?>> inOrder = new TreeMap<>(open);
    for (Map.Entry<Long, CompletableFuture<?>> call : inOrder.entrySet()) {
      refuse(call.getValue(), EtcdError.STOPPED);
    }
  }

  private static void refuse(CompletableFuture<?> call, EtcdError error) {
    call.completeExceptionally(new RefusedException(error));
  }
}
