package io.cornerstone.internal.environment;

import java.util.concurrent.locks.ReentrantLock;

/**
 * A lock for short sections that never block, if both the application's threads and ours take it.
 *
 * <p>A monitor or an ordinary lock wakes only its first waiter. If that is a virtual thread without
 * a carrier, all threads behind it wait too, although the lock is free. Leases would then expire
 * while the application keeps its carriers busy. Here, a waiter yields and tries again.
 */
public final class QueuelessLock extends ReentrantLock {
  private static final long serialVersionUID = 1;

  @Override
  public void lock() {
    while (!tryLock()) {
      Thread.yield();
    }
  }
}
