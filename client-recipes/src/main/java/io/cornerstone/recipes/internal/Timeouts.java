package io.cornerstone.recipes.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Timeouts for futures. */
public final class Timeouts {
  private Timeouts() {}

  public static Duration requirePositive(Duration timeout) {
    if (requireNonNull(timeout, "timeout").isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("timeout must be positive: " + timeout);
    }
    return timeout;
  }

  /**
   * The failure of a wait for a hold.
   *
   * @param subject names the lock and its holder, as far as they are known
   * @param cause the last failure of a request, if there was one
   */
  public static TimeoutException notAcquired(
      Duration timeout, String subject, @Nullable Throwable cause) {
    TimeoutException late = new TimeoutException("not acquired within " + timeout + ": " + subject);
    late.initCause(cause);
    return late;
  }

  /**
   * Runs an action on the callback executor if the result is not complete in time. The timer is
   * released when the result completes.
   */
  public static void limit(
      Client client, CompletableFuture<?> result, Duration timeout, Runnable whenLate) {
    CompletableFuture<Boolean> timer = Delays.timer(timeout, client.callbackExecutor());
    var unused =
        timer.thenAccept(
            isLate -> {
              if (isLate) {
                client.callbackExecutor().execute(whenLate);
              }
            });
    var unusedToo = result.whenComplete((value, failure) -> timer.complete(false));
  }
}
