package io.cornerstone.spring.internal.methods;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.recipes.Hold;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a method with {@code @Async} that returns a future. It has a thread of its own, on which
 * Spring would wait for the future anyway, so it takes its lock as any blocking method does.
 */
final class AwaitedFutures {
  /** The coordinator interrupts work when at most this much of its hold is guaranteed. */
  private static final Duration MARGIN = Duration.ofSeconds(1);

  private static final long RECHECK_MILLIS = 50;

  private AwaitedFutures() {}

  /** Calls the method on this thread, and returns the value of its future. */
  static @Nullable Object await(
      LockedMethod.Request request, CallerTransaction transaction, HeldCall.Body method)
      throws Throwable {
    HeldCall call = new HeldCall(request.names());
    return request.invoke(
        call,
        transaction,
        () -> {
          if (!(method.run() instanceof CompletionStage<?> stage)) {
            return null;
          }
          CompletableFuture<?> work = stage.toCompletableFuture();
          if (!work.isDone()) {
            call.markWorkElsewhere();
          }
          return valueOf(work, HeldCall.currentHold());
        });
  }

  /**
   * Cancelling a future rarely stops its work. So an interrupt of the shutdown gives up no lock
   * that is still safe; only the end of the hold does.
   */
  private static @Nullable Object valueOf(CompletableFuture<?> work, Hold hold) throws Throwable {
    try {
      try {
        return Waiting.get(work);
      } catch (InterruptedException interrupt) {
        while (hold.remaining().compareTo(MARGIN) > 0 && !work.isDone()) {
          pause(work);
        }
        if (work.cancel(true)) {
          throw interrupt;
        }
        return Waiting.join(work);
      }
    } catch (ExecutionException | CompletionException e) {
      throw requireNonNull(e.getCause());
    }
  }

  private static void pause(CompletableFuture<?> work) throws ExecutionException {
    try {
      Waiting.get(work, RECHECK_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException | TimeoutException expected) {
      // The caller looks at the hold again.
    }
  }
}
