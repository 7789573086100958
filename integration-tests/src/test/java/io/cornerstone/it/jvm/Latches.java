package io.cornerstone.it.jvm;

import java.util.concurrent.CountDownLatch;

final class Latches {
  private Latches() {}

  /** Blocks without telling a pool, which therefore starts no spare thread. */
  static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
