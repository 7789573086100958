package io.cornerstone.internal.environment;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullUnmarked;

/**
 * The future that the libraries create. A wait for it, or for one of its stages, runs no other task
 * of the waiting thread's pool; see {@link Waiting}. In all else it is the JDK's future.
 *
 * <p>The static methods replace those of {@link CompletableFuture}, whose results and their stages
 * would be plain futures. A subclass that overrides {@link #newIncompleteFuture} must return a
 * future of this class.
 */
@NullUnmarked // Like its superclass.
public class ParkingFuture<T> extends CompletableFuture<T> {
  public ParkingFuture() {}

  public static <U> CompletableFuture<U> completedFuture(U value) {
    CompletableFuture<U> future = new ParkingFuture<>();
    future.complete(value);
    return future;
  }

  public static <U> CompletableFuture<U> failedFuture(Throwable failure) {
    CompletableFuture<U> future = new ParkingFuture<>();
    future.completeExceptionally(failure);
    return future;
  }

  public static CompletableFuture<Void> allOf(CompletableFuture<?>... futures) {
    return following(CompletableFuture.allOf(futures));
  }

  public static CompletableFuture<Object> anyOf(CompletableFuture<?>... futures) {
    return following(CompletableFuture.anyOf(futures));
  }

  public static <U> CompletableFuture<U> supplyAsync(Supplier<U> supplier, Executor executor) {
    return new ParkingFuture<U>().completeAsync(supplier, executor);
  }

  public static CompletableFuture<Void> runAsync(Runnable task, Executor executor) {
    return supplyAsync(
        () -> {
          task.run();
          return null;
        },
        executor);
  }

  /** As {@link #copy}, for a future of any class. Cancelling the result does not reach it. */
  public static <U> CompletableFuture<U> following(CompletionStage<U> source) {
    return completedFuture(source).thenCompose(Function.identity());
  }

  /**
   * Converts a stage of the user, which need not support {@code toCompletableFuture}. If it does
   * not, cancelling the result does not reach the stage.
   */
  public static <U> CompletableFuture<U> of(CompletionStage<U> stage) {
    try {
      return stage.toCompletableFuture();
    } catch (UnsupportedOperationException refused) {
      return relaying(stage);
    }
  }

  /** Unlike {@link #following}, needs only {@code whenComplete}, and does not wrap a failure. */
  static <U> CompletableFuture<U> relaying(CompletionStage<U> stage) {
    CompletableFuture<U> future = new ParkingFuture<>();
    var _ =
        stage.whenComplete((value, failure) -> {
          if (failure == null) {
            future.complete(value);
          } else {
            future.completeExceptionally(failure);
          }
        });
    return future;
  }

  @Override
  public T join() {
    if (Waiting.wouldRunOtherTasks(this)) {
      Waiting.parkUninterruptibly(this);
      runOwnStages();
    }
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    if (Waiting.wouldRunOtherTasks(this)) {
      Waiting.park(this, Waiting.FOREVER);
      runOwnStages();
    }
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!Waiting.wouldRunOtherTasks(this)) {
      return super.get(timeout, unit);
    }
    Waiting.park(this, unit.toNanos(timeout));
    runOwnStages();
    return super.get(0, unit);
  }

  /** Like the JDK's wait, runs the stages of this future that the completing thread has left. */
  private void runOwnStages() {
    if (isDone()) {
      super.complete(null);
    }
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new ParkingFuture<>();
  }

  @Override
  public CompletionStage<T> minimalCompletionStage() {
    return MinimalStage.following(super.minimalCompletionStage());
  }
}
