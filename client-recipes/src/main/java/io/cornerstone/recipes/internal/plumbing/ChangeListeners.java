package io.cornerstone.recipes.internal.plumbing;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Listeners for a series of values, which are called in order on the reporting thread. For a single
 * event, see {@link Listeners}. Thread-safe.
 *
 * @param <T> the type of the values
 */
public final class ChangeListeners<T> {
  private final Logger log;
  private final String failure;
  private final List<Consumer<T>> listeners = new CopyOnWriteArrayList<>();

  /**
   * @param subject names the values in the log, if a listener throws
   */
  public ChangeListeners(Logger log, String subject) {
    this.log = log;
    this.failure = "a listener for " + subject + " threw; the others are still called";
  }

  public Registration add(Consumer<? super T> listener) {
    Consumer<T> added = requireNonNull(listener, "listener")::accept; // To be removed alone.
    listeners.add(added);
    return () -> listeners.remove(added);
  }

  public void report(T value) {
    listeners.forEach(listener -> Listeners.callLogged(log, failure, () -> listener.accept(value)));
  }
}
