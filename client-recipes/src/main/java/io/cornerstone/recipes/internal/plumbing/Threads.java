package io.cornerstone.recipes.internal.plumbing;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;

/** Interrupts, and facts about other threads. */
public final class Threads {
  private Threads() {}

  /** A blocking call that can be repeated after an interrupt. */
  public interface Attempt {
    boolean run() throws InterruptedException;
  }

  /** Repeats a call after each interrupt, and sets the interrupt again at the end. */
  @CanIgnoreReturnValue
  public static boolean uninterruptibly(Attempt attempt) {
    boolean isInterrupted = false;
    try {
      while (true) {
        try {
          return attempt.run();
        } catch (InterruptedException e) {
          isInterrupted = true;
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Whether a thread will never run code of the user again: it has died, or it is inside {@code
   * System.exit}. There it waits for the shutdown hooks, which therefore must not wait for it.
   */
  public static boolean isGone(Thread thread) {
    return !thread.isAlive()
        || (waitsOnMonitor(thread) && waitsIn(thread, "java.lang.Shutdown", "exit"));
  }

  /** Whether a thread waits for its next task, in a pool of the JDK or in Tomcat's copy of one. */
  public static boolean isIdleInPool(Thread thread) {
    if (thread.isInterrupted()) {
      return false; // It is about to wake up, so the next look would contradict this one.
    }
    return waitsIn(thread, ".ThreadPoolExecutor", "getTask")
        || waitsIn(thread, "java.util.concurrent.ForkJoinPool", "awaitWork");
  }

  private static boolean waitsIn(Thread thread, String classNameEnd, String method) {
    return thread.getState() != Thread.State.RUNNABLE
        && Arrays.stream(thread.getStackTrace())
            .anyMatch(frame ->
                frame.getClassName().endsWith(classNameEnd)
                    && frame.getMethodName().equals(method));
  }

  /**
   * As a thread in {@code System.exit} does. A stack trace stops the whole JVM, so ask this first.
   */
  private static boolean waitsOnMonitor(Thread thread) {
    Thread.State state = thread.getState();
    return state == Thread.State.BLOCKED
        || (state == Thread.State.WAITING && LockSupport.getBlocker(thread) == null);
  }
}
