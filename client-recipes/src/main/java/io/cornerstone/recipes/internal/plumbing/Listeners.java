package io.cornerstone.recipes.internal.plumbing;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.QueuelessLock;
import io.cornerstone.internal.text.Log;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Listeners for a single event. Each is called once, in a separate task, so that a blocking
 * listener does not delay others. Listeners that are added after the event are called immediately.
 *
 * @param <T> the type of the event
 */
public final class Listeners<T> implements Registration {
  private static final Log LOG = Log.of(Listeners.class);

  private final Executor executor;

  /** The notice of a loss must not wait behind a virtual thread that adds its listener. */
  private final Lock lock = new QueuelessLock();

  @GuardedBy("lock")
  private final Set<Listener> waiting = new LinkedHashSet<>();

  @GuardedBy("lock")
  private @Nullable T outcome;

  @GuardedBy("lock")
  private boolean isClosed;

  /**
   * @param executor runs the listeners
   */
  public Listeners(Executor executor) {
    this.executor = executor;
  }

  /** Calls code of the user, and logs whatever it throws. */
  public static void callLogged(Log log, String message, Runnable listener) {
    try {
      listener.run();
    } catch (Throwable e) {
      log.error(message, e);
    }
  }

  /** Adds a listener. Closing the registration removes it. */
  public Registration add(Consumer<? super T> consumer) {
    Listener added = new Listener(consumer);
    T value;
    lock.lock();
    try {
      value = outcome;
      if (value != null || !isClosed) {
        waiting.add(added);
      }
    } finally {
      lock.unlock();
    }
    if (value != null) { // The earlier listeners may have been called already.
      executor.execute(() -> added.notifyListener(value));
    }
    return added;
  }

  /**
   * Calls all listeners, in the order in which they were added. Only the first call has an effect.
   */
  public void notifyListeners(T value) {
    List<Listener> due;
    lock.lock();
    try {
      if (outcome != null) {
        return;
      }
      outcome = value;
      due = List.copyOf(waiting);
    } finally {
      lock.unlock();
    }
    due.forEach(listener -> executor.execute(() -> listener.notifyListener(value)));
  }

  /** How many listeners have not been called. */
  public int size() {
    lock.lock();
    try {
      return waiting.size();
    } finally {
      lock.unlock();
    }
  }

  /** Removes all listeners, because the event will not happen. */
  @Override
  public void close() {
    lock.lock();
    try {
      isClosed = true;
      waiting.clear();
    } finally {
      lock.unlock();
    }
  }

  @CanIgnoreReturnValue
  private boolean remove(Listener listener) {
    lock.lock();
    try {
      return waiting.remove(listener);
    } finally {
      lock.unlock();
    }
  }

  private final class Listener implements Registration {
    private final Consumer<? super T> consumer;

    Listener(Consumer<? super T> consumer) {
      this.consumer = consumer;
    }

    void notifyListener(T value) {
      if (!remove(this)) {
        return;
      }
      callLogged(
          LOG, "a listener threw; the others are still called", () -> consumer.accept(value));
    }

    @Override
    public void close() {
      remove(this);
    }
  }
}
