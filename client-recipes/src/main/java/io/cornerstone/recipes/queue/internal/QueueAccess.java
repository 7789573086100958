package io.cornerstone.recipes.queue.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.work.Attempts;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.PostponeException;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.queue.Worker;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Uses a {@link WorkQueue} with arguments that its public API lacks. That class registers the
 * implementation when it is initialized.
 */
public abstract class QueueAccess {
  private static volatile @Nullable QueueAccess instance;

  /** Called once, by {@link WorkQueue}. */
  public static void register(QueueAccess access) {
    instance = access;
  }

  /** Returns the implementation, also if {@link WorkQueue} has not been used yet. */
  public static QueueAccess get() {
    if (instance == null) {
      try {
        MethodHandles.lookup().ensureInitialized(WorkQueue.class);
      } catch (IllegalAccessException e) {
        throw new LinkageError("WorkQueue is not public", e);
      }
    }
    return requireNonNull(instance);
  }

  /** The logger with the name of {@link WorkQueue}, for its parts. */
  public static Log queueLog() {
    return Log.of(WorkQueue.class);
  }

  /** The logger with the name of {@link Worker}, for its parts. */
  public static Log workerLog() {
    return Log.of(Worker.class);
  }

  /** The rules for the attempts at an item or a timer. */
  public static Attempts attempts(QueueOptions options) {
    return Attempts.upTo(options.deliveriesMax(), PermanentFailureException.class)
        .postponedBy(PostponeException.class, PostponeException::delay);
  }

  /** As {@link WorkQueue#take()}, by the rules of a worker. */
  public abstract <T> CompletableFuture<Delivery<T>> take(WorkQueue<T> queue, WorkerTakes takes);

  /**
   * Starts a take of another queue object, and cancels it when this one is closed.
   *
   * @throws IllegalStateException if the queue object is closed
   */
  public abstract <R> CompletableFuture<R> whileOpen(
      WorkQueue<?> queue, Supplier<CompletableFuture<R>> take);
}
