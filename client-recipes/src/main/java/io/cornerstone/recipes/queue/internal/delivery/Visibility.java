package io.cornerstone.recipes.queue.internal.delivery;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.recipes.internal.hold.HeldWork;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;

/**
 * The time that a worker may keep an item. The user's threads set it and ask for it, and cannot
 * wait for a step. So a lock guards the state.
 */
final class Visibility implements Registration {
  private static final Duration UNLIMITED = Duration.ofSeconds(Long.MAX_VALUE);

  private final Environment environment;
  private final Runnable onOver;
  private final Slot timer = new Slot();

  @GuardedBy("this")
  private long limits; // How many were set. The timer of an earlier one has no effect.

  @GuardedBy("this")
  private long endNanos;

  @GuardedBy("this")
  private Duration margin = Duration.ZERO; // No work has a greater one before the current limit.

  /** Unlimited until it is {@linkplain #limit limited}. */
  Visibility(Environment environment, Runnable onOver) {
    this.environment = environment;
    this.onOver = onOver;
  }

  /** Ends the time after this duration, counted from now, instead of any earlier limit. */
  synchronized void limit(Duration duration) {
    endNanos = environment.nanos() + TimeLimits.nanos(duration);
    margin = HeldWork.marginFor(duration);
    long number = ++limits;
    timer.put(
        environment.after(
            duration,
            () -> {
              if (isLast(number)) {
                onOver.run();
              }
            }));
  }

  private synchronized boolean isLast(long number) {
    return number == limits;
  }

  synchronized Duration remaining() {
    return limits > 0 ? Duration.ofNanos(Math.max(0, endNanos - environment.nanos())) : UNLIMITED;
  }

  /** Whether the limit is so near that it can have stopped work. */
  synchronized boolean isWithinMargin() {
    return remaining().compareTo(margin) <= 0;
  }

  /** Ends the timer. */
  @Override
  public void close() {
    timer.close();
  }
}
