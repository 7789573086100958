package io.cornerstone.recipes.lock;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.contention.Acquirer;
import io.cornerstone.recipes.internal.contention.Contention;
import io.cornerstone.recipes.internal.contention.JointAcquirer;
import io.cornerstone.recipes.internal.contention.WaitNotes;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.Contenders;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.hold.ReleaseRequests;
import io.cornerstone.recipes.internal.hold.ScopedCall;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A fair lock for any number of processes: they get it in the order of their requests.
 *
 * <pre>{@code
 * Mutex mutex = new Mutex(session, "locks/report");
 * try (Hold hold = mutex.acquire(Duration.ofSeconds(5)).join()) {
 *   client.txn().guardedBy(hold).then(Op.put("report/last", "done")).commit().join();
 * }
 * }</pre>
 *
 * <p>The lock is not reentrant: each call of {@code acquire} is a separate contender, even within
 * one session. {@link #asLock} returns a lock that is reentrant per thread. A release wakes at most
 * a few waiters, however many there are. Without contention, acquiring the lock takes one request
 * and releasing it another.
 *
 * <p><b>Names.</b> The contenders of lock {@code a} are the keys {@code a/<lease>-<number>}, with
 * the id of their session's lease in hexadecimal, in the order of their create revisions. etcd's
 * own lock ({@code etcdctl lock a}, the lock service of the server, and {@code concurrency.Mutex}
 * in Go) uses {@code a/<lease>}: both contend for one name and exclude each other. This class only
 * counts keys of these two forms that are attached to the lease in their name. Other keys under
 * {@code a/}, such as data or a lock {@code a/b}, do not block lock {@code a}. etcd's own lock, in
 * contrast, waits for every older key under {@code a/}.
 *
 * <p>A process that was suspended can lose the lock and continue without noticing. Therefore, write
 * the results in a transaction {@linkplain io.cornerstone.client.txn.Txn#guardedBy guarded by the
 * hold}, or let the resource check the {@linkplain Hold#fencingToken fencing token}.
 *
 * <p>Thread-safe. To stop waiting, cancel the future that {@code acquire} returned; this removes
 * the contender from the queue. Otherwise the lock is acquired later, and held until the session
 * ends. If {@code cancel} returns false, the lock was already acquired and must be released. {@link
 * #callAsync} takes care of both cases.
 */
public final class Mutex {
  private final Session session;
  private final String name;
  private final QueueRule rule;
  private final Contention<Hold> contention;

  /**
   * Creates a lock object for a session. Sends no request.
   *
   * @param name what contenders agree on; not empty
   */
  public Mutex(Session session, String name) {
    this(session, name, "");
  }

  /**
   * Creates a lock object with a description, which other processes can read.
   *
   * @param name what contenders agree on; not empty
   * @param description returned by {@link #contenders}; for example host and process id
   */
  public Mutex(Session session, String name, String description) {
    this.session = requireNonNull(session, "session");
    this.name = Arguments.requireName(name);
    this.rule =
        QueueRule.exclusive(
            RecipeKind.LOCK, name, Bytes.of(requireNonNull(description, "description")));
    this.contention = new Acquirer<>(session, rule, OwnedKey::new);
  }

  private Mutex(Mutex mutex, Supplier<JointAcquirer.Entry> entries) {
    this.session = mutex.session;
    this.name = mutex.name;
    this.rule = mutex.rule;
    this.contention = new JointAcquirer(session.client(), entries);
  }

  /**
   * Returns the same lock with a minimum time: after this process has acquired it, others have to
   * wait for at least that time, even if it is released or lost earlier. For jobs that several
   * hosts start at the same time and that must run once: the minimum must exceed the difference of
   * their clocks.
   *
   * <p>Costs a lease for each request, and replaces {@link #withDelayAfterLoss}. A waiter whose
   * session ends can also fail with {@link io.cornerstone.client.EtcdException}.
   *
   * @param minimum whole seconds, raised by the server to its minimum (2 s by default)
   * @throws IllegalArgumentException if the time is not positive, or exceeds about 285 years
   */
  public Mutex withMinimumHold(Duration minimum) {
    Arguments.requireTtl(minimum, "minimum");
    return new Mutex(this, () -> AfterHold.minimum(session, rule, minimum));
  }

  /**
   * Returns the same lock with a delay: if this process loses it without a release, others have to
   * wait for this additional time. For resources that cannot check a {@linkplain Hold#fencingToken
   * fencing token} and may still receive requests of the former holder.
   *
   * <p>Costs a lease for each request, and replaces {@link #withMinimumHold}. A waiter whose
   * session ends can also fail with {@link io.cornerstone.client.EtcdException}.
   *
   * @throws IllegalArgumentException if the delay is not positive, or exceeds about 190 years
   */
  public Mutex withDelayAfterLoss(Duration delay) {
    Arguments.requirePositive(delay, "delay");
    TimeLimits.requireAtMost(delay, AfterHold.DELAY_MAX, "delay");
    return new Mutex(this, () -> AfterHold.delay(session, rule, delay));
  }

  /**
   * Waits for the lock until the session ends. Leader changes, lost connections and overload do not
   * end the wait.
   *
   * <p>Fails with {@link io.cornerstone.recipes.session.SessionExpiredException} when the session
   * has ended, and with {@link io.cornerstone.client.EtcdException} when the cluster refuses the
   * request.
   */
  public CompletableFuture<Hold> acquire() {
    return contention.acquire();
  }

  /**
   * Waits for the lock for a limited time; then fails with {@link TimeoutException}, and no longer
   * contends. The cause of that exception is the last failure of a request, if there was one. A
   * timeout below a second includes one attempt: it is extended, up to a second, until the cluster
   * has answered.
   *
   * @throws IllegalArgumentException if the timeout is negative
   */
  public CompletableFuture<Hold> acquire(Duration timeout) {
    return contention.acquire(timeout);
  }

  /**
   * Waits for the lock as {@link #acquire(Duration)} does, starts the work, and releases the lock
   * when the stage of the work completes. It also releases the lock if the work throws or returns
   * null. The work must neither block nor release the hold.
   *
   * <pre>{@code
   * mutex.callAsync(Duration.ofSeconds(5), hold -> sendReport()).orTimeout(30, TimeUnit.SECONDS);
   * }</pre>
   *
   * <p>The result completes after the release, with the outcome of the work. It fails with {@link
   * io.cornerstone.recipes.HoldLostException} if the lock was not guaranteed until the end of the
   * work. If the work has failed too, the result can have its exception instead. After successful
   * work, the result also fails if the cluster refuses the {@linkplain Hold#release release}, but
   * not if the session ends during the release. {@link io.cornerstone.recipes.Coordinator#close}
   * does not wait for the work, even if the session is the coordinator's.
   *
   * <p>Completing the result early, as {@code cancel} and {@code orTimeout} do, withdraws the wait.
   * Work that has begun is never cancelled, and keeps the lock until it ends; it can learn of a
   * loss from {@link Hold#onLost}. Put a timeout on the result. On the stage of the work, it would
   * release the lock while the work goes on.
   *
   * @param wait limits only the wait for the lock
   * @throws IllegalArgumentException if the wait is negative
   */
  public <T extends @Nullable Object> CompletableFuture<T> callAsync(
      Duration wait, Function<? super Hold, ? extends CompletionStage<T>> work) {
    return ScopedCall.start(() -> acquire(wait), work);
  }

  /**
   * Takes the lock if it is free at this moment; empty if there is another contender. Fails with
   * {@link TimeoutException} if the cluster does not answer within the client's call timeout.
   */
  public CompletableFuture<Optional<Hold>> tryAcquire() {
    return contention.tryAcquire();
  }

  /**
   * Returns the hold that the previous process of a {@linkplain Session#resume resumed} session
   * had; empty if it did not hold the lock. Removes the contenders of that process that were still
   * waiting.
   */
  public CompletableFuture<Optional<Hold>> resume() {
    Bytes prefix = Bytes.of(name + "/");
    return Contenders.read(session.client(), prefix, kv -> kv)
        .thenApply(kvs -> resume(prefix, kvs));
  }

  private Optional<Hold> resume(Bytes prefix, List<KeyValue> contenders) {
    Optional<Hold> held = Optional.empty();
    for (int i = 0; i < contenders.size(); i++) {
      KeyValue kv = contenders.get(i);
      String suffix = kv.key().substring(prefix.size()).utf8();
      if (!kv.lease().equals(session.leaseId())
          || !SessionAccess.get().isInherited(session, suffix)) {
        continue;
      }
      WaitNotes.deleteAll(session, name);
      ContenderKey place = ContenderKey.existing(session, prefix, kv.key());
      if (i == 0) {
        held = Optional.of(new OwnedKey(place, kv.createRevision()));
      } else {
        place.abandon();
      }
    }
    return held;
  }

  /**
   * Returns the holder of the lock, followed by the waiting contenders in their order. Empty if the
   * lock is free.
   */
  public CompletableFuture<List<ContenderView>> contenders() {
    // A contender with a minimum hold or a delay has two keys with the same create revision.
    return Contenders.read(session.client(), Bytes.of(name + "/"), ContenderView::of)
        .thenApply(contenders ->
            IntStream.range(0, contenders.size())
                .filter(i ->
                    i == 0
                        || contenders.get(i).fencingToken() != contenders.get(i - 1).fencingToken())
                .mapToObj(contenders::get)
                .toList());
  }

  /**
   * Asks the current holder to release the lock. The holder receives the request through {@link
   * Hold#onReleaseRequested}. If it does not release the lock within the grace period, it loses the
   * lock. Does nothing if the lock is free. A holder of this session is asked like any other.
   *
   * <p>The grace period starts when the request is stored. After it, a live holder stops its work
   * and deletes its key by itself. The key of any other holder stays for one TTL of its session,
   * since it may still rely on the lock. The future completes when the key is gone.
   *
   * @param reason a text for the holder
   * @param grace how long the holder may take; positive
   * @return true if the lock was free or the holder released it; false if the holder lost it
   */
  public CompletableFuture<Boolean> requestRelease(String reason, Duration grace) {
    return ReleaseRequests.send(session, Bytes.of(name + "/"), new ReleaseRequest(reason, grace));
  }

  /**
   * This lock as a {@link java.util.concurrent.locks.Lock}, reentrant per thread, for code that
   * expects one. See {@link MutexLock} for what the interface cannot express.
   */
  public MutexLock asLock() {
    return new MutexLock(this, session, name);
  }
}
