package io.cornerstone.recipes.internal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The end of a wait, on the monotonic clock of an environment. */
public record Deadline(Environment environment, long startNanos, Duration timeout) {
  private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

  public static Deadline after(Duration timeout, Client client) {
    Environment environment = Environment.of(client);
    return new Deadline(environment, environment.nanos(), timeout);
  }

  /** One call timeout from now. */
  public static Deadline ofCall(Client client) {
    return after(client.config().callTimeout(), client);
  }

  /** A deadline that never passes. */
  public static Deadline never(Client client) {
    return after(UNLIMITED, client);
  }

  public boolean isNever() {
    return timeout.compareTo(UNLIMITED) >= 0;
  }

  public long leftNanos() {
    return Math.max(0, TimeUnit.NANOSECONDS.convert(timeout) - (environment.nanos() - startNanos));
  }

  /** The time that is left for an asynchronous wait, which must be positive. */
  public Duration left() {
    return Duration.ofNanos(Math.max(1, leftNanos()));
  }

  /** This deadline, or the {@linkplain Timeouts#ATTEMPT time for one attempt} if that is later. */
  public Deadline withAttempt() {
    return timeout.compareTo(Timeouts.ATTEMPT) < 0
        ? new Deadline(environment, startNanos, Timeouts.ATTEMPT)
        : this;
  }

  /** Waits until a future completes in any way, and returns whether it has. */
  @CanIgnoreReturnValue
  public boolean await(CompletableFuture<?> future) throws InterruptedException {
    return environment.await(future, leftNanos());
  }

  /** As {@link #await}, but an interrupt does not end the wait; it stays set. */
  @CanIgnoreReturnValue
  public boolean awaitUninterruptibly(CompletableFuture<?> future) {
    boolean isInterrupted = false;
    try {
      while (true) {
        try {
          return await(future);
        } catch (InterruptedException e) {
          isInterrupted = true;
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
