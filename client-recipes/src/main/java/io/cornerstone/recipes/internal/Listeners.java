package io.cornerstone.recipes.internal;

import io.cornerstone.client.Registration;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listeners for a single event. Each is called once, in a separate task, so that a blocking
 * listener does not delay others. Listeners that are added after the event are called immediately.
 *
 * @param <T> the type of the event
 */
public final class Listeners<T> implements Registration {
  private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

  private final Executor executor;
  private final AtomicLong numbers = new AtomicLong();
  private final ConcurrentNavigableMap<Long, Listener> waiting = new ConcurrentSkipListMap<>();
  private volatile @Nullable T told;
  private volatile boolean isClosed;

  /**
   * @param executor runs the listeners
   */
  public Listeners(Executor executor) {
    this.executor = executor;
  }

  /** Adds a listener. Closing the registration removes it. */
  public Registration add(Consumer<? super T> consumer) {
    Listener added = new Listener(numbers.incrementAndGet(), consumer);
    waiting.put(added.number, added);
    T value = told;
    if (value != null) { // The earlier listeners may have been called already.
      executor.execute(() -> added.tell(value));
    } else if (isClosed) {
      waiting.clear();
    }
    return added;
  }

  /**
   * Calls all listeners, in the order in which they were added. Only the first call has an effect.
   */
  public void tell(T value) {
    told = value;
    waiting.values().forEach(listener -> executor.execute(() -> listener.tell(value)));
  }

  /** How many listeners have not been called. */
  public int size() {
    return waiting.size();
  }

  /** Removes all listeners, because the event will not happen. */
  @Override
  public void close() {
    isClosed = true;
    waiting.clear();
  }

  private final class Listener implements Registration {
    private final long number;
    private final Consumer<? super T> consumer;

    Listener(long number, Consumer<? super T> consumer) {
      this.number = number;
      this.consumer = consumer;
    }

    void tell(T value) {
      if (waiting.remove(number) == null) {
        return;
      }
      try {
        consumer.accept(value);
      } catch (Throwable e) {
        LOG.error("a listener threw; the others are still called", e);
      }
    }

    @Override
    public void close() {
      waiting.remove(number);
    }
  }
}
