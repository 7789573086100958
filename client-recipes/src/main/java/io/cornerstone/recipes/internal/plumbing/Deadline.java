package io.cornerstone.recipes.internal.plumbing;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.CallBacklog;
import io.cornerstone.internal.environment.Environment;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The end of a wait, on the monotonic clock of an environment. */
public record Deadline(
    Environment environment,
    long startNanos,
    Duration timeout,
    boolean isInterruptible,
    CallBacklog backlog) {
  private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

  public static Deadline after(Duration timeout, Client client) {
    Environment environment = Environment.of(client);
    return new Deadline(environment, environment.nanos(), timeout, true, CallBacklog.NONE);
  }

  /** One call timeout from now. */
  public static Deadline ofCall(Client client) {
    return after(client.config().callTimeout(), client);
  }

  /**
   * One call timeout for requests that wait for no other process. Like the default timeout of a
   * call, it starts again while the client's waiting writes move on.
   */
  public static Deadline ofRequest(Client client) {
    Environment environment = Environment.of(client);
    Duration timeout = client.config().callTimeout();
    return new Deadline(environment, environment.nanos(), timeout, true, CallBacklog.of(client));
  }

  /** A deadline that never passes. */
  public static Deadline never(Client client) {
    return after(UNLIMITED, client);
  }

  public boolean isNever() {
    return timeout.compareTo(UNLIMITED) >= 0;
  }

  public long leftNanos() {
    long passed = Math.min(environment.nanos() - startNanos, backlog.nanosSinceProgress());
    return Math.max(0, TimeUnit.NANOSECONDS.convert(timeout) - passed);
  }

  /** Whether a wait that has used up its time may go on, since the backlog has moved meanwhile. */
  boolean isExtended() {
    return backlog.nanosSinceProgress() < TimeUnit.NANOSECONDS.convert(timeout);
  }

  /** The time that is left for an asynchronous wait, which must be positive. */
  public Duration left() {
    return Duration.ofNanos(Math.max(1, leftNanos()));
  }

  /** This deadline, or the {@linkplain Timeouts#ATTEMPT time for one attempt} if that is later. */
  public Deadline withAttempt() {
    return timeout.compareTo(Timeouts.ATTEMPT) < 0
        ? new Deadline(environment, startNanos, Timeouts.ATTEMPT, isInterruptible, backlog)
        : this;
  }

  /** This deadline for a wait that an interrupt does not end; the interrupt stays set. */
  public Deadline uninterruptible() {
    return new Deadline(environment, startNanos, timeout, false, backlog);
  }

  /** Without the time limit, for a call that has its own. */
  public Deadline unlimited() {
    return new Deadline(environment, startNanos, UNLIMITED, isInterruptible, backlog);
  }

  /** Waits until a future completes in any way, and returns whether it has. */
  @CanIgnoreReturnValue
  public boolean await(CompletableFuture<?> future) throws InterruptedException {
    return isInterruptible ? awaitInterruptibly(future) : awaitUninterruptibly(future);
  }

  /** As {@link #await}, but an interrupt does not end the wait; it stays set. */
  @CanIgnoreReturnValue
  public boolean awaitUninterruptibly(CompletableFuture<?> future) {
    return Threads.uninterruptibly(() -> awaitInterruptibly(future));
  }

  private boolean awaitInterruptibly(CompletableFuture<?> future) throws InterruptedException {
    do {
      if (environment.await(future, leftNanos())) {
        return true;
      }
    } while (isExtended());
    return false;
  }
}
