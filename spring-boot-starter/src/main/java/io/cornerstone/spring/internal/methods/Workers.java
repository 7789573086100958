package io.cornerstone.spring.internal.methods;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.spring.QueueListeners;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The workers of the background methods. One runs while the work has begun and is not paused. */
final class Workers implements QueueListeners {
  private final Predicate<String> isKnown;

  @GuardedBy("this")
  private final Set<String> paused = new HashSet<>();

  /** Empty before the work has begun, and after a stop. */
  @GuardedBy("this")
  private List<Bound> methods = List.of();

  @GuardedBy("this")
  private final Map<Bound, Registration> running = new HashMap<>();

  /**
   * @param worker starts the calls of the method, and does not block
   */
  record Bound(BackgroundMethod method, Supplier<Registration> worker) {
    boolean listensTo(String queue) {
      return method instanceof ListenerMethod && method.name().equals(queue);
    }

    /**
     * Returns what ends the calls of the method, and waits for them.
     *
     * @param running is null during a pause
     */
    Registration ending(@Nullable Registration running) {
      Registration current = running == null ? () -> {} : running;
      return worker instanceof ListenerWorkers listener
          ? listener.withEarlierWorkers(current)
          : current;
    }
  }

  /**
   * @param isKnown whether a queue has a listener method
   */
  Workers(Predicate<String> isKnown) {
    this.isKnown = isKnown;
  }

  synchronized void begin(List<Bound> all) {
    methods = all;
    startUnpaused();
  }

  /** Starts no more workers, and returns what the caller must close to end their calls. */
  synchronized List<Registration> stop() {
    List<Registration> ending = remove(each -> true);
    methods = List.of();
    return ending;
  }

  @Override
  public void pause(String queue) {
    requireKnown(queue);
    List<Registration> ending;
    synchronized (this) {
      paused.add(queue);
      ending = remove(each -> each.listensTo(queue));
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
      throw new IllegalArgumentException(
          "no method has @QueueListener(\"" + Printable.of(queue) + "\")");
    }
  }

  private synchronized void startUnpaused() {
    for (Bound each : methods) {
      if (paused.stream().noneMatch(each::listensTo) && !running.containsKey(each)) {
        running.put(each, each.worker().get());
      }
    }
  }

  private synchronized List<Registration> remove(Predicate<Bound> isEnding) {
    List<Registration> removed = new ArrayList<>();
    for (Bound each : methods) {
      if (isEnding.test(each)) {
        removed.add(each.ending(running.remove(each)));
      }
    }
    return removed;
  }
}
