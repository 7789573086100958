package io.cornerstone.recipes.lock.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.Holders;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.lock.CohortMutex;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.lock.internal.LockLine.Share;
import io.cornerstone.recipes.lock.internal.thread.BlockingLock;
import io.cornerstone.recipes.lock.internal.thread.LocalObstacle;
import io.cornerstone.recipes.lock.internal.thread.LockSource;
import io.cornerstone.recipes.lock.internal.thread.NestedWaits;
import io.cornerstone.recipes.lock.internal.thread.ThreadHabits.Tracker;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One kind of lock or permits in the cluster, acquired with the sessions of a coordinator. */
public final class ClusterLock implements LockSource<Acquisition> {
  private static final String READ_LOCK = "read lock";

  private final Context context;
  private final String kind;
  private final List<String> names; // Sorted.
  private final NameUse use;
  private final Request request;
  private final LockLine line;

  /** A request with one session. */
  private interface Request {
    /**
     * @param timeout how long to wait for others; zero for a try. The caller cancels the request
     *     when it has passed, and after one attempt at the earliest.
     */
    Answer<?> send(Session session, Duration timeout);
  }

  /**
   * The pending result of a request. It keeps the original future of the recipe, because only
   * cancelling that one ends the request.
   */
  record Answer<V>(CompletableFuture<V> future, Function<V, Optional<? extends Hold>> hold) {}

  private ClusterLock(
      Context context, String kind, String name, NameUse use, Request request, Share share) {
    this(context, kind, List.of(Arguments.requireName(name)), use, request, share);
  }

  private ClusterLock(
      Context context, String kind, List<String> names, NameUse use, Request request, Share share) {
    this.context = context;
    this.kind = kind;
    this.names = names;
    this.use = use;
    this.request = request;
    this.line = new LockLine(context, kind, names, use, share);
  }

  public static ClusterLock mutex(Context context, String name) {
    Function<Session, Mutex> mutex = session -> new Mutex(session, name, context.instanceName());
    return lock(
        context,
        name,
        request(mutex, Mutex::tryAcquire, Mutex::acquire, Mutex::acquire),
        Share.Fixed.EXCLUSIVE);
  }

  /** The mutexes with these names, which are sorted and distinct. */
  public static ClusterLock several(Context context, List<String> names) {
    Function<Session, MultiLock> all = session -> new MultiLock(session, names);
    Request request = request(all, MultiLock::tryAcquire, MultiLock::acquire, MultiLock::acquire);
    return new ClusterLock(context, "locks", names, NameUse.LOCK, request, Share.Fixed.EXCLUSIVE);
  }

  /** A mutex that the threads of this process hand to each other. */
  public static ClusterLock cohort(Context context, String name) {
    Function<Session, CohortMutex> shared =
        session ->
            context
                .states()
                .handle(
                    List.of(CohortMutex.class, session, name), () -> new CohortMutex(session, name))
                .get();
    return lock(
        context,
        name,
        request(shared, CohortMutex::tryAcquire, CohortMutex::acquire, CohortMutex::acquire),
        Share.Fixed.COHORT);
  }

  private static ClusterLock lock(Context context, String name, Request request, Share share) {
    return new ClusterLock(context, "lock", name, NameUse.LOCK, request, share);
  }

  public static ClusterLock read(Context context, String name) {
    Function<Session, ReadWriteLock> lock = session -> new ReadWriteLock(session, name);
    Request read =
        request(
            lock,
            ReadWriteLock::tryAcquireRead,
            ReadWriteLock::acquireRead,
            ReadWriteLock::acquireRead);
    return new ClusterLock(
        context, READ_LOCK, name, NameUse.READ_WRITE_LOCK, read, Share.Fixed.READ);
  }

  public static ClusterLock write(Context context, String name) {
    Function<Session, ReadWriteLock> lock = session -> new ReadWriteLock(session, name);
    Request write =
        request(
            lock,
            ReadWriteLock::tryAcquireWrite,
            ReadWriteLock::acquireWrite,
            ReadWriteLock::acquireWrite);
    return new ClusterLock(
        context, "write lock", name, NameUse.READ_WRITE_LOCK, write, Share.Fixed.EXCLUSIVE);
  }

