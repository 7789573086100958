package io.cornerstone.recipes.queue.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.internal.work.WorkerSeries;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Uses a {@link WorkQueue} with arguments that its public API lacks. That class registers the
 * implementation when it is initialized, so before any caller can have a queue to pass.
 */
public abstract class QueueAccess {
  private static volatile @Nullable QueueAccess instance;

  /** Called once, by {@link WorkQueue}. */
  public static void register(QueueAccess access) {
    instance = access;
  }

  /** As {@link WorkQueue#take()}, by the rules of a worker. */
  public static <T> CompletableFuture<Delivery<T>> take(WorkQueue<T> queue, WorkerTakes takes) {
    return requireNonNull(instance).takeFrom(queue, takes);
  }

  /** As {@link Worker#start}, for the next worker of a series. It has the series' concurrency. */
  public static <T> Worker<T> startWorker(
      WorkQueue<T> queue, WorkerSeries series, Executor executor, Worker.Handler<T> handler) {
    return requireNonNull(instance).startWorkerOn(queue, series, executor, handler);
  }

  protected abstract <T> CompletableFuture<Delivery<T>> takeFrom(
      WorkQueue<T> queue, WorkerTakes takes);

  protected abstract <T> Worker<T> startWorkerOn(
      WorkQueue<T> queue, WorkerSeries series, Executor executor, Worker.Handler<T> handler);
}
