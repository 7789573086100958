package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.internal.coordinator.Deadline;
import io.cornerstone.recipes.internal.coordinator.Scope;
import io.cornerstone.recipes.sync.DoubleBarrier;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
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
  private final AtomicReference<State> state = new AtomicReference<>(Step.OUTSIDE);

  /**
   * The thread that moves the state to ENTERING or LEAVING owns it until its call returns.
   *
   * <pre>
   * OUTSIDE   enter                             ENTERING
   * ENTERING  all have entered; the call fails  Inside; OUTSIDE
   * Inside    leave                             LEAVING
   * LEAVING   the call ends                     OUTSIDE
   * </pre>
   */
  private sealed interface State {}

  private enum Step implements State {
    OUTSIDE,
    ENTERING,
    LEAVING
  }

  private record Inside(DoubleBarrier barrier) implements State {}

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
    if (!state.compareAndSet(Step.OUTSIDE, Step.ENTERING)) {
      throw new IllegalStateException("double barrier " + name + " was entered already");
    }
    AtomicReference<@Nullable DoubleBarrier> attempt = new AtomicReference<>();
    State next = Step.OUTSIDE;
    try {
      scope.withSession(
          session -> {
            DoubleBarrier barrier = new DoubleBarrier(session, name, members);
            attempt.set(barrier);
            return barrier.enter();
          },
          deadline);
      next = new Inside(requireNonNull(attempt.get()));
    } catch (TimeoutException e) {
      throw late("entered", timeout);
    } finally {
      state.set(next);
    }
  }

  /**
   * Leaves, and waits until all members have left. This member has left also after a timeout or an
   * interrupt. Has no effect if this object has not entered.
   */
  public void leave(Duration timeout) throws InterruptedException, TimeoutException {
    Deadline deadline = Deadline.after(Timeouts.requirePositive(timeout));
    if (!(state.get() instanceof Inside inside) || !state.compareAndSet(inside, Step.LEAVING)) {
      return;
    }
    try {
      scope.await(inside.barrier().leave(), deadline);
    } catch (TimeoutException e) {
      throw late("left", timeout);
    } finally {
      state.set(Step.OUTSIDE);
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
