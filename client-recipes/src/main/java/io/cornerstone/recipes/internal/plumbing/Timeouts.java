package io.cornerstone.recipes.internal.plumbing;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Printable;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Timeouts for futures. */
public final class Timeouts {
  /** A wait with a shorter timeout lasts up to this time, until its first attempt is answered. */
  public static final Duration ATTEMPT = Duration.ofSeconds(1);

  private Timeouts() {}

  /**
   * The failure of a wait for a hold.
   *
   * @param subject names the lock and its holder, as far as they are known
   * @param cause the last failure of a request, if there was one
   */
  public static TimeoutException notAcquired(
      Duration timeout, String subject, @Nullable Throwable cause) {
    TimeoutException late =
        new TimeoutException(
            Printable.of("not acquired within " + Durations.text(timeout) + ": " + subject));
    late.initCause(cause);
    return late;
  }

  /**
   * Runs an action on the callback executor if the result is not complete in time. The timer is
   * released when the result completes.
   */
  public static void limit(
      Client client, CompletableFuture<?> result, Duration timeout, Runnable whenLate) {
    closeWith(result, Environment.of(client).after(timeout, whenLate));
  }

  /**
   * As {@link #limit(Client, CompletableFuture, Duration, Runnable)}, for a wait that includes one
   * {@linkplain #ATTEMPT attempt}: what is free can be had with a timeout below the round trip.
   *
   * @param blocked of this wait alone; completes when an attempt has found that it must wait
   */
  public static void limitWait(
      Client client,
      CompletableFuture<?> result,
      Duration timeout,
      CompletableFuture<Void> blocked,
      Runnable whenLate) {
    if (timeout.compareTo(ATTEMPT) >= 0) {
      limit(client, result, timeout, whenLate);
      return;
    }
    Environment environment = Environment.of(client);
    limit(
        client,
        result,
        timeout,
        () -> {
          closeWith(
              result, environment.timer(ATTEMPT.minus(timeout), () -> blocked.complete(null)));
          var _ = blocked.thenRunAsync(whenLate, environment);
        });
  }

  /** As the other {@code limit}, for a deadline that can move. */
  public static void limit(
      Client client, CompletableFuture<?> result, Deadline deadline, Runnable whenLate) {
    limit(client, result, deadline.left(), unlessExtended(client, result, deadline, whenLate));
  }

  /**
   * Returns the action of a timer that waits for the rest of the time if the deadline has moved.
   */
  public static Runnable unlessExtended(
      Client client, CompletableFuture<?> result, Deadline deadline, Runnable whenLate) {
    return () -> {
      if (deadline.isExtended()) {
        limit(client, result, deadline, whenLate);
      } else {
        whenLate.run();
      }
    };
  }

  /** Completes a future with a value after a delay, even while all callbacks block. */
  public static <T> void complete(
      Client client, CompletableFuture<T> future, @Nullable T value, Duration delay) {
    closeWith(
        future,
        Environment.of(client)
            .timer(delay, () -> TimerThread.runOutside(() -> future.complete(value))));
  }

  private static void closeWith(CompletableFuture<?> result, Registration timer) {
    var _ = result.whenComplete((value, failure) -> timer.close());
  }
}
