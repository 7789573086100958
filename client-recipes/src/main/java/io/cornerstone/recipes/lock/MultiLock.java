package io.cornerstone.recipes.lock;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.contention.Contention;
import io.cornerstone.recipes.internal.contention.JointAcquirer;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.ScopedCall;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.shared.Describer;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Several {@link Mutex} names that are locked together, all or none of them.
 *
 * <pre>{@code
 * MultiLock accounts = new MultiLock(session, List.of("accounts/7", "accounts/12"));
 * try (Hold hold = accounts.acquire().join()) {
 *   transfer(hold);
 * }
 * }</pre>
 *
 * <p>The order of the names does not matter, and there are no deadlocks: one transaction joins all
 * queues at the same position. A waiting request lets others go first if they nest these locks. It
 * also does so if a holder takes over two seconds while others wait behind the request. It then
 * joins all queues again at their ends. The hold is lost when any of the names is lost. For
 * threads, failures and cancelling see {@link Mutex}.
 */
public final class MultiLock {
  /** The greatest number of names; a server accepts 128 operations in a request by default. */
  public static final int NAMES_MAX = 100;

  private final Contention<Hold> contention;

  /**
   * Creates a lock object for a session. Sends no request.
   *
   * @param names from 1 to {@link #NAMES_MAX} names; duplicates are ignored
   */
  public MultiLock(Session session, Collection<String> names) {
    requireNonNull(session, "session");
    Bytes value = ContenderNames.describeOneOfSeveral(Describer.of(session).instanceName());
    List<QueueRule> rules =
        requireNonNull(names, "names").stream()
            .distinct()
            .map(name -> QueueRule.exclusive(RecipeKind.LOCK, Arguments.requireName(name), value))
            .toList();
    if (rules.isEmpty() || rules.size() > NAMES_MAX) {
      throw new IllegalArgumentException(
          "there must be from 1 to " + NAMES_MAX + " names: " + rules.size());
    }
    this.contention = new JointAcquirer(session.client(), () -> new SessionEntry(session, rules));
  }

  /** Waits until all names are free for this contender; see {@link Mutex#acquire()}. */
  public CompletableFuture<Hold> acquire() {
    return contention.acquire();
  }

  /** Waits for a limited time; see {@link Mutex#acquire(Duration)}. */
  public CompletableFuture<Hold> acquire(Duration timeout) {
    return contention.acquire(timeout);
  }

  /**
   * Runs asynchronous work under all names, and then releases them; see {@link Mutex#callAsync}.
   */
  public <T extends @Nullable Object> CompletableFuture<T> callAsync(
      Duration wait, Function<? super Hold, ? extends CompletionStage<T>> work) {
    return ScopedCall.start(() -> acquire(wait), work);
  }

  /** Locks only if all names are free at this moment; see {@link Mutex#tryAcquire}. */
  public CompletableFuture<Optional<Hold>> tryAcquire() {
    return contention.tryAcquire();
  }
}
