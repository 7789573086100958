package io.cornerstone.recipes.internal.plumbing;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ListenerCalls;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Listeners for the successive values of a state. Each gets the values in order, on the callback
 * executor, so that a listener that blocks holds up neither the state nor the other listeners. For
 * a single event, see {@link Listeners}. Thread-safe.
 *
 * @param <T> the type of the values
 */
public final class ChangeListeners<T> implements Registration {
  /** A listener that is further behind misses the oldest values, which later ones have replaced. */
  private static final int WAITING_MAX = 1_000;

  private final Executor callbacks;
  private final Logger log;
  private final String name;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();

  /** A listener of a recipe. It never blocks, so it is called on the reporting thread. */
  public interface Immediate<T> extends Consumer<T> {}

  /**
   * @param subject names the values in the log
   */
  public ChangeListeners(Executor callbacks, Logger log, String subject) {
    this.callbacks = callbacks;
    this.log = log;
    this.name = "a listener for " + subject;
  }

  /** Adds a listener. Closing the result also drops the values that wait for it. */
  public Registration add(Consumer<? super T> listener) {
    Listener added = new Listener(requireNonNull(listener, "listener"));
    listeners.add(added);
    return added;
  }

  public void report(T value) {
    listeners.forEach(listener -> listener.report(value));
  }

  /** Follows the last value. Each listener gets what waits for it, even if it is removed later. */
  public void finish() {
    listeners.clear();
  }

  /** Removes all listeners. */
  @Override
  public void close() {
    listeners.forEach(Listener::close);
  }

  private final class Listener implements Registration {
    private final Consumer<? super T> consumer;
    private final Executor calls;
    private volatile boolean isClosed;

    Listener(Consumer<? super T> consumer) {
      this.consumer = consumer;
      this.calls =
          consumer instanceof Immediate
              ? call -> ListenerCalls.runLogged(log, name, call)
              : new ListenerCalls(callbacks, WAITING_MAX, log, name);
    }

    void report(T value) {
      calls.execute(
          () -> {
            if (!isClosed) {
              consumer.accept(value);
            }
          });
    }

    @Override
    public void close() {
      if (listeners.remove(this)) {
        isClosed = true;
      }
    }
  }
}
