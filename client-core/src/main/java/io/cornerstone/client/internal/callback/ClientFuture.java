package io.cornerstone.client.internal.callback;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.environment.WaiterFuture;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A future that the client returns. It completes on the callback executor, which is also the
 * default of its {@code …Async} stages. If the user cancels it, or completes it exceptionally like
 * {@code orTimeout}, the work behind it is cancelled.
 *
 * <p>If a thread waits for the future and no stage depends on it, there is no user code to run. The
 * waiting thread then completes the future itself.
 */
public final class ClientFuture<T> extends WaiterFuture<T> {
  private final Executor callbacks;
  private volatile @Nullable Runnable onAbandoned;
  private volatile @Nullable Mapping<T, ?> mapping;

  public ClientFuture(Executor callbacks) {
    super(Redirect.resolve(callbacks));
    this.callbacks = callbacks;
  }

  /** Sets the action to run if the user cancels the future or completes it exceptionally. */
  public void onAbandoned(Runnable action) {
    onAbandoned = action;
    if (isDone()) {
      action.run();
    }
  }

  /** Completes on the callback executor or on the waiting thread. */
  public void succeed(T value) {
    Mapping<T, ?> next = mapping;
    if (next != null) {
      next.succeed(value);
    } else {
      dispatch(() -> complete(value));
    }
  }

  /** Fails on the callback executor or on the waiting thread. */
  public void fail(Throwable failure) {
    Mapping<T, ?> next = mapping;
    if (next != null) {
      next.result().fail(failure);
    } else {
      dispatch(() -> super.completeExceptionally(failure));
    }
  }

  /**
   * Returns a future that takes the place of this one, which nobody else may use. A thread that
   * waits for it is woken directly, too.
   *
   * @param map runs on the thread that received the answer, so it must not be code of the user
   */
  public <U> ClientFuture<U> replaceBy(Function<? super T, ? extends U> map) {
    Mapping<T, U> next = new Mapping<>(map, new ClientFuture<>(callbacks));
    next.result().onAbandoned(() -> cancel(false));
    if (getNumberOfDependents() == 0) { // An observer of the call needs this future to complete.
      mapping = next;
    }
    // For that case, and for an outcome that is already on its way.
    var _ =
        whenComplete((value, failure) -> {
          if (failure == null) {
            next.succeed(value);
          } else {
            next.result().fail(Completions.unwrap(failure));
          }
        });
    return next.result();
  }

  private record Mapping<T, U>(Function<? super T, ? extends U> map, ClientFuture<U> result) {
    void succeed(T value) {
      U mapped;
      try {
        mapped = map.apply(value);
      } catch (RuntimeException | Error e) {
        result.fail(e);
        return;
      }
      result.succeed(mapped);
    }
  }

  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    boolean cancelled = super.cancel(mayInterruptIfRunning);
    abandonIf(cancelled);
    return cancelled;
  }

  @Override
  public boolean completeExceptionally(Throwable failure) {
    boolean completed = super.completeExceptionally(failure);
    abandonIf(completed);
    return completed;
  }

  @Override
  public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    return limit(
        Duration.ofNanos(unit.toNanos(timeout)),
        () -> completeExceptionally(new TimeoutException()));
  }

  @Override
  public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
    return limit(Duration.ofNanos(unit.toNanos(timeout)), () -> complete(value));
  }

  /** Runs a task if this future is not done in time, on the clock of the client's environment. */
  public CompletableFuture<T> limit(Duration timeout, Runnable whenLate) {
    if (!isDone()) {
      Registration late =
          Environment.around(callbacks).timer(timeout, () -> TimerThread.runOutside(whenLate));
      var _ = whenComplete((value, failure) -> late.close());
    }
    return this;
  }

  @Override
  public Executor defaultExecutor() {
    return callbacks;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new ClientFuture<>(callbacks);
  }

  private void abandonIf(boolean given) {
    Runnable action = onAbandoned;
    if (given && action != null) {
      action.run();
    }
  }
}
