package io.cornerstone.recipes.coordinator.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.internal.work.WorkerSeries;
import io.cornerstone.recipes.queue.Worker;
import org.jspecify.annotations.Nullable;

/**
 * Lets the Spring starter start the workers of a queue listener. {@link CoordinatedQueue} registers
 * the implementation when it is initialized, so before any caller can have a queue to pass.
 */
public abstract class ListenerAccess {
  private static volatile @Nullable ListenerAccess instance;

  /** Called once, by {@link CoordinatedQueue}. */
  public static void register(ListenerAccess access) {
    instance = access;
  }

  /** As {@link CoordinatedQueue#startWorker}, for the next worker of a series. */
  public static <T> Registration startWorker(
      CoordinatedQueue<T> queue, WorkerSeries series, Worker.Handler<T> handler) {
    return requireNonNull(instance).startWorkerOn(queue, series, handler);
  }

  protected abstract <T> Registration startWorkerOn(
      CoordinatedQueue<T> queue, WorkerSeries series, Worker.Handler<T> handler);
}
