package io.cornerstone.server;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Waiting for conditions, with a deadline. */
public final class Waits {
  private static final int POLL_MILLIS = 10;
  private static final int POLL_MILLIS_MAX = 200;
  private static final Duration DEADLINE = Duration.ofSeconds(20);

  private Waits() {}

  public static <T> T get(CompletableFuture<T> future, Duration deadline) {
    try {
      return future.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new AssertionError(e.getCause());
    } catch (TimeoutException e) {
      throw new AssertionError("not within " + deadline, e);
    }
  }

  public static void until(String what, BooleanSupplier condition) {
    until(what, DEADLINE, condition);
  }

  public static void until(String what, Duration deadline, BooleanSupplier condition) {
    for (long waited = 0; waited <= deadline.toMillis(); ) {
      if (condition.getAsBoolean()) {
        return;
      }
      // Some conditions cost a request, so a long wait asks less often.
      final long millis = Math.min(POLL_MILLIS + waited / 5, POLL_MILLIS_MAX);
      pause(millis);
      waited += millis;
    }
    throw new AssertionError("not within " + deadline + ": " + what);
  }

  private static void pause(long millis) {
    try {
      final boolean never = new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
      assert !never;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }
}
