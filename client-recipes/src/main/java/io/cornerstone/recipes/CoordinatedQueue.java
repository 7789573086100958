package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.coordinator.Activity;
import io.cornerstone.recipes.internal.coordinator.Futures;
import io.cornerstone.recipes.internal.coordinator.Scope;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.DeadLetters;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * A {@link WorkQueue} of a {@link Coordinator}. Each item is delivered until a handler succeeds.
 *
 * @param <T> the type of the payloads
 */
public final class CoordinatedQueue<T> {
  private final Scope scope;
  private final WorkQueue<T> queue;

  /** Only {@link #put} uses it, so its key can be deleted once this object is unreachable. */
  private final WorkQueue<T> producer;

  /** Handles the payload of an item. */
  @FunctionalInterface
  public interface Handler<T> {
    /** Handles a payload. If it throws, the item is delivered again after a delay. */
    void handle(T payload) throws Exception;
  }

  private CoordinatedQueue(Scope scope, WorkQueue<T> queue, WorkQueue<T> producer) {
    this.scope = scope;
    this.queue = queue;
    this.producer = producer;
  }

  /** Both queues close with the holds, so work that is finishing can still put. */
  static <T> CoordinatedQueue<T> open(Scope scope, Supplier<WorkQueue<T>> queues) {
    WorkQueue<T> queue = queues.get();
    WorkQueue<T> producer = queues.get();
    CoordinatedQueue<T> user = new CoordinatedQueue<>(scope, queue, producer);
    scope.closeWhenUnused(user, scope.add(Scope.Phase.RELEASE, producer::closeAsync));
    WeakReference<WorkQueue<T>> ifUsed = new WeakReference<>(queue);
    Scope.Part part =
        scope.add(
            Scope.Phase.RELEASE,
            () -> {
              WorkQueue<T> used = ifUsed.get();
              return used == null ? CompletableFuture.completedFuture(null) : used.closeAsync();
            });
    scope.closeWhenUnused(queue, part);
    return user;
  }

  /** As {@link #put(Object, ItemOptions)}, with the default options. */
  @CanIgnoreReturnValue
  public String put(T payload) throws InterruptedException {
    return put(payload, ItemOptions.DEFAULT);
  }

  /**
   * Adds an item. Waits while the queue is full or the cluster is unreachable. After an interrupt
   * the item may be in the queue.
   *
   * @return the id of the item, or of the earlier one with its {@linkplain
   *     ItemOptions#withDeduplicationKey deduplication key}
   */
  @CanIgnoreReturnValue
  public String put(T payload, ItemOptions options) throws InterruptedException {
    try {
      return Futures.get(producer.submit(payload, options));
    } finally {
      Reference.reachabilityFence(this); // Otherwise the producer is closed as unused.
    }
  }

  /**
   * Removes an item that waits or is delayed, and returns whether it did; see {@link
   * WorkQueue#cancel}. After an interrupt the item may be gone.
   */
  public boolean cancel(String itemId) throws InterruptedException {
    return scope.await(queue.cancel(itemId));
  }

  /** The first page of dead letters, with at most {@code count}; see {@link DeadLetters#first}. */
  public List<DeadLetter<T>> deadLetters(int count) throws InterruptedException {
    return Futures.get(queue.deadLetters().first(count));
  }

  /** The page that follows the dead letter with this id; see {@link DeadLetters#after}. */
  public List<DeadLetter<T>> deadLettersAfter(String itemId, int count)
      throws InterruptedException {
    return Futures.get(queue.deadLetters().after(itemId, count));
  }

  /** As {@link #startWorker}, for a handler that needs only the payload. */
  @CanIgnoreReturnValue
  public Registration onItem(int concurrency, Handler<? super T> handler) {
    requireNonNull(handler, "handler");
    return startWorker(
        concurrency,
        item -> {
          handler.handle(item.payload());
          return List.of();
        });
  }

  /**
   * Starts a {@link Worker} on threads of its own.
   *
   * @param concurrency the maximum number of items that are handled at the same time
   * @return stops the worker before the coordinator closes
   */
  @CanIgnoreReturnValue
  public Registration startWorker(int concurrency, Worker.Handler<T> handler) {
    requireNonNull(handler, "handler");
    scope.requireOpen();
    ExecutorService threads = Executors.newCachedThreadPool(CoordinatedQueue::newThread);
    Worker<T> worker =
        Worker.start(
            queue,
            concurrency,
            threads,
            item -> {
              Activity activity = scope.begin();
              List<Op> results;
              try {
                results = handler.handle(item);
              } finally {
                activity.end();
                activity.clearInterrupt();
              }
              activity.requireUninterrupted();
              return results;
            });
    return scope.add(Scope.Phase.STOP, () -> worker.closeAsync().thenRun(threads::shutdown));
  }

  private static Thread newThread(Runnable task) {
    Thread thread = new Thread(task, "cornerstone-queue-handler");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * The asynchronous recipe, which also counts items and replays dead letters. The coordinator
   * closes it. Keep it in a field if it puts items: each one that does leaves a key until the
   * session ends.
   */
  public WorkQueue<T> async() {
    return queue;
  }
}
