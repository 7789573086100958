package io.cornerstone.recipes;

import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.internal.coordinator.Deadline;
import io.cornerstone.recipes.internal.coordinator.Futures;
import io.cornerstone.recipes.internal.coordinator.Scope;
import io.cornerstone.recipes.sync.Barrier;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** A {@link Barrier} of a {@link Coordinator}. It stays raised when this process ends. */
public final class CoordinatedBarrier {
  private final Scope scope;
  private final String name;
  private final Barrier barrier;

  CoordinatedBarrier(Scope scope, String name) {
    this.scope = scope;
    this.name = name;
    this.barrier = new Barrier(scope.client(), name);
  }

  /** Raises the barrier. Idempotent. */
  public void raise() throws InterruptedException {
    Futures.get(barrier.raise());
  }

  /** Lowers the barrier. Idempotent. */
  public void lower() throws InterruptedException {
    Futures.get(barrier.lower());
  }

  /** Waits until the barrier is not raised, also across outages. The timeout must be positive. */
  public void await(Duration timeout) throws InterruptedException, TimeoutException {
    Deadline deadline = Deadline.after(Timeouts.requirePositive(timeout));
    try {
      scope.await(barrier.await(), deadline);
    } catch (TimeoutException e) {
      throw new TimeoutException("barrier " + name + " was not lowered within " + timeout);
    }
  }

  /** The asynchronous recipe. */
  public Barrier async() {
    return barrier;
  }
}
