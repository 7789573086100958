package io.cornerstone.it.process;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition, with a deadline. */
final class Until {
  private static final long POLL_MILLIS = 20;

  private Until() {}

  /** Waits until {@code condition} holds; on a timeout, the error contains {@code state}. */
  static void holds(String what, Duration timeout, BooleanSupplier condition, Supplier<?> state) {
    final long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError(what + ": not after " + timeout + "; " + state.get());
      }
      pause();
    }
  }

  /** Waits between two attempts. */
  static void pause() {
    try {
      // The latch is never released; waiting for it is the pause.
      if (new CountDownLatch(1).await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        throw new AssertionError("the latch was released");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
