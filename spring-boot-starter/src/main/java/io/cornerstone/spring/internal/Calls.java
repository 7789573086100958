package io.cornerstone.spring.internal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Waits for the client in methods that cannot throw {@link InterruptedException}. */
public final class Calls {
  private Calls() {}

  /** Waits for a call, which has a deadline of its own, and throws its failure unwrapped. */
  @CanIgnoreReturnValue
  public static <T> T join(CompletableFuture<T> call) {
    try {
      return call.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Completes with true after the work, or with false after the limit. The work continues. */
  public static CompletableFuture<Boolean> within(Duration limit, CompletableFuture<?> work) {
    return work.thenApply(result -> true)
        .completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Runs an action that does not block after a delay, unless the result is cancelled before. */
  @CanIgnoreReturnValue
  public static CompletableFuture<?> after(Duration delay, Runnable action) {
    CompletableFuture<Boolean> timer = new CompletableFuture<>();
    var unused = timer.thenRun(action);
    return timer.completeOnTimeout(true, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
  }
}
