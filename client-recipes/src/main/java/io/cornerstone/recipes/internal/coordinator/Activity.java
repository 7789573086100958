package io.cornerstone.recipes.internal.coordinator;

import io.cornerstone.recipes.internal.contention.HeldWork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/** Work of the user on one thread, which closing waits for and interrupts. */
public final class Activity {
  private final Host host;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean wasInterrupted;

  /** The activities of one thread. An interrupt reaches all of them. */
  static final class Host {
    private final Thread thread = Thread.currentThread();
    private final ReentrantLock lock = new ReentrantLock(); // No interrupt follows the end.

    /** Only the thread itself changes this list, under the lock. */
    private final List<Activity> live = new ArrayList<>();

    Activity begin() {
      Activity activity = new Activity(this);
      lock.lock();
      try {
        live.add(activity);
      } finally {
        lock.unlock();
      }
      return activity;
    }

    boolean isWorking() {
      return !live.isEmpty();
    }
  }

  private Activity(Host host) {
    this.host = host;
  }

  /** Whether another thread may still be doing this work. */
  boolean runsElsewhere() {
    return !ended.isDone() && host.thread.isAlive() && !host.thread.equals(Thread.currentThread());
  }

  CompletableFuture<Void> ended() {
    return ended;
  }

  void interrupt() {
    host.lock.lock();
    try {
      if (runsElsewhere()) {
        host.live.forEach(activity -> activity.wasInterrupted = true);
        host.thread.interrupt();
      }
    } finally {
      host.lock.unlock();
    }
  }

  /** Reports, on its thread, that the work has ended. Idempotent. */
  public void end() {
    host.lock.lock();
    try {
      host.live.remove(this);
      ended.complete(null);
    } finally {
      host.lock.unlock();
    }
  }

  /** Throws if the work was interrupted: it may have returned before it was complete. */
  public void requireUninterrupted() throws InterruptedException {
    if (wasInterrupted) {
      throw new InterruptedException("the coordinator has stopped the work");
    }
  }

  /** Clears the interrupt of this work, unless it was also meant for work that still runs. */
  public void clearInterrupt() {
    if (wasInterrupted) {
      HeldWork.clearInterrupt();
      if (host.live.stream().anyMatch(activity -> activity.wasInterrupted)) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
