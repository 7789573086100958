package io.cornerstone.recipes.queue;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.Failures;
import io.cornerstone.recipes.internal.KeyParts;
import io.cornerstone.recipes.internal.OldestItem;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a queue for the observers of its client. It runs from a use of the queue until the queue
 * is closed or collected, or no observer is left. The queue objects of a client that have the same
 * name share one measurement, and a client measures a bounded number of names.
 */
final class DepthSampler {
  private static final Logger LOG = LoggerFactory.getLogger(DepthSampler.class);
  private static final Duration PERIOD = Duration.ofSeconds(10);
  private static final int NAMES_MAX = 100;

  /** The objects behind each name that is measured. Keeps none alive, and guards itself. */
  private static final Map<Client, Map<String, Map<WorkQueue<?>, AtomicBoolean>>> MEASURED =
      new WeakHashMap<>();

  private final Layout layout;
  private final String name;
  private final AtomicBoolean isMeasured = new AtomicBoolean(); // Written under the lock.

  DepthSampler(Layout layout) {
    this.layout = layout;
    this.name = layout.subject().name();
  }

  void used(WorkQueue<?> queue) {
    if (!isMeasured.get() && queue.client().recipeObserver().isPresent() && joinsAsFirst(queue)) {
      measure(queue.client());
    }
  }

  private boolean joinsAsFirst(WorkQueue<?> queue) {
    synchronized (MEASURED) {
      var names = MEASURED.computeIfAbsent(queue.client(), unused -> new HashMap<>());
      boolean isFirst = !names.containsKey(name);
      if (isFirst && names.size() >= NAMES_MAX) {
        return false;
      }
      names.computeIfAbsent(name, unused -> new WeakHashMap<>()).put(queue, isMeasured);
      isMeasured.set(true);
      return isFirst;
    }
  }

  /** An open object with this name. Without one, or without an observer, the name is given up. */
  private Optional<WorkQueue<?>> openQueue(Client client) {
    boolean isObserved = client.recipeObserver().isPresent();
    synchronized (MEASURED) {
      var names = requireNonNull(MEASURED.get(client));
      var queues = requireNonNull(names.get(name));
      queues.keySet().removeIf(WorkQueue::isClosed);
      Optional<WorkQueue<?>> open = queues.keySet().stream().filter(any -> isObserved).findAny();
      if (open.isEmpty()) {
        queues.values().forEach(flag -> flag.set(false));
        names.remove(name);
      }
      return open;
    }
  }

  private void measure(Client client) {
    WorkQueue<?> queue = openQueue(client).orElse(null);
    if (queue == null) {
      return;
    }
    CompletableFuture<Optional<KeyValue>> oldest =
        OldestItem.in(client, Layout.itemsOf(layout.allReady()), 0);
    var unused =
        queue
            .counts()
            .thenAcceptBoth(oldest, (counts, item) -> report(client, counts, item))
            .whenComplete((done, failure) -> measureLater(client, failure));
  }

  private void measureLater(Client client, @Nullable Throwable failure) {
    if (failure != null) {
      if (Failures.isClientClosed(failure)) {
        return;
      }
      LOG.debug("a queue was not measured", failure);
    }
    Environment.of(client).after(PERIOD, () -> measure(client));
  }

  private void report(Client client, QueueCounts counts, Optional<KeyValue> oldest) {
    Instant now = Environment.of(client).clock().instant();
    Optional<Duration> age =
        oldest.isEmpty() ? Optional.of(Duration.ZERO) : age(Layout.idOf(oldest.get().key()), now);
    QueueDepth depth =
        new QueueDepth(counts.waiting(), counts.taken(), counts.delayed(), counts.dead(), age);
    client.recipeObserver().ifPresent(all -> all.queueMeasured(name, depth));
  }

  /** Not negative, although the clock of the producer can be ahead. */
  private static Optional<Duration> age(String id, Instant now) {
    return KeyParts.putTime(id)
        .map(put -> Math.max(put.toEpochMilli(), Layout.firstDueMillis(id)))
        .map(since -> Duration.ofMillis(Math.max(0, now.toEpochMilli() - since)));
  }
}
