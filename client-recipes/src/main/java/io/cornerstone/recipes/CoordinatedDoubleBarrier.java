package io.cornerstone.recipes;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.coordinator.internal.Context;
import io.cornerstone.recipes.coordinator.internal.NameUse;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.sync.DoubleBarrier;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One member of a {@link DoubleBarrier} of a {@link Coordinator}. It enters and leaves once per
 * round. A member that loses its session after the entry counts as having left. Entering and
 * leaving take several requests, so a timeout below a second counts as one second.
 *
 * <pre>{@code
 * CoordinatedDoubleBarrier step = coordinator.doubleBarrier("barriers/step", 3);
 * step.enter(Duration.ofMinutes(1)); // Returns when all three have entered.
 * compute();
 * step.leave(Duration.ofMinutes(1)); // Returns when all three have left.
 * }</pre>
 */
public final class CoordinatedDoubleBarrier {
  private final Context context;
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

  CoordinatedDoubleBarrier(Context context, String name, int members) {
    Arguments.requirePositive(members, "members");
    this.context = context;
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
    Deadline deadline = context.deadline(timeout).withAttempt();
    if (!state.compareAndSet(Step.OUTSIDE, Step.ENTERING)) {
      throw new IllegalStateException("double barrier " + name + " was entered already");
    }
    State next = Step.OUTSIDE;
    try (Registration unused = context.names().claim(name, NameUse.DOUBLE_BARRIER)) {
      next =
          context
              .waits()
              .withSession(
                  deadline,
                  session -> {
                    context.names().sampleOthers(name, NameUse.DOUBLE_BARRIER);
                    DoubleBarrier barrier = new DoubleBarrier(session, name, members);
                    context.waits().await(barrier.enter(), deadline);
                    return new Inside(barrier);
                  });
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
    Deadline deadline = context.deadline(timeout).withAttempt();
    if (!(state.get() instanceof Inside inside) || !state.compareAndSet(inside, Step.LEAVING)) {
      return;
    }
    try {
      context.waits().await(inside.barrier().leave(), deadline);
    } catch (TimeoutException e) {
      throw late("left", timeout);
    } finally {
      state.set(Step.OUTSIDE);
    }
  }

  private TimeoutException late(String step, Duration timeout) {
    return new TimeoutException(
        "double barrier %s was not %s by all %s members within %s"
            .formatted(name, step, members, Durations.text(timeout)));
  }

  /**
   * The asynchronous recipe for the current session. It ends with that session, so do not keep it.
   *
   * @throws TimeoutException if there is no session within the client's call timeout
   */
  public DoubleBarrier async() throws InterruptedException, TimeoutException {
    return new DoubleBarrier(context.waits().session(), name, members);
  }
}
