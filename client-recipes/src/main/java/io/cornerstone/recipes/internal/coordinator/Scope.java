package io.cornerstone.recipes.internal.coordinator;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.contention.HeldWork;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.session.SessionKeeper;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions of a coordinator, and all that it has started and must close.
 *
 * <p>Callers add an entry first and check for closing afterwards; closing changes the state first
 * and reads the entries afterwards. So one of the two sides always sees the other. The same holds
 * for the end of the grace, until which a thread that is working can still wait and acquire.
 *
 * <pre>
 * OPEN   the first thread begins to close, and then owns the state   GRACE
 * GRACE  the work has ended, or half of the close timeout            GRACE_OVER
 * </pre>
 */
public final class Scope {
  private static final Logger LOG = LoggerFactory.getLogger(Scope.class);

  /** How often a wait for a session checks that the client is still open. */
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  private final Client client;
  private final SessionKeeper sessions;
  private final String instanceName;
  private final Duration closeTimeout;
  private final Deadline firstContact;
  private final AtomicReference<State> state = new AtomicReference<>(State.OPEN);
  private final Set<Wait> waits = ConcurrentHashMap.newKeySet();
  private final Set<Activity> activities = ConcurrentHashMap.newKeySet();
  private final ThreadLocal<Activity.Host> hosts = ThreadLocal.withInitial(Activity.Host::new);
  private final Set<Part> parts = ConcurrentHashMap.newKeySet();
  private final Map<Reference<?>, Part> partsByUser = new ConcurrentHashMap<>();
  private final ReferenceQueue<Object> collectedUsers = new ReferenceQueue<>();

  private enum State {
    OPEN,
    GRACE,
    GRACE_OVER
  }

  private record Wait(CompletableFuture<?> future, boolean isOfWork) {}

  /** The steps of closing, in their order. */
  public enum Phase {
    STOP,
    RESIGN,
    RELEASE,
    UNREGISTER
  }

  /** Something that is closed in a phase, unless it was closed before. */
  public final class Part implements Registration {
    private final Phase phase;
    private final Supplier<? extends CompletableFuture<?>> closer;

    private Part(Phase phase, Supplier<? extends CompletableFuture<?>> closer) {
      this.phase = phase;
      this.closer = closer;
    }

    /** Removes the part without closing it. */
    public void forget() {
      parts.remove(this);
    }

    @Override
    public void close() {
      CompletableFuture<?> closing = closer.get();
      var unused = closing.whenComplete((done, failure) -> forget());
      if (!Futures.awaitDoneUninterruptibly(closing, Deadline.after(closeTimeout))) {
        LOG.warn("closing has not ended within {}; it continues in the background", closeTimeout);
      }
    }
  }

  public Scope(SessionKeeper sessions, String instanceName, Duration closeTimeout) {
    this.client = sessions.client();
    this.sessions = sessions;
    this.instanceName = instanceName;
    this.closeTimeout = closeTimeout;
    this.firstContact = callDeadline();
  }

  public Client client() {
    return client;
  }

  public SessionKeeper sessions() {
    return sessions;
  }

  public String instanceName() {
    return instanceName;
  }

  public boolean isClosing() {
    return state.get() != State.OPEN;
  }

  public Deadline callDeadline() {
    return Deadline.after(client.config().callTimeout());
  }

  public void requireOpen() {
    if (isClosing()) {
      throw closed();
    }
  }

  /** Whether the calling thread runs a task, a job or a handler, or holds a lock or permits. */
  public boolean isWorking() {
    return hosts.get().isWorking();
  }

  /** As {@link #isWorking}, but false for a thread that only holds the view of a lock. */
  public boolean isInsideWork() {
    return isWorking() && HeldWork.isOnThisThread();
  }

  /** As {@link #requireOpen}, but admits a thread that is working until the grace ends. */
  void requireAdmitted() {
    if (refuses(isWorking())) {
      throw closed();
    }
  }

  private boolean refuses(boolean isOfWork) {
    return isOfWork ? state.get() == State.GRACE_OVER : isClosing();
  }

