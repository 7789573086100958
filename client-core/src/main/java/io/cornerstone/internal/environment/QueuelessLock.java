package io.cornerstone.internal.environment;

import java.util.concurrent.locks.ReentrantLock;

/**
 * A lock for short sections that never block, if both the application's threads and ours take it.
 *
 * <p>A monitor or an ordinary lock wakes only its first waiter. If that is a virtual thread without
 * a carrier, all threads behind it wait too, although the lock is free. Leases would then expire
 * while the application keeps its carriers busy. Here, each waiter tries again by itself.
 */
public final class QueuelessLock extends ReentrantLock {
  private static final long serialVersionUID = 1;

  /** Enough for a section whose thread is running. */
  private static final int SPINS_MAX = 100;

  @Override
  public void lock() {
    for (long tries = 1; !tryLock(); tries++) {
      // A virtual thread keeps its carrier, since it may hold another lock or owe a wake-up.
      if (tries < SPINS_MAX || Thread.currentThread().isVirtual()) {
        Thread.onSpinWait();
      } else {
        Thread.yield();
      }
    }
  }
}
