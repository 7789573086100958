package io.cornerstone.internal.environment;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.text.Log;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls to one listener of the user, one at a time and in order, so that it holds up
 * nobody else. What a call throws is logged. When too many calls wait, the oldest are dropped.
 * Thread-safe.
 */
public final class ListenerCalls implements Executor {
  private final Executor callbacks;
  private final int waitingMax;
  private final Log log;
  private final String listener;

  @GuardedBy("this")
  private final Queue<Runnable> waiting = new ArrayDeque<>(2);

  @GuardedBy("this")
  private boolean isRunning;

  /** Since the listener has last caught up. */
  @GuardedBy("this")
  private long dropped;

  /**
   * @param listener names the listener in the log, such as "an observer"
   */
  public ListenerCalls(Executor callbacks, int waitingMax, Log log, String listener) {
    this.callbacks = callbacks;
    this.waitingMax = waitingMax;
    this.log = log;
    this.listener = listener;
  }

  @Override
  public void execute(Runnable call) {
    boolean wasRunning;
    boolean isFirstDrop = false;
    synchronized (this) {
      waiting.add(call);
      if (waiting.size() > waitingMax) {
        waiting.remove();
        isFirstDrop = dropped++ == 0;
      }
      wasRunning = isRunning;
      isRunning = true;
    }
    if (!wasRunning) {
      start();
    }
    if (isFirstDrop) {
      log.warn(
          "{} is {} calls behind, and misses the oldest until it catches up", listener, waitingMax);
    }
  }

  private void start() {
    try {
      callbacks.execute(this::run);
    } catch (OutOfMemoryError e) {
      synchronized (this) {
        isRunning = false; // The next call tries again.
      }
      throw e;
    }
  }

  private void run() {
    for (Runnable call = next(); call != null; call = next()) {
      runLogged(log, listener, call);
    }
  }

  private synchronized @Nullable Runnable next() {
    if (waiting.isEmpty()) {
      isRunning = false;
      dropped = 0;
    }
    return waiting.poll();
  }

  /** Calls a listener on this thread, and logs whatever it throws. */
  public static void runLogged(Log log, String listener, Runnable call) {
    try {
      call.run();
    } catch (Throwable e) {
      try {
        log.error("{} threw an exception; it still gets later calls", listener, e);
      } catch (Throwable again) {
        // The heap is full, or the exception cannot be printed. The later calls matter more.
      }
    }
  }
}
