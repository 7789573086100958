package io.cornerstone.recipes.internal.plumbing;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.ListenerCalls;
import io.cornerstone.internal.text.Log;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Passes the successive values of a state to one listener, on the callback executor, one call at a
 * time. The values that arrive while a call is running or due are passed together in the next one,
 * so a slow listener does not fall behind. What a call throws is logged. Thread-safe.
 *
 * @param <T> the type of the values
 */
public final class Bursts<T> implements Consumer<T> {
  private final Executor callbacks;
  private final Log log;
  private final String name;
  private final int valuesMax;
  private final Consumer<List<T>> listener;

  @GuardedBy("this")
  private final Queue<T> waiting = new ArrayDeque<>(1);

  /** Whether a call is running or due. */
  @GuardedBy("this")
  private boolean isBusy;

  /** Whether the waiting burst has lost a value. */
  @GuardedBy("this")
  private boolean hasDropped;

  /**
   * @param name names the listener in the log
   * @param valuesMax a call gets only this many of the newest values. If that is more than one, the
   *     loss of older ones is logged
   * @param listener gets at least one value, the oldest first
   */
  public Bursts(
      Executor callbacks, Log log, String name, int valuesMax, Consumer<List<T>> listener) {
    this.callbacks = callbacks;
    this.log = log;
    this.name = name;
    this.valuesMax = valuesMax;
    this.listener = listener;
  }

  @Override
  public void accept(T value) {
    boolean isFirstDrop;
    List<T> first;
    synchronized (this) {
      isFirstDrop = waiting.size() == valuesMax && !hasDropped;
      if (waiting.size() == valuesMax) {
        waiting.remove();
        hasDropped = true;
      }
      waiting.add(value);
      first = isBusy ? List.of() : take();
    }
    if (!first.isEmpty()) {
      start(first);
    } else if (isFirstDrop && valuesMax > 1) {
      log.warn("{} is {} changes behind, and gets the oldest merged", name, valuesMax);
    }
  }

  private void start(List<T> first) {
    try {
      callbacks.execute(() -> run(first));
    } catch (OutOfMemoryError e) {
      synchronized (this) {
        isBusy = false; // No thread could be started. The next value tries again.
      }
      throw e;
    }
  }

  private void run(List<T> first) {
    for (List<T> burst = first; !burst.isEmpty(); burst = take()) {
      List<T> values = burst;
      ListenerCalls.runLogged(log, name, () -> listener.accept(values));
    }
  }

  private synchronized List<T> take() {
    List<T> burst = List.copyOf(waiting);
    waiting.clear();
    hasDropped = false;
    isBusy = !burst.isEmpty();
    return burst;
  }
}