  /** Takes {@code count} permits of a semaphore that has {@code permits}. */
  public static ClusterLock semaphore(Context context, String name, int permits, int count) {
    return new ClusterLock(
        context,
        "semaphore",
        name,
        NameUse.SEMAPHORE,
        (session, timeout) ->
            new Answer<>(
                new Semaphore(session, name, permits).tryAcquire(count, timeout), hold -> hold),
        new Share.Permits(permits, count));
  }

  private static <R, H extends Hold> Request request(
      Function<Session, R> recipes,
      Function<R, CompletableFuture<Optional<H>>> attempt,
      Function<R, CompletableFuture<H>> wait,
      BiFunction<R, Duration, CompletableFuture<H>> shortWait) {
    return (session, timeout) -> {
      R recipe = recipes.apply(session);
      if (timeout.isZero()) {
        return new Answer<Optional<H>>(attempt.apply(recipe), hold -> hold);
      }
      // Only a wait that can end before the caller cancels it needs a timer.
      boolean isShort = timeout.compareTo(Timeouts.ATTEMPT) < 0;
      return new Answer<H>(
          isShort ? shortWait.apply(recipe, timeout) : wait.apply(recipe), Optional::of);
    };
  }

  @Override
  public Acquisition acquire(Deadline deadline) throws InterruptedException, TimeoutException {
    return line.await(
            deadline,
            () -> send(deadline::left, deadline.withAttempt(), Tracker.NONE, Acquisition::new))
        .orElseThrow(TimeoutException::new);
  }

  @Override
  public Optional<Acquisition> tryAcquire(Deadline limit)
      throws InterruptedException, TimeoutException {
    return line.attempt(
        limit, () -> send(() -> Duration.ZERO, limit, Tracker.NONE, Acquisition::new));
  }

