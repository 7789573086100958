package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.coordinator.Activity;
import io.cornerstone.recipes.internal.coordinator.Futures;
import io.cornerstone.recipes.internal.coordinator.Scope;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import java.lang.ref.Reference;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A {@link WorkQueue} of a {@link Coordinator}. Each item is delivered until a handler succeeds.
 *
 * @param <T> the type of the payloads
 */
public final class CoordinatedQueue<T> {
  private final Scope scope;
  private final WorkQueue<T> queue;

  /** Handles the payload of an item. */
  @FunctionalInterface
  public interface Handler<T> {
    /** Handles a payload. If it throws, the item is delivered again after a delay. */
    void handle(T payload) throws Exception;
  }

  CoordinatedQueue(Scope scope, WorkQueue<T> queue) {
    this.scope = scope;
    this.queue = queue;
  }

  /** As {@link #put(Object, ItemOptions)}, with the default options. */
  public void put(T payload) throws InterruptedException {
    put(payload, ItemOptions.DEFAULT);
  }

  /**
   * Adds an item. Waits while the queue is full or the cluster is unreachable. After an interrupt
   * the item may be in the queue.
   */
  public void put(T payload, ItemOptions options) throws InterruptedException {
    try {
      Futures.get(queue.put(payload, options));
    } finally {
      Reference.reachabilityFence(queue); // Closing must find it, to end this wait.
    }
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
              try {
                return handler.handle(item);
              } finally {
                activity.end();
              }
            });
    return scope.add(Scope.Phase.STOP, () -> worker.closeAsync().thenRun(threads::shutdown));
  }

  private static Thread newThread(Runnable task) {
    Thread thread = new Thread(task, "cornerstone-queue-handler");
    thread.setDaemon(true);
    return thread;
  }

  /** The asynchronous recipe, with counts and dead letters. The coordinator closes it. */
  public WorkQueue<T> async() {
    return queue;
  }
}
