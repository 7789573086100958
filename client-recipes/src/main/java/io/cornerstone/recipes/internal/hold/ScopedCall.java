package io.cornerstone.recipes.internal.hold;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Acquires a hold, runs asynchronous work under it, and releases it, for {@link
 * io.cornerstone.recipes.lock.Mutex#callAsync} and its relatives. The result is no stage of these
 * steps, because the JDK skips the function of a stage that its user has completed.
 */
public final class ScopedCall {
  private ScopedCall() {}

  /** The end of the work. A cancellation would hide that end from the release, so it is ignored. */
  private static final class End<T> extends ParkingFuture<T> {
    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      return false;
    }
  }

  public static <H extends Hold, T> CompletableFuture<T> start(
      Supplier<CompletableFuture<H>> acquire,
      Function<? super H, ? extends CompletionStage<T>> work) {
    requireNonNull(work, "work");
    CompletableFuture<H> acquired = acquire.get();
    CompletableFuture<T> result = new ParkingFuture<>();
    var _ = result.whenComplete((value, failure) -> acquired.cancel(false));
    var _ =
        acquired.whenComplete((hold, failure) -> {
          if (failure != null) {
            result.completeExceptionally(Failures.unwrap(failure));
          } else if (result.isDone()) {
            hold.release();
          } else {
            releaseAfter(hold.callAsync(() -> begin(() -> work.apply(hold))), hold, result);
          }
        });
    return result;
  }

  private static <T> CompletableFuture<T> begin(Supplier<? extends CompletionStage<T>> work) {
    End<T> end = new End<>();
    try {
      var _ =
          requireNonNull(work.get(), "the work returned no stage")
              .whenComplete((value, failure) -> complete(end, value, failure));
    } catch (Throwable e) {
      end.completeExceptionally(e);
    }
    return end;
  }

  private static <T> void releaseAfter(
      CompletableFuture<T> work, Hold hold, CompletableFuture<T> result) {
    var _ =
        work.whenComplete((value, failure) ->
            release(hold)
                .whenComplete((done, ofRelease) ->
                    complete(result, value, failure != null ? failure : ofRelease)));
  }

  private static CompletableFuture<Void> release(Hold hold) {
    return hold.release()
        .thenAccept(outcome -> {
          if (outcome == ReleaseOutcome.ALREADY_LOST && !LossAtRelease.hasSessionEnded(hold)) {
            throw LossAtRelease.failure(hold);
          }
        });
  }

  private static <T> void complete(
      CompletableFuture<T> future, T value, @Nullable Throwable failure) {
    if (failure == null) {
      future.complete(value);
    } else {
      future.completeExceptionally(Failures.unwrap(failure));
    }
  }
}
