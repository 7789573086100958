package io.cornerstone.spring.internal.methods;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.spring.QueueListeners;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The workers of the listener methods. One runs while the work has begun and is not paused. */
final class Workers implements QueueListeners {
  private final Predicate<String> isKnown;

  @GuardedBy("this")
  private final Set<String> paused = new HashSet<>();

  /** Empty before the work has begun, and after a stop. */
  @GuardedBy("this")
  private List<Listener> listeners = List.of();

  @GuardedBy("this")
  private final Map<Listener, Registration> running = new HashMap<>();

  /**
   * @param worker starts a worker, and does not block
   */
  record Listener(String queue, Supplier<Registration> worker) {}

  /**
   * @param isKnown whether a queue has a listener method
   */
  Workers(Predicate<String> isKnown) {
    this.isKnown = isKnown;
  }

  synchronized void begin(List<Listener> all) {
    listeners = all;
    startUnpaused();
  }

  /** Starts no more workers, and returns the running ones, which the caller closes. */
  synchronized List<Registration> stop() {
    listeners = List.of();
    return remove(listener -> true);
  }

  @Override
  public void pause(String queue) {
    requireKnown(queue);
    List<Registration> ending;
    synchronized (this) {
      paused.add(queue);
      ending = remove(listener -> listener.queue().equals(queue));
    }
    ending.forEach(Registration::close);
  }

  @Override
  public void resume(String queue) {
    requireKnown(queue);
    synchronized (this) {
      paused.remove(queue);
      startUnpaused();
    }
  }

  @Override
  public boolean isPaused(String queue) {
    requireKnown(queue);
    synchronized (this) {
      return paused.contains(queue);
    }
  }

  private void requireKnown(String queue) {
    if (!isKnown.test(queue)) {
      throw new IllegalArgumentException("no method has @QueueListener(\"" + queue + "\")");
    }
  }

  private synchronized void startUnpaused() {
    for (Listener listener : listeners) {
      if (!paused.contains(listener.queue()) && !running.containsKey(listener)) {
        running.put(listener, listener.worker().get());
      }
    }
  }

  private synchronized List<Registration> remove(Predicate<Listener> isEnding) {
    List<Registration> removed = new ArrayList<>();
    for (Listener listener : List.copyOf(running.keySet())) {
      if (isEnding.test(listener)) {
        removed.add(running.remove(listener));
      }
    }
    return removed;
  }
}
