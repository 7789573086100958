package io.cornerstone.recipes.lock;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.ContenderStatus;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.contention.Acquirer;
import io.cornerstone.recipes.internal.contention.Contention;
import io.cornerstone.recipes.internal.contention.JointAcquirer;
import io.cornerstone.recipes.internal.contention.PermitLimits;
import io.cornerstone.recipes.internal.ephemeral.ContenderList;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.hold.ScopedCall;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fair semaphore for any number of processes. They get permits in the order of their requests.
 *
 * <pre>{@code
 * Semaphore uploads = new Semaphore(session, "limits/uploads", 5);
 * try (Hold permit = uploads.acquire().join()) {
 *   upload(file);
 * }
 * }</pre>
 *
 * <p>When the session of a process ends, its permits become free. Until then, a dead process blocks
 * the permits that it held or asked for, and no others.
 *
 * <p>The number of permits can change in a deployment. Each contender applies its own number to the
 * requests before it, so there are never more holders than the highest number allows, and a process
 * logs the difference once. A request with a higher number can overtake one with a lower number.
 * With a session of a coordinator, the number from {@code CoordinatedSemaphore.setPermits} replaces
 * the one that this object was created with.
 *
 * <p><b>Tokens.</b> The {@linkplain Hold#fencingToken token} of a permit is its position in the
 * queue: unique, and greater for each later request. It is no fencing token, since holders with
 * different tokens work at the same time, and a resource that refuses smaller tokens would refuse
 * valid ones. A transaction that is guarded by the permit is safe.
 *
 * <p>The contenders are keys under the name and a slash, like those of a {@link Mutex}; do not use
 * one name for both. For threads, failures and cancelling see {@link Mutex}.
 */
public final class Semaphore {
  /** The greatest number of permits. */
  public static final int PERMITS_MAX = 10_000;

  /** The greatest number of permits in one request, which has a key for each. */
  public static final int PERMITS_AT_ONCE_MAX = 100;

  private final Session session;
  private final Rule rule;
  private final Contention<Hold> acquirer;

  /**
   * Creates a semaphore object for a session. Sends no request.
   *
   * @param name what contenders agree on; not empty
   * @param permits how many can be held at a time, from 1 to {@link #PERMITS_MAX}
   */
  public Semaphore(Session session, String name, int permits) {
    this.session = Objects.requireNonNull(session, "session");
    Arguments.requireInRange(permits, 1, PERMITS_MAX, "permits");
    this.rule = Rule.of(Arguments.requireName(name), permits, 1, PermitLimits.of(session));
    this.acquirer = new Acquirer<>(session, rule, OwnedKey::new);
  }

  /** Waits for a permit; see {@link Mutex#acquire()}. */
  public CompletableFuture<Hold> acquire() {
    return acquirer.acquire();
  }

  /** Waits for a permit for a limited time; see {@link Mutex#acquire(Duration)}. */
  public CompletableFuture<Hold> acquire(Duration timeout) {
    return acquirer.acquire(timeout);
  }

  /** Runs asynchronous work under one permit, and then releases it; see {@link Mutex#callAsync}. */
  public <T extends @Nullable Object> CompletableFuture<T> callAsync(
      Duration wait, Function<? super Hold, ? extends CompletionStage<T>> work) {
    return ScopedCall.start(() -> acquire(wait), work);
  }

  /**
   * Waits for several permits, and takes all of them or none; see {@link Mutex#acquire()}. They are
   * one hold. Later requests wait behind this one, even if there are enough permits for them, so it
   * cannot starve, and two such requests cannot deadlock.
   *
   * @param permits from 1 to the number of permits, and at most {@link #PERMITS_AT_ONCE_MAX}
   * @throws IllegalArgumentException if the number is outside of this range
   */
  public CompletableFuture<Hold> acquire(int permits) {
    return contentionFor(permits).acquire();
  }

  /**
   * Acquires a permit if one is free and no other contender waits; see {@link Mutex#tryAcquire}.
   */
  public CompletableFuture<Optional<Hold>> tryAcquire() {
    return acquirer.tryAcquire();
  }

  /**
   * As {@link #acquire(int)}, but waits for a limited time; empty after that.
   *
   * @param timeout zero takes the permits only if they are free, as {@link #tryAcquire()} does
   * @throws IllegalArgumentException if the number is out of range, or the timeout is negative
   */
  public CompletableFuture<Optional<Hold>> tryAcquire(int permits, Duration timeout) {
    Contention<Hold> contention = contentionFor(permits);
    if (Objects.requireNonNull(timeout, "timeout").isZero()) {
      return contention.tryAcquire();
    }
    CompletableFuture<Hold> acquired = contention.acquire(timeout);
    CompletableFuture<Optional<Hold>> result = new ParkingFuture<>();
    var _ =
        acquired.whenComplete((hold, failure) -> {
          if (failure instanceof TimeoutException) {
            result.complete(Optional.empty());
          } else if (failure != null) {
            result.completeExceptionally(Failures.unwrap(failure));
          } else if (!result.complete(Optional.of(hold))) {
            hold.release();
          }
        });
    var _ = result.whenComplete((hold, failure) -> acquired.cancel(true));
    return result;
  }

  /** The number of permits that this object applies, whether they are free or not. */
  public int permits() {
    return rule.current().permits();
  }

  /** Reads the holders and the waiters, oldest first. Writes nothing. */
  public CompletableFuture<List<ContenderStatus>> contenders() {
    return ContenderList.read(session.client(), RecipeKind.SEMAPHORE, rule.name());
  }

  private Contention<Hold> contentionFor(int permits) {
    int limit = permits();
    int max = Math.min(limit, PERMITS_AT_ONCE_MAX);
    Arguments.requireInRange(permits, 1, max, "the permits of one request");
    if (permits == 1) {
      return acquirer;
    }
    List<QueueRule> rules =
        Collections.nCopies(permits, Rule.of(rule.name(), limit, permits, rule.limits()));
    return new JointAcquirer(session.client(), () -> new SessionEntry(session, rules));
  }

  /** The value has the name, which tells the keys from those of a semaphore with a nested name. */
  private record Rule(
      String name,
      Bytes ownPrefix,
      Bytes value,
      int permits,
      int permitsWanted,
      PermitLimits limits)
      implements QueueRule {
    static Rule of(String name, int permits, int wanted, PermitLimits limits) {
      Bytes value = KeyParts.PERMITS.concat(Bytes.of(permits + " " + name));
      return new Rule(name, Bytes.of(name + "/"), value, permits, wanted, limits);
    }

    @Override
    public Optional<Subject> subject() {
      return Optional.of(new Subject(RecipeKind.SEMAPHORE, name));
    }

    @Override
    public QueueRule current() {
      int limit = limits.get(name, permits);
      return limit == permits ? this : of(name, limit, permitsWanted, limits);
    }

    @Override
    public boolean canChange() {
      return true;
    }

    @Override
    public Registration onChange(Runnable action) {
      return limits.onChange(name, action);
    }

    @Override
    public Optional<IllegalArgumentException> excess() {
      if (permitsWanted <= permits) {
        return Optional.empty();
      }
      return Optional.of(
          new IllegalArgumentException(
              Printable.of(
                  "the request is for %d permits, but setPermits has left the semaphore %s only %d"
                      .formatted(permitsWanted, name, permits))));
    }

    @Override
    public boolean isIdentifiedByValue() {
      return true;
    }

    @Override
    public boolean readsValues() {
      return true;
    }

    @Override
    public Optional<String> differenceFrom(Collection<KeyValue> rivals) {
      if (limits.isSet(name)) { // Holders keep their old number, and instances change one by one.
        return Optional.empty();
      }
      return rivals.stream()
          .map(KeyValue::value)
          .filter(other -> !other.equals(value) && other.startsWith(KeyParts.PERMITS))
          .findFirst()
          .map(other ->
              "the semaphore %s has %d permits here, and %s for another contender; each applies its own number"
                  .formatted(name, permits, KeyParts.permits(other)));
    }
  }
}