  /** As {@link #acquire}, for a hold that belongs to no thread. */
  public DetachedHold acquireDetached(Deadline deadline)
      throws InterruptedException, TimeoutException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Registration wait = beginWait();
    try (wait) {
      return line.await(deadline, () -> sendDetached(deadline::left, deadline.withAttempt()))
          .orElseThrow(TimeoutException::new);
    }
  }

  /** As {@link #tryAcquire}, for a hold that belongs to no thread. */
  public Optional<DetachedHold> tryAcquireDetached(Deadline limit)
      throws InterruptedException, TimeoutException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return line.attempt(limit, () -> sendDetached(() -> Duration.ZERO, limit));
  }

  private Optional<DetachedHold> sendDetached(Supplier<Duration> timeout, Deadline limit)
      throws InterruptedException, TimeoutException {
    Tracker tracker = use == NameUse.LOCK ? context.habits().track() : Tracker.NONE;
    Keeper<DetachedHold> keeper =
        (same, title, hold, claim) -> new DetachedHold(same, title, hold, claim, tracker);
    Optional<DetachedHold> acquired = send(timeout, limit, tracker, keeper);
    acquired.ifPresent(hold -> OpenHolds.of(context).add(this, hold));
    return acquired;
  }

  /** Requests for several names wait only for plain locks, so other kinds are not reported. */
  private @Nullable NestedWaits nestedWaits() {
    Session session = use == NameUse.LOCK ? context.sessions().current().orElse(null) : null;
    return session == null ? null : NestedWaits.of(session);
  }

  /** Takes over a hold and the claim of its names. */
  private interface Keeper<T> {
    T keep(Context context, String title, Hold hold, Registration claim);
  }

  private <T> Optional<T> send(
      Supplier<Duration> timeout, Deadline limit, Tracker tracker, Keeper<T> keeper)
      throws InterruptedException, TimeoutException {
    Registration name = claimName();
    Slot held = new Slot();
    Registration claim =
        () -> {
          held.close();
          name.close();
        };
    Optional<T> acquired = Optional.empty();
    try {
      acquired =
          context
              .waits()
              .withSession(limit, session -> await(request(session, timeout.get()), limit))
              .map(hold -> keeper.keep(context, title(), hold, claim));
      NestedWaits waits = acquired.isPresent() ? nestedWaits() : null;
      if (waits != null) {
        held.put(waits.hold(names, tracker));
      }
      return acquired;
    } finally {
      if (acquired.isEmpty()) {
        claim.close();
      }
    }
  }

  Registration claimName() {
    return context.names().claim(names, use);
  }

  Answer<?> request(Session session, Duration timeout) {
    for (String name : names) {
      context.names().sampleOthers(name, use);
    }
    return request.send(session, timeout);
  }

  private <V> Optional<? extends Hold> await(Answer<V> answer, Deadline limit)
      throws InterruptedException, TimeoutException {
    return answer.hold().apply(context.waits().await(answer.future(), limit));
  }

  boolean isShared() {
    return kind.equals(READ_LOCK);
  }

  /**
   * Whether a thread that holds the other lock would wait for itself if it asked for this one.
   * Semaphores are left out, since their permits are not reentrant.
   */
  boolean overlaps(ClusterLock held) {
    return use != NameUse.SEMAPHORE && sharesNameWith(held);
  }

  boolean sharesNameWith(ClusterLock held) {
    return use == held.use
        && !Collections.disjoint(names, held.names)
        && context.equals(held.context);
  }

  /** Whether a holder of the other lock, which overlaps this one, has all of its names. */
  boolean isPartOf(ClusterLock held) {
    return held.names.containsAll(names);
  }

  /** Whether a new request would wait for what the calling thread holds of this reentrant lock. */
  public boolean isBlockedByCaller(BlockingLock<?> lock) {
    return lock.isHeldByCaller() && (!isShared() || lock.localHolder().isPresent());
  }

  @Override
  public Registration beginWait() {
    AsyncEntry held = AsyncEntry.findHere(this);
    if (held != null && !(held.isShared() && isShared())) {
      throw new IllegalStateException(
          "a blocking call would wait forever for %s, which its coroutine holds; use withLockSuspending for both, or neither"
              .formatted(Printable.of(title())));
    }
    Optional<String> kept = OpenHolds.of(context).keptObstacleTo(this);
    if (kept.isPresent()) { // A lock and a cohort lock of one name do not enter each other.
      throw new IllegalStateException(
          "this call would wait for %s, but %s; use either lock or cohortLock for that name"
              .formatted(Printable.of(title()), kept.get()));
    }
    NestedWaits waits = nestedWaits();
    return waits == null ? new Slot() : waits.await(names);
  }

  @Override
  public String whyHeld() {
    return OpenHolds.of(context).keptObstacleTo(this).map(cause -> "; " + cause).orElse("");
  }

  /** False for permits. */
  public boolean isLock() {
    return use != NameUse.SEMAPHORE;
  }

  /** Whether one thread holds it alone. Readers and permits do not order writes to a database. */
  public boolean isExclusive() {
    return isLock() && !isShared();
  }

  @Override
  public boolean release(Acquisition acquisition) {
    return acquisition.release();
  }

  @Override
  public boolean downgrade(Acquisition acquisition) {
    return acquisition.downgrade();
  }

  @Override
  public void abandon(Acquisition acquisition) {
    acquisition.releaseAsync();
  }

  @Override
  public void awaitTurn(CompletableFuture<?> turn, Deadline deadline)
      throws InterruptedException, TimeoutException {
    context.waits().await(turn, deadline);
  }

  @Override
  public Client client() {
    return context.client();
  }

  @Override
  public String title() {
    return kind + " " + (names.size() == 1 ? names.get(0) : String.join(", ", names));
  }

  @Override
  public Hold hold(Acquisition acquisition) {
    return acquisition.hold();
  }

  @Override
  public boolean isClosed() {
    return context.states().isClosed();
  }

  /** The error for a wait that has timed out. Reads the holder if the cluster answers. */
  public TimeoutException late(Duration timeout, Optional<LocalObstacle> local)
      throws InterruptedException {
    String obstacle =
        local.isPresent()
            ? local.get().describe(names.size() == 1 ? "it" : "one of them", context.instanceName())
            : Holders.describe(context, names, use);
    return new TimeoutException(
        Printable.of(
            title()
                + (names.size() == 1 ? " was" : " were")
                + " not acquired within "
                + Durations.text(timeout)
                + ": "
                + obstacle
                + OpenHolds.of(context)
                    .describeOldest(this)
                    .map(origin -> "; " + origin)
                    .orElse("")));
  }
}
