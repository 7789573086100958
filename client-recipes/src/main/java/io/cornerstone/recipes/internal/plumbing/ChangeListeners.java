package io.cornerstone.recipes.internal.plumbing;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ListenerCalls;
import io.cornerstone.internal.text.Log;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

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
  private final Log log;
  private final String name;
  private final Backlog backlog;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();

  /** A listener of a recipe. It never blocks, so it is called on the reporting thread. */
  public interface Immediate<T> extends Consumer<T> {}

  /** Which of the values that arrive while a listener is busy it gets afterwards. */
  public enum Backlog {
    EACH,
    NEWEST
  }

  /** Listeners that get each value. */
  public ChangeListeners(Executor callbacks, Log log, String subject) {
    this(callbacks, log, subject, Backlog.EACH);
  }

  /**
   * @param subject names the values in the log
   */
  public ChangeListeners(Executor callbacks, Log log, String subject, Backlog backlog) {
    this.backlog = backlog;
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
    listeners.forEach(listener -> listener.reports.accept(value));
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
    private final Consumer<T> reports;
    private volatile boolean isClosed;

    Listener(Consumer<? super T> consumer) {
      this.consumer = consumer;
      if (consumer instanceof Immediate) {
        this.reports = value -> ListenerCalls.runLogged(log, name, () -> call(value));
      } else if (backlog == Backlog.NEWEST) {
        this.reports = new Bursts<>(callbacks, log, name, this::call);
      } else {
        Executor calls = new ListenerCalls(callbacks, WAITING_MAX, log, name);
        this.reports = value -> calls.execute(() -> call(value));
      }
    }

    private void call(T value) {
      if (!isClosed) {
        consumer.accept(value);
      }
    }

    @Override
    public void close() {
      if (listeners.remove(this)) {
        isClosed = true;
      }
    }
  }
}
