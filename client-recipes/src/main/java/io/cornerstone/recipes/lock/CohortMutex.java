package io.cornerstone.recipes.lock;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.contention.Acquirer;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.hold.ScopedCall;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A lock that the threads of one process hand to each other without a request. For short, frequent
 * holds. The threads must share one object, which is one contender for the {@link Mutex} of the
 * same name, so both classes exclude each other.
 *
 * <pre>{@code
 * CohortMutex mutex = new CohortMutex(session, "locks/ledger");
 * try (Hold hold = mutex.acquire().join()) {
 *   hold.call(() -> appendToLedger());
 * }
 * }</pre>
 *
 * <p><b>Fairness.</b> Processes take turns in the order of their requests. In its turn, a process
 * admits its callers in the order of their calls, ahead of other processes that asked earlier. The
 * turn ends with the first release at which no caller waits or its time is over. So each process
 * ahead of a waiter delays it by at most that time and one hold.
 *
 * <p><b>Tokens.</b> All holds of one turn have the same key and {@linkplain Hold#fencingToken
 * token}, which is greater than those of all earlier turns and {@code Mutex} holds. A resource must
 * accept a token that equals the greatest it has seen. Tokens and guards therefore fence off other
 * processes, but not the previous holder in the same turn: a guarded transaction that was built
 * before a release can take effect until the turn ends. Wait for its result before the release.
 *
 * <p>Thread-safe and not reentrant. Waits are cancelled, and fail, as those of {@link Mutex}.
 */
public final class CohortMutex {
  private static final Duration TURN_DEFAULT = Duration.ofMillis(20);

  private final Cohort cohort;

  /**
   * Creates a lock object with turns of 20 ms. Sends no request.
   *
   * @param name what contenders agree on; not empty
   */
  public CohortMutex(Session session, String name) {
    this(session, name, TURN_DEFAULT);
  }

  /**
   * Creates a lock object. Sends no request.
   *
   * @param name what contenders agree on; not empty
   * @param turn for how long after it has got the lock this process may hand it to its own callers
   * @throws IllegalArgumentException if the turn is not positive
   */
  public CohortMutex(Session session, String name, Duration turn) {
    requireNonNull(session, "session");
    Arguments.requirePositive(turn, "turn");
    QueueRule rule = QueueRule.exclusive(RecipeKind.LOCK, Arguments.requireName(name), Bytes.EMPTY);
    this.cohort =
        new Cohort(session.client(), name, new Acquirer<>(session, rule, OwnedKey::new), turn);
  }

  /** Waits for the lock until the session ends. See {@link Mutex#acquire()}. */
  public CompletableFuture<Hold> acquire() {
    return cohort.acquire();
  }

  /**
   * Waits for the lock for a limited time; then fails with {@link
   * java.util.concurrent.TimeoutException}, and no longer contends.
   *
   * @throws IllegalArgumentException if the timeout is negative
   */
  public CompletableFuture<Hold> acquire(Duration timeout) {
    return cohort.acquire(timeout);
  }

  /** Runs asynchronous work under the lock, and then releases it; see {@link Mutex#callAsync}. */
  public <T extends @Nullable Object> CompletableFuture<T> callAsync(
      Duration wait, Function<? super Hold, ? extends CompletionStage<T>> work) {
    return ScopedCall.start(() -> acquire(wait), work);
  }

  /**
   * Takes the lock if it is free at this moment; empty if there is another contender, in this
   * process or another. See {@link Mutex#tryAcquire}.
   */
  public CompletableFuture<Optional<Hold>> tryAcquire() {
    return cohort.tryAcquire();
  }
}
