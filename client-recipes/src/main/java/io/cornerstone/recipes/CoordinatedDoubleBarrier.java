package io.cornerstone.recipes;

import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.internal.coordinator.Deadline;
import io.cornerstone.recipes.internal.coordinator.Scope;
import io.cornerstone.recipes.sync.DoubleBarrier;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One member of a {@link DoubleBarrier} of a {@link Coordinator}. It enters and leaves once per
 * round. A member that loses its session after the entry counts as having left.
 */
public final class CoordinatedDoubleBarrier {
  private final Scope scope;
  private final String name;
  private final int members;
  private final AtomicBoolean isInRound = new AtomicBoolean();
  private final AtomicReference<@Nullable DoubleBarrier> entered = new AtomicReference<>();

  CoordinatedDoubleBarrier(Scope scope, String name, int members) {
    if (members < 1) {
      throw new IllegalArgumentException("members must be positive: " + members);
    }
    this.scope = scope;
    this.name = name;
    this.members = members;
  }

  /**
   * Enters, and waits until all members have entered, also across lost sessions. A timeout or an
   * interrupt reverts the entry.
   *
   * @throws IllegalStateException if this object has entered before and has not left
   */
  public void enter(Duration timeout) throws InterruptedException, TimeoutException {
    Deadline deadline = Deadline.after(Timeouts.requirePositive(timeout));
    if (!isInRound.compareAndSet(false, true)) {
      throw new IllegalStateException("double barrier " + name + " was entered already");
    }
    AtomicReference<@Nullable DoubleBarrier> attempt = new AtomicReference<>();
    try {
      scope.withSession(
          session -> {
            DoubleBarrier barrier = new DoubleBarrier(session, name, members);
            attempt.set(barrier);
            return barrier.enter();
          },
          deadline);
      entered.set(attempt.get());
    } catch (TimeoutException e) {
      throw late("entered", timeout);
    } finally {
      isInRound.set(entered.get() != null);
    }
  }

  /**
   * Leaves, and waits until all members have left. This member has left also after a timeout or an
   * interrupt. Has no effect if this object has not entered.
   */
  public void leave(Duration timeout) throws InterruptedException, TimeoutException {
    Deadline deadline = Deadline.after(Timeouts.requirePositive(timeout));
    DoubleBarrier barrier = entered.getAndSet(null);
    if (barrier == null) {
      return;
    }
    try {
      scope.await(barrier.leave(), deadline);
    } catch (TimeoutException e) {
      throw late("left", timeout);
    } finally {
      isInRound.set(false);
    }
  }

  private TimeoutException late(String step, Duration timeout) {
    return new TimeoutException(
        "double barrier %s was not %s by all %s members within %s"
            .formatted(name, step, members, timeout));
  }

  /**
   * The asynchronous recipe for the current session. It ends with that session, so do not keep it.
   *
   * @throws TimeoutException if there is no session within the client's call timeout
   */
  public DoubleBarrier async() throws InterruptedException, TimeoutException {
    return new DoubleBarrier(scope.session(), name, members);
  }
}
