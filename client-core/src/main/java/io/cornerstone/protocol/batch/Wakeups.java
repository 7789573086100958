package io.cornerstone.protocol.batch;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Defers the wake-ups of other threads until the current thread has finished a batch of work.
 *
 * <p>One read from a socket may contain hundreds of messages. A thread that is woken for the first
 * one handles it and sleeps again before the second is decoded, and these context switches cost
 * more than the work. A single wake-up after the read lets the thread handle all messages together.
 */
public final class Wakeups {
  /** Null outside a batch. */
  private static final ThreadLocal<@Nullable List<Runnable>> DEFERRED = new ThreadLocal<>();

  private Wakeups() {}

  /** Runs {@code work}, which must not block, and then the wake-ups that it has deferred. */
  public static void batch(Runnable work) {
    if (DEFERRED.get() == null) {
      DEFERRED.set(new ArrayList<>());
    }
    try {
      work.run();
    } finally {
      endBatch();
    }
  }

  /** Whether the current thread is in a batch. */
  public static boolean isInBatch() {
    return DEFERRED.get() != null;
  }

  /** Runs a wake-up at the end of the current batch, or at once outside a batch. */
  public static void defer(Runnable wakeup) {
    List<Runnable> deferred = DEFERRED.get();
    if (deferred == null) {
      wakeup.run();
    } else {
      deferred.add(wakeup);
    }
  }

  /**
   * Ends the current batch early. Must be called before running user code, which may wait for a
   * thread whose wake-up is deferred.
   */
  public static void endBatch() {
    List<Runnable> deferred = DEFERRED.get();
    if (deferred != null) {
      DEFERRED.set(null);
      deferred.forEach(Runnable::run);
    }
  }
}
