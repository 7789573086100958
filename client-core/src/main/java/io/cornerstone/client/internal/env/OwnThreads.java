package io.cornerstone.client.internal.env;

import io.cornerstone.internal.environment.CleanThreads;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Creates threads and waits for their end. A terminated executor is not enough for that: its
 * threads still run for a moment, and containers report them as leaked. Thread-safe.
 */
public final class OwnThreads {
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

  /** Otherwise a thread would inherit the loader of whichever thread happens to start it. */
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Returns a factory of numbered daemon threads. */
  public ThreadFactory daemons(String name) {
    AtomicInteger count = new AtomicInteger();
    return tracking(task -> {
      Thread thread = CleanThreads.create(name + "-" + count.incrementAndGet(), true, task);
      thread.setContextClassLoader(loader);
      return thread;
    });
  }

  /** Returns a factory that adds the threads of another one. */
  public ThreadFactory tracking(ThreadFactory factory) {
    return task -> {
      threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
      Thread thread = factory.newThread(task);
      threads.add(thread);
      return thread;
    };
  }

  /** Whether the caller runs on one of these threads. */
  public boolean isCurrent() {
    return threads.contains(Thread.currentThread());
  }

  /** Waits until all threads but the current one have ended, or the time has passed. */
  public void awaitEnd(long nanosMax) {
    long until = System.nanoTime() + nanosMax;
    try {
      for (Thread thread : threads) {
        if (!thread.equals(Thread.currentThread())) {
          TimeUnit.NANOSECONDS.timedJoin(thread, until - System.nanoTime());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