  private static IllegalStateException closed() {
    return new IllegalStateException("the coordinator is closed");
  }

  /** Adds something to close. The closer must be idempotent, and must not block. */
  @CanIgnoreReturnValue
  public Part add(Phase phase, Supplier<? extends CompletableFuture<?>> closer) {
    return add(phase, closer, isWorking());
  }

  Part add(Phase phase, Supplier<? extends CompletableFuture<?>> closer, boolean isOfWork) {
    Part part = new Part(phase, closer);
    parts.add(part);
    if (refuses(isOfWork && phase == Phase.RELEASE)) {
      part.forget();
      var unused = closer.get();
      throw closed();
    }
    return part;
  }

  /** Adds a listener, which is removed when closing begins. */
  @CanIgnoreReturnValue
  public Part addListener(Registration listener) {
    return add(
        Phase.STOP,
        () -> {
          listener.close();
          return CompletableFuture.completedFuture(null);
        });
  }

  /** As {@link #addListener(Registration)}, and keeps its source reachable until it is removed. */
  @CanIgnoreReturnValue
  public Part addListener(Registration listener, Object source) {
    return addListener(
        () -> {
          try {
            listener.close();
          } finally {
            Reference.reachabilityFence(source);
          }
        });
  }

  /**
   * Closes a part once its only user is unreachable; the part must not refer to that user. Later
   * calls of this method do the closing, so unused parts cannot pile up.
   */
  public void closeWhenUnused(Object user, Part part) {
    for (Reference<?> gone = collectedUsers.poll(); gone != null; gone = collectedUsers.poll()) {
      Part unusedPart = requireNonNull(partsByUser.remove(gone));
      unusedPart.forget();
      var unused = unusedPart.closer.get();
    }
    partsByUser.put(new PhantomReference<>(user, collectedUsers), part);
  }

  /** Reports that the calling thread begins work of the user. */
  public Activity begin() {
    Activity activity = hosts.get().begin();
    activities.add(activity);
    var unused = activity.ended().thenRun(() -> activities.remove(activity));
    return activity;
  }

  /**
   * Waits for a future. A timeout, an interrupt and closing cancel it. If the result arrives at the
   * same moment, it is returned, so that no hold is left without an owner.
   */
  @CanIgnoreReturnValue
  public <T> T await(CompletableFuture<T> future, Deadline deadline)
      throws InterruptedException, TimeoutException {
    Wait wait = new Wait(future, isWorking());
    waits.add(wait);
    try {
      if (refuses(wait.isOfWork())) {
        future.cancel(true);
      }
      if (!Futures.awaitDone(future, deadline) && future.cancel(true)) {
        throw new TimeoutException("not done within " + deadline.timeout());
      }
    } catch (InterruptedException e) {
      if (future.cancel(true)) {
        throw e;
      }
      Thread.currentThread().interrupt();
    } finally {
      waits.remove(wait);
    }
    try {
      return future.join();
    } catch (CancellationException | CompletionException e) {
      requireAdmitted();
      if (e.getCause() instanceof TimeoutException late) {
        throw late;
      }
      throw Futures.unchecked(e);
    }
  }

  /** Waits for a future without a time limit. */
  @CanIgnoreReturnValue
  public <T> T await(CompletableFuture<T> future) throws InterruptedException {
    try {
      return await(future, Deadline.never());
    } catch (TimeoutException e) {
      throw new IllegalStateException("a wait without a limit has timed out", e);
    }
  }

  /**
   * Waits for the start of something that continues in the background: for one call timeout, or
   * without a session for what is left of the first call timeout of the coordinator.
   */
  public void settle(CompletableFuture<?> start) throws InterruptedException {
    boolean isDone =
        Futures.awaitDone(start, sessions.current().isPresent() ? callDeadline() : firstContact);
    if (isDone) {
      await(start);
    }
  }

  /** As {@link #settle}, and closes what was started if that throws. */
  public void settleOrClose(CompletableFuture<?> start, Registration started)
      throws InterruptedException {
    try {
      settle(start);
    } catch (InterruptedException | RuntimeException e) {
      started.close();
      throw e;
    }
  }

