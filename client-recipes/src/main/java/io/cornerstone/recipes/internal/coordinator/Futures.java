package io.cornerstone.recipes.internal.coordinator;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.recipes.internal.Failures;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for futures, and throws their failures unwrapped. */
public final class Futures {
  private Futures() {}

  /** Waits for a call. An interrupt cancels the call. */
  @CanIgnoreReturnValue
  public static <T> T get(CompletableFuture<T> call) throws InterruptedException {
    try {
      return call.get();
    } catch (InterruptedException e) {
      call.cancel(true);
      throw e;
    } catch (ExecutionException e) {
      throw unchecked(requireNonNull(e.getCause()));
    }
  }

  /** Waits until a future completes in any way, and returns whether it has. */
  @CanIgnoreReturnValue
  public static boolean awaitDone(CompletableFuture<?> future, Deadline deadline)
      throws InterruptedException {
    try {
      future.get(deadline.leftNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | CancellationException e) {
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }

  /** As {@link #awaitDone}, but an interrupt does not end the wait; it stays set. */
  @CanIgnoreReturnValue
  public static boolean awaitDoneUninterruptibly(CompletableFuture<?> future, Deadline deadline) {
    return future
        .handle((result, failure) -> true)
        .completeOnTimeout(false, deadline.leftNanos(), TimeUnit.NANOSECONDS)
        .join();
  }

  static RuntimeException unchecked(Throwable failure) {
    Throwable cause = Failures.unwrap(failure);
    if (cause instanceof Error error) {
      throw error;
    }
    return cause instanceof RuntimeException runtime ? runtime : new IllegalStateException(cause);
  }
}
