package io.cornerstone.recipes.queue;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.internal.Delays;
import io.cornerstone.recipes.internal.KeyParts;
import io.cornerstone.recipes.internal.OldestItem;
import io.cornerstone.recipes.internal.Retry;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a queue for the observers of its client. It runs from a use of the queue until the queue
 * is closed or collected, or no observer is left.
 */
final class DepthSampler {
  private static final Logger LOG = LoggerFactory.getLogger(DepthSampler.class);
  private static final Duration PERIOD = Duration.ofSeconds(10);

  private final Layout layout;
  private final AtomicBoolean isRunning = new AtomicBoolean();

  DepthSampler(Layout layout) {
    this.layout = layout;
  }

  void used(WorkQueue<?> queue) {
    if (!isRunning.get()
        && queue.client().recipeObserver().isPresent()
        && isRunning.compareAndSet(false, true)) {
      measure(new WeakReference<>(queue));
    }
  }

  private void measure(WeakReference<WorkQueue<?>> user) {
    WorkQueue<?> queue = user.get();
    if (queue == null || queue.isClosed() || queue.client().recipeObserver().isEmpty()) {
      isRunning.set(false);
      return;
    }
    Client client = queue.client();
    CompletableFuture<Optional<KeyValue>> oldest =
        OldestItem.in(client, Layout.itemsOf(layout.allReady()), 0);
    var unused =
        queue
            .counts()
            .thenAcceptBoth(oldest, (counts, item) -> report(client, counts, item))
            .whenComplete((done, failure) -> measureLater(client, user, failure));
  }

  private void measureLater(
      Client client, WeakReference<WorkQueue<?>> user, @Nullable Throwable failure) {
    if (failure != null) {
      if (Retry.unwrap(failure) instanceof EtcdException e && e.code() == StatusCode.CANCELLED) {
        return; // The client is closed.
      }
      LOG.debug("a queue was not measured", failure);
    }
    Delays.after(PERIOD, client.callbackExecutor()).execute(() -> measure(user));
  }

  private void report(Client client, QueueCounts counts, Optional<KeyValue> oldest) {
    Instant now = Delays.clock(client.callbackExecutor()).instant();
    Optional<Duration> age =
        oldest.isEmpty() ? Optional.of(Duration.ZERO) : age(Layout.idOf(oldest.get().key()), now);
    QueueDepth depth =
        new QueueDepth(counts.waiting(), counts.taken(), counts.delayed(), counts.dead(), age);
    client.recipeObserver().ifPresent(all -> all.queueMeasured(layout.subject().name(), depth));
  }

  /** Not negative, although the clock of the producer can be ahead. */
  private static Optional<Duration> age(String id, Instant now) {
    return KeyParts.putTime(id)
        .map(put -> Math.max(put.toEpochMilli(), Layout.firstDueMillis(id)))
        .map(since -> Duration.ofMillis(Math.max(0, now.toEpochMilli() - since)));
  }
}
