package io.cornerstone.recipes.internal.plumbing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.ListenerCalls;
import io.cornerstone.internal.text.Log;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the successive values of a state to one listener, on the callback executor, one call at a
 * time. Of the values that arrive while a call is running or due, it passes only the newest, so a
 * slow listener does not fall behind. What a call throws is logged. Thread-safe.
 *
 * @param <T> the type of the values
 */
final class Bursts<T> implements Consumer<T> {
  private final Executor callbacks;
  private final Log log;
  private final String name;
  private final Consumer<T> listener;

  @GuardedBy("this")
  private @Nullable T waiting;

  /** Whether a call is running or due. */
  @GuardedBy("this")
  private boolean isBusy;

  /**
   * @param name names the listener in the log
   */
  Bursts(Executor callbacks, Log log, String name, Consumer<T> listener) {
    this.callbacks = callbacks;
    this.log = log;
    this.name = name;
    this.listener = listener;
  }

  @Override
  public void accept(T value) {
    synchronized (this) {
      if (isBusy) {
        waiting = value;
        return;
      }
      isBusy = true;
      waiting = null;
    }
    try {
      callbacks.execute(() -> run(value));
    } catch (OutOfMemoryError e) {
      synchronized (this) {
        isBusy = false; // No thread could be started. The next value tries again.
      }
      throw e;
    }
  }

  private void run(T first) {
    for (T next = first; next != null; next = take()) {
      T value = next;
      ListenerCalls.runLogged(log, name, () -> listener.accept(value));
    }
  }

  private synchronized @Nullable T take() {
    T newest = waiting;
    waiting = null;
    isBusy = newest != null;
    return newest;
  }
}
