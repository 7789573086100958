package io.cornerstone.recipes.lock;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.Names;
import io.cornerstone.recipes.internal.contention.Acquirer;
import io.cornerstone.recipes.internal.contention.OwnedKey;
import io.cornerstone.recipes.internal.contention.QueueRule;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A fair semaphore with a fixed number of permits for any number of processes. They get permits in
 * the order of their requests.
 *
 * <pre>{@code
 * Semaphore uploads = new Semaphore(session, "limits/uploads", 5);
 * try (Hold permit = uploads.acquire().join()) {
 *   upload(file);
 * }
 * }</pre>
 *
 * <p>When the session of a process ends, its permits become free. All processes must use the same
 * number of permits, since the cluster does not store it. The contenders are keys under the name
 * and a slash, like those of a {@link Mutex}; do not use one name for both. For threads, failures
 * and cancelling see {@link Mutex}.
 */
public final class Semaphore {
  /** The greatest number of permits. Each request reads that many keys at most. */
  public static final int PERMITS_MAX = 10_000;

  private final Acquirer<Hold> acquirer;

  /**
   * Creates a semaphore object for a session. Sends no request.
   *
   * @param name what contenders agree on; not empty
   * @param permits how many can be held at a time, from 1 to {@link #PERMITS_MAX}
   */
  public Semaphore(Session session, String name, int permits) {
    Objects.requireNonNull(session, "session");
    if (permits < 1 || permits > PERMITS_MAX) {
      throw new IllegalArgumentException(
          "permits must be from 1 to " + PERMITS_MAX + ": " + permits);
    }
    Bytes prefix = Bytes.of(Names.requireName(name) + "/");
    this.acquirer = new Acquirer<>(session, new Rule(prefix, permits), OwnedKey::new);
  }

  /** Waits for a permit; see {@link Mutex#acquire()}. */
  public CompletableFuture<Hold> acquire() {
    return acquirer.acquire();
  }

  /** Waits for a permit for a limited time; see {@link Mutex#acquire(Duration)}. */
  public CompletableFuture<Hold> acquire(Duration timeout) {
    return acquirer.acquire(timeout);
  }

  /**
   * Acquires a permit if one is free and no other contender waits; see {@link Mutex#tryAcquire}.
   */
  public CompletableFuture<Optional<Hold>> tryAcquire() {
    return acquirer.tryAcquire();
  }

  private record Rule(Bytes ownPrefix, int permits) implements QueueRule {}
}
