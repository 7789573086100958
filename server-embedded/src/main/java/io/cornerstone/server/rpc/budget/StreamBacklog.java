package io.cornerstone.server.rpc.budget;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * The small responses of one stream that its client has not accepted. Beyond a few, they need
 * credit from a pool of all streams. A stream that gets none is not ready until it has drained.
 * Thread-safe, without locks.
 *
 * <p>gRPC only tells whether the unsent bytes are below a threshold. So that is set to {@link
 * #DRAINED_BYTES}, and the threshold of the handler applies to the bytes since the last drain.
 */
final class StreamBacklog {
  /** A stream with fewer unsent bytes has drained. */
  static final int DRAINED_BYTES = 512;

  /** This much needs no credit, so single small events reach a client that reads in any case. */
  static final int FREE_BYTES = 2 << 10;

  /** The heap of an unsent message: its buffer, promise and listener. */
  static final int MESSAGE_BYTES = 256;

  private static final int CREDIT_STEP_BYTES = 4 << 10;
  private static final long ENDED = -1;

  private final AtomicLong poolBytes;
  private final ResponseBudget budget;
  private final BooleanSupplier hasDrained;
  private final AtomicLong credit = new AtomicLong();

  // Since the last drain. An event is first offered and then written, so one credit covers both.
  private final AtomicLong offeredCost = new AtomicLong();
  private final AtomicLong writtenCost = new AtomicLong();
  private final AtomicLong writtenBytes = new AtomicLong();
  private volatile boolean lacksCredit;

  private final AtomicBoolean isAwaited = new AtomicBoolean(true);
  private volatile int threshold = LargeResponses.SMALL_BYTES_MAX;

  /**
   * @param poolBytes the credit of all streams, which may reach half of the budget
   */
  StreamBacklog(AtomicLong poolBytes, ResponseBudget budget, BooleanSupplier hasDrained) {
    this.poolBytes = poolBytes;
    this.budget = budget;
    this.hasDrained = hasDrained;
  }

  void setThreshold(int bytes) {
    threshold = bytes;
  }

  /** Counts events that are about to be queued. Returns false if they need other room. */
  boolean offer(long bytes) {
    if (cover(offeredCost.addAndGet(bytes))) {
      return true;
    }
    offeredCost.accumulateAndGet(bytes, (cost, refused) -> Math.max(0, cost - refused));
    return false;
  }

  /** Counts a message. Returns false if it needs other room, as a large one always does. */
  boolean write(int size, int expansion) {
    writtenBytes.addAndGet(size);
    if (size > LargeResponses.SMALL_BYTES_MAX) {
      return false;
    }
    if (cover(writtenCost.addAndGet((long) size * expansion + MESSAGE_BYTES))) {
      return true;
    }
    final boolean isFirst = !lacksCredit;
    lacksCredit = true;
    return isFirst && size <= DRAINED_BYTES; // The handler could not know, and stops now.
  }

  private boolean cover(long cost) {
    for (long own = credit.get(); own != ENDED && cost > FREE_BYTES + own; own = credit.get()) {
      final long more = Math.max(cost - FREE_BYTES - own, CREDIT_STEP_BYTES);
      final boolean fits = poolBytes.addAndGet(more) <= budget.bytesMax() / 2;
      if (!fits || !credit.compareAndSet(own, own + more)) {
        poolBytes.addAndGet(-more);
      }
      if (!fits) {
        return false;
      }
    }
    return true;
  }

  boolean isReady() {
    final long bytes = writtenBytes.get();
    if ((bytes > 0 && bytes < threshold && !lacksCredit) || hasDrained.getAsBoolean()) {
      return true;
    }
    isAwaited.set(true);
    return hasDrained.getAsBoolean(); // The signal may have come before the flag was set.
  }

  /** Whether the handler needs the signal of a drain: it is the first, or the handler waits. */
  boolean takeAwaited() {
    return isAwaited.getAndSet(false);
  }

  void drained() {
    offeredCost.set(0);
    writtenCost.set(0);
    writtenBytes.set(0);
    lacksCredit = false;
    final long own = credit.get();
    if (own > 0 && credit.compareAndSet(own, 0)) {
      poolBytes.addAndGet(-own);
    }
  }

  void end() {
    lacksCredit = true;
    poolBytes.addAndGet(-Math.max(0, credit.getAndSet(ENDED)));
  }
}
