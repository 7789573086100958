package io.cornerstone.spring.internal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.environment.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Waits for the client in methods that cannot throw {@link InterruptedException}. */
public final class Calls {
  private Calls() {}

  /** Waits for a call, which has a deadline of its own, and throws its failure unwrapped. */
  @CanIgnoreReturnValue
  public static <T> T join(CompletableFuture<T> call) {
    try {
      return Waiting.join(call);
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Completes with true after the work, or with false after the limit. The work continues. */
  public static CompletableFuture<Boolean> within(Duration limit, CompletableFuture<?> work) {
    return TimerThread.completeOnTimeout(work.thenApply(result -> true), false, limit);
  }

  /** Runs an action that does not block after a delay, unless the result is cancelled before. */
  @CanIgnoreReturnValue
  public static CompletableFuture<?> after(Duration delay, Runnable action) {
    CompletableFuture<Boolean> timer = new ParkingFuture<>();
    var _ = timer.thenRun(action);
    return TimerThread.completeOnTimeout(timer, true, delay);
  }
}
