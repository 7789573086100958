package io.cornerstone.recipes.internal.coordinator;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/** Work of the user on one thread, which closing waits for and interrupts. */
public final class Activity {
  private final Thread thread = Thread.currentThread();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final ReentrantLock lock = new ReentrantLock(); // No interrupt follows the end.

  Activity() {}

  /** Whether another thread may still be doing this work. */
  boolean runsElsewhere() {
    return !ended.isDone() && thread.isAlive() && !thread.equals(Thread.currentThread());
  }

  CompletableFuture<Void> ended() {
    return ended;
  }

  void interrupt() {
    lock.lock();
    try {
      if (runsElsewhere()) {
        thread.interrupt();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Reports that the work has ended. Idempotent. */
  public void end() {
    lock.lock();
    try {
      ended.complete(null);
    } finally {
      lock.unlock();
    }
  }
}
