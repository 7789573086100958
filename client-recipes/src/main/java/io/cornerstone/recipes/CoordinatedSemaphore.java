package io.cornerstone.recipes;

import io.cornerstone.recipes.coordinator.internal.ClusterLock;
import io.cornerstone.recipes.coordinator.internal.Context;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.lock.Semaphore;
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
   * @param count from 1 to the number of permits, and at most {@link Semaphore#PERMITS_AT_ONCE_MAX}
   */
  public CoordinatedAccess taking(int count) {
    Arguments.requireInRange(count, 1, Math.min(permits, Semaphore.PERMITS_AT_ONCE_MAX), "permits");
    ClusterLock several = ClusterLock.semaphore(context, name, permits, count);
    return new CoordinatedAccess(context, several, several);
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
