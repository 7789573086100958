package io.cornerstone.recipes;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.coordinator.NoSession;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.sync.Barrier;
import io.cornerstone.recipes.sync.internal.barrier.Lowering;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A {@link Barrier} of a {@link Coordinator}. It stays raised when this process ends.
 *
 * <pre>{@code
 * CoordinatedBarrier migration = coordinator.barrier("barriers/migration");
 * migration.raise(); // In the instance that migrates.
 * compute();
 * migration.lower();
 *
 * migration.await(Duration.ofMinutes(10)); // In the other instances.
 * }</pre>
 */
public final class CoordinatedBarrier {
  private final Context context;
  private final String name;
  private final Barrier barrier;

  CoordinatedBarrier(Context context, String name) {
    this.context = context;
    this.name = name;
    this.barrier = new Barrier(context.client(), name);
  }

  /** Raises the barrier. Idempotent. */
  public void raise() throws InterruptedException {
    change(barrier::raise);
  }

  /** Lowers the barrier. Idempotent. */
  public void lower() throws InterruptedException {
    change(barrier::lower);
  }

  private void change(Supplier<CompletableFuture<Void>> request) throws InterruptedException {
    Registration claim = context.names().claim(name, NameUse.BARRIER);
    try (claim) {
      context.get(request.get());
    }
  }

  /**
   * Waits until the barrier is not raised, also across outages. The timeout may be zero; below a
   * second, it is extended until the cluster has answered once.
   */
  public void await(Duration timeout) throws InterruptedException, TimeoutException {
    Deadline deadline = context.deadline(timeout);
    CompletableFuture<Void> seenRaised = new ParkingFuture<>();
    Lowering lowering = new Lowering();
    CompletableFuture<Void> lowered =
        RangeFollower.await(
            context.client(),
            KeyRange.single(name),
            keys -> {
              if (!keys.isEmpty()) {
                seenRaised.complete(null);
              }
              return lowering.test(keys);
            },
            lowering::forget);
    Timeouts.limitWait(
        context.client(),
        lowered,
        timeout,
        seenRaised,
        () -> lowered.completeExceptionally(new TimeoutException()));
    try {
      context.waits().await(lowered, deadline.withAttempt());
    } catch (TimeoutException e) {
      throw NoSession.timeout(
          context.sessions(),
          "barrier " + name + " was not lowered within " + Durations.text(timeout));
    }
  }

  /** The asynchronous recipe. */
  public Barrier async() {
    return barrier;
  }
}
