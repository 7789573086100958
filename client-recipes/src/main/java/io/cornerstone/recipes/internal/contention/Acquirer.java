package io.cornerstone.recipes.internal.contention;

import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Acquires a lock, permit or leadership that needs one key.
 *
 * @param <T> the hold
 */
public final class Acquirer<T> implements Contention<T> {
  private final Session session;
  private final QueueRule rule;
  private final BiFunction<ContenderKey, Long, T> hold;

  /**
   * @param hold makes the hold from its key and the key's create revision
   */
  public Acquirer(Session session, QueueRule rule, BiFunction<ContenderKey, Long, T> hold) {
    this.session = session;
    this.rule = rule;
    this.hold = hold;
  }

  @Override
  public CompletableFuture<T> acquire() {
    return Contender.waiting(session, rule, hold).start();
  }

  @Override
  public CompletableFuture<T> acquire(Duration timeout) {
    Timeouts.requirePositive(timeout);
    return Contender.waiting(session, rule, hold).start(timeout);
  }

  @Override
  public CompletableFuture<Optional<T>> tryAcquire() {
    return Contender.trying(session, rule, hold).start(session.client().config().callTimeout());
  }
}
