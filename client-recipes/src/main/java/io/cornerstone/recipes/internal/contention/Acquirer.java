package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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
    return contender(held -> held, null).start();
  }

  /**
   * A request that has begun.
   *
   * @param key stands for it in the queue, and may not exist yet
   */
  public record Request<T>(Bytes key, CompletableFuture<T> hold) {}

  /** As {@link #acquire()}, for a caller that must tell its key from others of the session. */
  public Request<T> request() {
    ContenderKey key = new ContenderKey(session, rule);
    return new Request<>(key.key(), this.<T>contender(key, held -> held, null).start());
  }

  /** As {@link #acquire()}, and runs a short action when it first has to wait for others. */
  public CompletableFuture<T> acquire(Runnable whenBlocked) {
    Contender<T> contender = contender(held -> held, null);
    contender.whenBlocked(whenBlocked);
    return contender.start();
  }

  @Override
  public CompletableFuture<T> acquire(Duration timeout) {
    Arguments.requireWait(timeout);
    return contender(held -> held, null).start(timeout);
  }

  @Override
  public CompletableFuture<Optional<T>> tryAcquire() {
    return contender(Optional::of, Optional.<T>empty())
        .start(session.client().config().callTimeout());
  }

  private <R> Contender<R> contender(Function<T, R> whenAdmitted, @Nullable R whenBlocked) {
    return contender(new ContenderKey(session, rule), whenAdmitted, whenBlocked);
  }

  private <R> Contender<R> contender(
      ContenderKey key, Function<T, R> whenAdmitted, @Nullable R whenBlocked) {
    return new Contender<>(
        List.of(new JointAcquirer.Part(rule, key)),
        revision -> whenAdmitted.apply(hold.apply(key, revision)),
        whenBlocked);
  }
}
