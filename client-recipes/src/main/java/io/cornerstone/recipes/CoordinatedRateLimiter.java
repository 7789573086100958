package io.cornerstone.recipes;

import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.layout.Rate;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.meters.Meters;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.limiter.internal.LatestRates;
import io.cornerstone.recipes.limiter.internal.Limiter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/**
 * A rate that all instances share, such as the quota of a partner's API. Thread-safe.
 *
 * <pre>{@code
 * CoordinatedRateLimiter quota = coordinator.rateLimiter("partner", 5, Duration.ofSeconds(1));
 * quota.acquire();
 * upload(files);
 * }</pre>
 *
 * <p>In any period, all instances together get at most a burst, and the permits of the rate for
 * that period plus 100 ms plus the difference of their clocks. The callers of one process are
 * served in order. No permit is granted without the cluster, and none is given back. A slow answer
 * of the cluster can lose a saved permit.
 *
 * <p>A new rate from {@link Coordinator#rateLimiter} applies at once to all objects of that name in
 * the coordinator. It does not refill the burst, but a higher rate credits the earlier idle time at
 * that rate. A caller that waits for more permits than the new burst gets {@link
 * IllegalArgumentException}.
 */
public final class CoordinatedRateLimiter {
  private final Context context;
  private final String name;
  private final LatestRates.Entry rate; // The same for all objects of this name.

  /** All objects of one name share a line of callers, and one request at a time. */
  private final SharedStates.Handle<Limiter> shared;

  CoordinatedRateLimiter(Context context, String name, Rate latest) {
    this.context = context;
    this.name = Arguments.requireName(name);
    this.rate = LatestRates.of(context.sessions(), name, latest);
    this.shared =
        context
            .states()
            .handle(
                List.of(Limiter.class, name),
                () -> new Limiter(context.client(), name, rate::get, this::keepOpen));
    if (rate.set(latest)) {
      shared.get().onRateChanged();
    }
  }

  private void keepOpen() {
    var _ = shared.use();
  }

  /** Waits for a permit, also through an outage. */
  public void acquire() throws InterruptedException {
    acquire(1);
  }

  /**
   * Waits for several permits at once, also through an outage.
   *
   * @param permits from 1 to the burst
   */
  public void acquire(int permits) throws InterruptedException {
    context.waits().await(request(permits, Deadline.never(context.client())));
  }

  /** As {@link #tryAcquire(int, Duration)}, for one permit that is free now. */
  public boolean tryAcquire() throws InterruptedException {
    return tryAcquire(1, Duration.ZERO);
  }

  /** As {@link #tryAcquire(int, Duration)}, for one permit. */
  public boolean tryAcquire(Duration timeout) throws InterruptedException {
    return tryAcquire(1, timeout);
  }

  /**
   * Waits for permits for a limited time, and returns whether they were granted. Returns false as
   * soon as it is known that they would come later, and then spends none.
   *
   * @param permits from 1 to the burst
   * @param timeout zero to take only permits that are free now. A timeout below a second is
   *     extended, up to a second, while the cluster has not answered.
   */
  public boolean tryAcquire(int permits, Duration timeout) throws InterruptedException {
    Arguments.requireWait(timeout);
    Deadline deadline = Deadline.after(timeout, context.client());
    try {
      return context.waits().await(request(permits, deadline), deadline.withAttempt());
    } catch (TimeoutException e) {
      return false;
    }
  }

  private CompletableFuture<Boolean> request(int permits, Deadline deadline) {
    Rate current = rate.get();
    if (permits < 1 || permits > current.burst()) {
      throw Limiter.notInBurst(current, permits);
    }
    context.lifecycle().requireAdmitted();
    CompletableFuture<Boolean> granted =
        shared.during(limiter -> limiter.acquire(permits, deadline));
    Meters.request(
        context.client(),
        () -> List.of(new Subject(RecipeKind.RATE_LIMITER, name)),
        granted,
        false);
    return granted;
  }
}
