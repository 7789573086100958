package io.cornerstone.client.internal.callback;

import io.cornerstone.client.Registration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Lets the calls that a thread starts complete on another executor than the callback executor.
 *
 * <p>This is a state of the thread, not an argument, because it must pass through the public
 * interfaces of views and of the user's wrappers.
 */
public record Redirect(Executor callbacks, Executor target) {
  private static final ThreadLocal<@Nullable Redirect> CURRENT = new ThreadLocal<>();

  /** Applies to the calling thread until the result is closed. */
  public Registration enter() {
    Redirect before = CURRENT.get();
    CURRENT.set(this);
    return () -> CURRENT.set(before);
  }

  /** Returns the executor that takes the place of this one on the calling thread. */
  static Executor resolve(Executor executor) {
    Redirect current = CURRENT.get();
    return current != null && current.callbacks.equals(executor) ? current.target : executor;
  }
}