  /** Waits for a session that has not ended. */
  public Session session(Deadline deadline) throws InterruptedException, TimeoutException {
    while (true) {
      requireAdmitted();
      Optional<Session> current = sessions.current();
      if (current.isPresent()) {
        return current.get();
      }
      if (deadline.leftNanos() == 0) {
        throw new TimeoutException("no session with the cluster within " + deadline.timeout());
      }
      Futures.get(client.diagnose()); // Fails if the client is closed.
      CompletableFuture<Boolean> opened = new CompletableFuture<>();
      long nanos = Math.min(deadline.leftNanos(), PROBE_INTERVAL.toNanos());
      Registration listening =
          sessions.onSession(
              session -> {
                if (!session.state().isFinal()) {
                  opened.complete(true);
                }
              });
      try {
        await(opened.completeOnTimeout(false, nanos, TimeUnit.NANOSECONDS));
      } finally {
        listening.close();
      }
    }
  }

  /** Waits for a session for at most one call timeout. */
  public Session session() throws InterruptedException, TimeoutException {
    return session(callDeadline());
  }

  /** Waits for a request that needs a session, and repeats it with the next one after a loss. */
  public <T> T withSession(
      Function<Session, ? extends CompletableFuture<? extends T>> request, Deadline deadline)
      throws InterruptedException, TimeoutException {
    while (true) {
      try {
        return await(request.apply(session(deadline)), deadline);
      } catch (SessionExpiredException e) {
        LOG.debug("the session ended during a wait, which continues with the next one", e);
      }
    }
  }

  /** Refuses new work. Returns true for the one caller that must then call {@link #close}. */
  public boolean beginClosing() {
    return state.compareAndSet(State.OPEN, State.GRACE);
  }

  /** Closes everything except the client, within the close timeout. */
  public void close() {
    Deadline grace = Deadline.after(closeTimeout.dividedBy(2));
    Deadline interrupted = Deadline.after(closeTimeout.dividedBy(4).multipliedBy(3));
    Deadline end = Deadline.after(closeTimeout);
    CompletableFuture<?> stopped = closeAll(Phase.STOP);
    cancelRefusedWaits();
    while (isWorkRunning() && grace.leftNanos() > 0) { // Work can begin further work.
      Futures.awaitDoneUninterruptibly(workEnded(), grace);
    }
    state.set(State.GRACE_OVER);
    activities.forEach(Activity::interrupt);
    cancelRefusedWaits();
    Futures.awaitDoneUninterruptibly(workEnded(), interrupted);
    awaitCluster(stopped, interrupted); // Acknowledgements of the last items.
    awaitCluster(closeAll(Phase.RESIGN), end);
    awaitCluster(closeAll(Phase.RELEASE), end);
    awaitCluster(closeAll(Phase.UNREGISTER), end);
    if (isWorkRunning()) {
      LOG.warn("work ignores its interrupt; what it holds stays held until the session expires");
      sessions.detach();
    } else {
      boolean hasSession = sessions.current().isPresent();
      CompletableFuture<Void> revoked = sessions.closeAsync();
      if (hasSession) {
        Futures.awaitDoneUninterruptibly(revoked, end);
      }
    }
  }

  private void cancelRefusedWaits() {
    waits.stream()
        .filter(wait -> refuses(wait.isOfWork()))
        .forEach(wait -> wait.future().cancel(true));
  }

  private boolean isWorkRunning() {
    return activities.stream().anyMatch(Activity::runsElsewhere);
  }

  private CompletableFuture<?> workEnded() {
    return CompletableFuture.allOf(
        activities.stream()
            .filter(Activity::runsElsewhere)
            .map(Activity::ended)
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<?> closeAll(Phase phase) {
    return CompletableFuture.allOf(
        parts.stream()
            .filter(part -> part.phase == phase)
            .map(part -> part.closer.get())
            .toArray(CompletableFuture<?>[]::new));
  }

  private void awaitCluster(CompletableFuture<?> requests, Deadline deadline) {
    if (sessions.current().isPresent()) {
      Futures.awaitDoneUninterruptibly(requests, deadline);
    }
  }
}
