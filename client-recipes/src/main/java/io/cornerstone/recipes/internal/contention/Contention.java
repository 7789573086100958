package io.cornerstone.recipes.internal.contention;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The three ways to acquire a lock, permit or leadership. {@link io.cornerstone.recipes.lock.Mutex}
 * describes them.
 *
 * @param <T> the hold
 */
public interface Contention<T> {
  /** Waits until the session ends. */
  CompletableFuture<T> acquire();

  /** Waits for a limited time. */
  CompletableFuture<T> acquire(Duration timeout);

  /** Does not wait for other contenders. */
  CompletableFuture<Optional<T>> tryAcquire();
}
