package io.cornerstone.recipes;

import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.ephemeral.ContenderList;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.lock.internal.ClusterLock;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * A {@link Semaphore} of a {@link Coordinator}. Each call takes one permit, also a nested call of
 * the same thread.
 *
 * <pre>{@code
 * CoordinatedSemaphore uploads = coordinator.semaphore("uploads", 5);
 * uploads.run(Duration.ofSeconds(30), permit -> upload(files));
 * }</pre>
 */
public final class CoordinatedSemaphore extends CoordinatedAccess {
  private final Context context;
  private final String name;
  private final int permits;

  CoordinatedSemaphore(Context context, String name, int permits) {
    this(context, name, permits, ClusterLock.semaphore(context, name, permits, 1));
  }

  private CoordinatedSemaphore(Context context, String name, int permits, ClusterLock one) {
    super(context, one, one);
    this.context = context;
    this.name = name;
    this.permits = Arguments.requireInRange(permits, 1, Semaphore.PERMITS_MAX, "permits");
  }

  /**
   * This semaphore for calls that take several permits, all of them or none.
   *
   * @param count from 1 to the current number of permits, and at most {@link
   *     Semaphore#PERMITS_AT_ONCE_MAX}
   */
  public CoordinatedAccess taking(int count) {
    Arguments.requireInRange(
        count, 1, Math.min(permits(), Semaphore.PERMITS_AT_ONCE_MAX), "permits");
    ClusterLock several = ClusterLock.semaphore(context, name, permits, count);
    return new CoordinatedAccess(context, several, several);
  }

  /**
   * The number of permits that this instance applies, whether they are free or not: the last one
   * from {@link #setPermits}, or else the one that this object was created with. Sends no request.
   */
  public int permits() {
    return context.permitLimits().get(name, permits);
  }

  /**
   * Changes the number of permits for all semaphores of this name in the coordinator, earlier and
   * later ones, also for {@link #taking} and {@link #async}. The number replaces the one that they
   * were created with, and stays in memory until the coordinator closes. This method does not
   * block, and any thread can call it.
   *
   * <p>Holders keep their permits, and waiters their places. A waiter for more permits than the new
   * number fails with {@link IllegalArgumentException}, since it would block all behind it. Later
   * calls for that many permits fail too. A try that has already begun may use the old number.
   *
   * <p>The call affects no other instance, so drive it from a {@link CoordinatedConfig}. Each
   * instance applies its own number until it learns the new one. A change costs about three
   * transactions for each waiter.
   *
   * @param permits from 1 to {@link Semaphore#PERMITS_MAX}
   * @throws IllegalArgumentException if the number is outside of this range
   */
  public void setPermits(int permits) {
    Arguments.requireInRange(permits, 1, Semaphore.PERMITS_MAX, "permits");
    context.permitLimits().set(name, permits);
  }

  /** Reads the holders and the waiters, oldest first; see {@link CoordinatedLock#contenders}. */
  public List<ContenderStatus> contenders() throws InterruptedException {
    context.lifecycle().requireAdmitted();
    return context.get(ContenderList.read(context.client(), RecipeKind.SEMAPHORE, name));
  }

  /**
   * The asynchronous recipe for the current session. It ends with that session, so do not keep it.
   *
   * @throws TimeoutException if there is no session within the client's call timeout
   */
  public Semaphore async() throws InterruptedException, TimeoutException {
    return new Semaphore(context.waits().session(), name, permits);
  }
}
