package io.cornerstone.internal.environment;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Lets the copies of one client request their pages one at a time, in the order in which they ask.
 * Each copy waits for at most one turn, which bounds the queue. Thread-safe.
 */
public final class PageTurns {
  @GuardedBy("this")
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  @GuardedBy("this")
  private boolean isTaken;

  /** Turns that end at once follow each other in a loop, and not by recursion. */
  @GuardedBy("this")
  private boolean isStarting;

  /**
   * Runs a task when all earlier turns have ended.
   *
   * @param turn must not block or throw, and must lead to exactly one call of {@link #end}
   */
  public void take(Runnable turn) {
    synchronized (this) {
      waiting.add(turn);
    }
    startWaiting();
  }

  /** Ends the current turn. The next one may start on the calling thread. */
  public void end() {
    synchronized (this) {
      isTaken = false;
    }
    startWaiting();
  }

  private void startWaiting() {
    synchronized (this) {
      if (isStarting) {
        return;
      }
      isStarting = true;
    }
    for (Runnable turn = next(); turn != null; turn = next()) {
      turn.run();
    }
  }

  private synchronized @Nullable Runnable next() {
    Runnable turn = isTaken ? null : waiting.poll();
    isStarting = turn != null;
    isTaken |= isStarting;
    return turn;
  }
}
