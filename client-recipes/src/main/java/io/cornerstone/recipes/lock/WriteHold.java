package io.cornerstone.recipes.lock;

import io.cornerstone.recipes.Hold;
import java.util.concurrent.CompletableFuture;

/** A {@link ReadWriteLock} that is held for writing. */
public interface WriteHold extends Hold {
  /**
   * Turns this writer into a reader. No other writer can acquire the lock in between, and the
   * readers that wait right after this one acquire it too. Release the same hold later.
   *
   * <p>First stops the work in {@link #call} and {@link #callAsync}, and waits for its end, as
   * {@link #release} does. Completes when the cluster has stored the change. Further calls have no
   * effect. Fails with {@link io.cornerstone.recipes.HoldLostException} if the lock is lost, or if
   * the caller is work that an earlier call has stopped and still waits for.
   */
  CompletableFuture<Void> downgrade();
}
