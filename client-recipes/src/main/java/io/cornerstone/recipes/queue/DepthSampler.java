package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.queue.internal.count.ItemCounts;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures the queues of one session keeper for the observers of its client. The objects with one
 * name share a measurement. It runs from a use until they are all closed or idle, or no observer is
 * left. The number of names is bounded. Thread-safe.
 */
final class DepthSampler {
  private static final Log LOG = Log.of(DepthSampler.class);
  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final Duration IDLE = Duration.ofMinutes(10);
  private static final int NAMES_MAX = 100;

  private final Client client;
  private final SharedStates states;

  @GuardedBy("this")
  private final Map<String, Measurement> byName = new HashMap<>();

  /** Guarded by the sampler. */
  private final class Measurement {
    final Set<WorkQueue<?>> queues = new LinkedHashSet<>();
    final Registration sampler = shared(client, states).use().end(); // Keeps it from being idle.
    Deadline idleEnd = Deadline.after(IDLE, client);
  }

  private DepthSampler(Client client, SharedStates states) {
    this.client = client;
    this.states = states;
  }

  static SharedStates.Handle<DepthSampler> shared(Client client, SharedStates states) {
    return states.handle(DepthSampler.class, () -> new DepthSampler(client, states));
  }

  void used(WorkQueue<?> queue) {
    if (joinsAsFirst(queue)) {
      measure(queue.name());
    }
  }

  private synchronized boolean joinsAsFirst(WorkQueue<?> queue) {
    boolean isFirst = !byName.containsKey(queue.name());
    if (isFirst && byName.size() >= NAMES_MAX) {
      return false;
    }
    byName.computeIfAbsent(queue.name(), name -> new Measurement()).queues.add(queue);
    return isFirst;
  }

  /** An object with this name; empty if its measurement ends. Keeps only one idle object. */
  private synchronized Optional<WorkQueue<?>> queueToMeasure(String name) {
    Measurement measurement = requireNonNull(byName.get(name));
    Set<WorkQueue<?>> queues = measurement.queues;
    queues.removeIf(WorkQueue::isClosed);
    Optional<WorkQueue<?>> first = queues.stream().findFirst();
    queues.removeIf(queue -> !queue.isInUse());
    if (queues.isEmpty()) {
      first.ifPresent(queues::add);
    } else {
      measurement.idleEnd = Deadline.after(IDLE, client);
    }
    if (first.isEmpty()
        || measurement.idleEnd.leftNanos() == 0
        || states.hasEnded()
        || client.recipeObserver().isEmpty()) {
      byName.remove(name);
      measurement.sampler.close();
      return Optional.empty();
    }
    return first;
  }

  private void measure(String name) {
    WorkQueue<?> queue = queueToMeasure(name).orElse(null);
    if (queue == null) {
      return;
    }
    var _ =
        queue
            .measure()
            .thenAccept(found -> report(name, found))
            .whenComplete((done, failure) -> measureLater(name, failure));
  }

  private void measureLater(String name, @Nullable Throwable failure) {
    if (failure != null) {
      if (Failures.isClientClosed(failure)) {
        return;
      }
      LOG.debug("a queue was not measured", failure);
    }
    Environment.of(client).after(PERIOD, () -> measure(name));
  }

  private void report(String name, ItemCounts.Measured found) {
    client
        .recipeObserver()
        .ifPresent(all -> {
          all.queueMeasured(name, found.depth());
          all.backlogMeasured(name, found.longestWait());
        });
  }
}
