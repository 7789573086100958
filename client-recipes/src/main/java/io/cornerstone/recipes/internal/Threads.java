package io.cornerstone.recipes.internal;

import java.util.Arrays;

/** Facts about other threads. */
public final class Threads {
  private Threads() {}

  /**
   * Whether a thread will never run code of the user again: it has died, or it is inside {@code
   * System.exit}. There it waits for the shutdown hooks, which therefore must not wait for it.
   */
  public static boolean isGone(Thread thread) {
    return !thread.isAlive()
        || (thread.getState() != Thread.State.RUNNABLE
            && Arrays.stream(thread.getStackTrace())
                .anyMatch(
                    frame ->
                        frame.getClassName().equals("java.lang.Shutdown")
                            && frame.getMethodName().equals("exit")));
  }
}
