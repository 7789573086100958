package io.cornerstone.recipes.internal.coordinator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.shared.SharedStates;
import io.cornerstone.recipes.internal.work.RunningWork;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * All that a coordinator has started, and the order in which it is closed. Thread-safe.
 *
 * <pre>
 * OPEN           the first thread begins to close, and then owns the state   UNREGISTERING
 *                the same, without a registered service                      GRACE
 * UNREGISTERING  consumers have had time to see that                         GRACE
 * GRACE          the work has ended, or half of the close timeout            GRACE_OVER
 * </pre>
 *
 * <p>While UNREGISTERING the instance still serves all calls. In the GRACE, only a thread that is
 * working can wait and acquire.
 */
public final class Lifecycle {
  private static final Log LOG = Log.of(Lifecycle.class);

  /** For the calls that consumers have sent before they saw the instance go. */
  private static final Duration DRAIN_MAX = Duration.ofMillis(500);

  private final Client client;
  private final SessionKeeper sessions;
  private final RunningWork work;
  private final Duration closeTimeout;
  private volatile State state = State.OPEN;
  private volatile boolean isCloseAnnounced;

  @GuardedBy("this")
  private final Set<Runnable> closingListeners = new LinkedHashSet<>();

  @GuardedBy("this")
  private final Set<Part> parts = new LinkedHashSet<>();

  /** The calls that wait for the cluster. The value is true if the caller runs work. */
  @GuardedBy("this")
  private final Map<CompletableFuture<?>, Boolean> waits = new LinkedHashMap<>();

  private enum State {
    OPEN,
    UNREGISTERING,
    GRACE,
    GRACE_OVER
  }

  /** The steps of closing, in their order. */
  public enum Phase {
    /** Instances of services, so that no caller is sent here. */
    UNREGISTER,
    /** Listeners, workers and leaders. */
    STOP,
    /** Items that wait in memory. Closing waits for them also while there is no session. */
    FLUSH,
    /** Locks and permits. */
    RELEASE,
    /** Members of groups and other keys, whose absence may start the work elsewhere. */
    LEAVE
  }

  public static IllegalStateException closed() {
    return new IllegalStateException("the coordinator is closed");
  }

  /** Something that is closed in a phase, unless it was closed before. */
  public final class Part implements Registration {
    private final Phase phase;
    private final Supplier<? extends CompletableFuture<?>> closer;

    private volatile boolean isOpenTerm; // See endTerms.

    private Part(Phase phase, Supplier<? extends CompletableFuture<?>> closer) {
      this.phase = phase;
      this.closer = closer;
    }

    /** Removes the part without closing it. */
    public void forget() {
      synchronized (Lifecycle.this) {
        parts.remove(this);
      }
    }

    @CanIgnoreReturnValue
    private CompletableFuture<?> closeAsync() {
      isOpenTerm = false;
      return closer.get().whenComplete((done, failure) -> forget());
    }

    @Override
    public void close() {
      if (!Deadline.after(closeTimeout, client).awaitUninterruptibly(closeAsync())) {
        LOG.warn(
            "closing has not ended within {}; it continues in the background",
            Durations.text(closeTimeout));
      }
    }
  }

  Lifecycle(SessionKeeper sessions, RunningWork work, Duration closeTimeout) {
    this.client = sessions.client();
    this.sessions = sessions;
    this.work = work;
    this.closeTimeout = closeTimeout;
  }

  /** Returns the life cycle of the coordinator that has these sessions. */
  public static Lifecycle of(SessionKeeper sessions) {
    return SessionAccess.get()
        .attachment(
            sessions,
            Lifecycle.class,
            () -> {
              throw new IllegalArgumentException("these are not the sessions of a coordinator");
            });
  }

  public Duration closeTimeout() {
    return closeTimeout;
  }

  public void announceClose() {
    List<Runnable> listeners;
    synchronized (this) {
      isCloseAnnounced = true;
      listeners = List.copyOf(closingListeners);
      closingListeners.clear();
    }
    listeners.forEach(Runnable::run);
  }

  /**
   * Runs a short action once, as soon as the closing has begun or was announced. A recipe uses it
   * to tell the other instances that this one takes no new work.
   */
  public Registration whenClosing(Runnable action) {
    synchronized (this) {
      if (!isCloseAnnounced) {
        closingListeners.add(action);
        return () -> forget(action);
      }
    }
    action.run();
    return () -> {};
  }

  private synchronized void forget(Runnable closingListener) {
    closingListeners.remove(closingListener);
  }

  /** Also true while the instance still serves all calls. */
  public boolean hasBegunClosing() {
    return isCloseAnnounced || state != State.OPEN;
  }

  public boolean isClosing() {
    return refuses(false);
  }

  public boolean isGraceOver() {
    return refuses(true);
  }

  public void requireOpen() {
    if (isClosing()) {
      throw closed();
    }
  }

  /** As {@link #requireOpen}, but admits a thread that is working until the grace ends. */
  public void requireAdmitted() {
    if (isClosing() && refuses(work.includesCaller())) {
      throw closed();
    }
  }

  private boolean refuses(boolean isOfWork) {
    return state.compareTo(isOfWork ? State.GRACE_OVER : State.GRACE) >= 0;
  }

  /** Adds something to close. The closer must be idempotent, and must not block. */
  @CanIgnoreReturnValue
  public Part add(Phase phase, Supplier<? extends CompletableFuture<?>> closer) {
    return add(phase, closer, false);
  }

  /** Calls the closer and throws if it is too late. */
  public Part add(Phase phase, Supplier<? extends CompletableFuture<?>> closer, boolean isOfWork) {
    Part part = new Part(phase, closer);
    synchronized (this) {
      if (phase == Phase.UNREGISTER ? state == State.OPEN : !refuses(isOfWork)) {
        parts.add(part);
        return part;
      }
    }
    var _ = closer.get();
    throw closed();
  }

  /** Adds work to stop. The result waits for the stop, unless the work itself closes it. */
  public Registration addWork(
      Supplier<? extends CompletableFuture<?>> closer, BooleanSupplier includesCaller) {
    return handleOf(add(Phase.STOP, closer), includesCaller);
  }

  /**
   * As {@link #addWork}, for a worker of items or timers.
   *
   * @param returnWaiting runs {@linkplain #whenClosing when the closing is announced}, since no
   *     item that was taken ahead can start then
   */
  public Registration addWorker(
      Runnable returnWaiting,
      Supplier<? extends CompletableFuture<?>> closer,
      BooleanSupplier includesCaller) {
    Registration announcement = whenClosing(returnWaiting);
    return addWork(
        () -> {
          announcement.close();
          return closer.get();
        },
        includesCaller);
  }

  /**
   * As {@link #addWork}, for a leader or the owner of partitions, whose work lasts until it is told
   * to stop.
   */
  public Registration addTerms(
      Supplier<? extends CompletableFuture<?>> closer, BooleanSupplier includesCaller) {
    Part part = add(Phase.STOP, closer);
    part.isOpenTerm = true;
    return handleOf(part, includesCaller);
  }

  /**
   * Closes the parts of {@link #addTerms} ahead of all others, while a framework still has what
   * their code needs. Waits for them at most for the close timeout, unless work calls it.
   */
  public void endTerms() {
    CompletableFuture<?>[] ends =
        partsOf(Phase.STOP).stream()
            .filter(part -> part.isOpenTerm)
            .map(Part::closeAsync)
            .toArray(CompletableFuture<?>[]::new);
    if (!work.includesCaller()) {
      Deadline.after(closeTimeout, client).awaitUninterruptibly(ParkingFuture.allOf(ends));
    }
  }

  private static Registration handleOf(Part part, BooleanSupplier includesCaller) {
    return () -> {
      if (includesCaller.getAsBoolean()) {
        part.closeAsync();
      } else {
        part.close();
      }
    };
  }

  /** Adds a listener, which is removed when the work is stopped. */
  @CanIgnoreReturnValue
  public Part addListener(Registration listener) {
    return add(
        Phase.STOP,
        () -> {
          listener.close();
          return ParkingFuture.completedFuture(null);
        });
  }

  /** Cancels a future as soon as the calling thread may no longer wait for it. */
  public Registration cancelOnClose(CompletableFuture<?> future) {
    return cancelOnClose(future, work.includesCaller());
  }

  /** Runs a short action as soon as the closing refuses such a caller. */
  public Registration onRefusal(boolean isOfWork, Runnable action) {
    CompletableFuture<Void> refused = new ParkingFuture<>();
    var _ = refused.whenComplete((never, cancelled) -> action.run());
    return cancelOnClose(refused, isOfWork);
  }

  private Registration cancelOnClose(CompletableFuture<?> future, boolean isOfWork) {
    synchronized (this) {
      waits.put(future, isOfWork);
    }
    if (refuses(isOfWork)) {
      future.cancel(true);
    }
    return () -> {
      synchronized (this) {
        waits.remove(future);
      }
    };
  }

  /** Returns true for the one caller that must then call {@link #close}. */
  public synchronized boolean beginClosing() {
    if (state != State.OPEN) {
      return false;
    }
    state = partsOf(Phase.UNREGISTER).isEmpty() ? State.GRACE : State.UNREGISTERING;
    return true;
  }

  /** Closes everything except the client, within the close timeout. */
  public void close() {
    Deadline grace = share(2);
    Deadline interrupted = share(3);
    Deadline end = share(4);
    announceClose();
    if (state == State.UNREGISTERING) {
      unregister();
    }
    var _ = closeAll(Phase.STOP);
    cancelRefusedWaits();
    work.awaitEnd(grace);
    state = State.GRACE_OVER;
    work.interruptAll();
    cancelRefusedWaits();
    work.awaitEnd(interrupted);

    // Once more, for work that has called System.exit meanwhile.
    awaitCluster(closeAll(Phase.STOP), interrupted);
    interrupted.awaitUninterruptibly(closeAll(Phase.FLUSH));
    awaitCluster(
        ParkingFuture.allOf(closeAll(Phase.RELEASE), SharedStates.of(sessions).close()), end);
    awaitCluster(closeAll(Phase.LEAVE), end);
    work.awaitSpared(end);
    for (RunningWork.Activity lock : work.forgotten()) {
      LOG.warn("a task has ended and has not unlocked {}; closing releases it", lock);
    }
    List<String> running = work.elsewhere();
    if (!running.isEmpty()) {
      LOG.warn(
          "work ignores its interrupt, or an unlock is missing;"
              + " what it holds stays held until the session expires: {}",
          running);
      sessions.detach();
    } else {
      boolean hasSession = sessions.current().isPresent();
      CompletableFuture<Void> revoked = sessions.closeAsync();
      if (hasSession) {
        end.awaitUninterruptibly(revoked);
      }
    }
  }

  private Deadline share(int quarters) {
    return Deadline.after(closeTimeout.dividedBy(4).multipliedBy(quarters), client);
  }

  private void unregister() {
    awaitCluster(closeAll(Phase.UNREGISTER), share(1));
    Duration drain = Collections.min(List.of(DRAIN_MAX, closeTimeout.dividedBy(10)));
    awaitCluster(new ParkingFuture<>(), Deadline.after(drain, client));
    state = State.GRACE;
  }

  private void cancelRefusedWaits() {
    Map<CompletableFuture<?>, Boolean> current;
    synchronized (this) {
      current = new LinkedHashMap<>(waits);
    }
    current.forEach((future, isOfWork) -> {
      if (refuses(isOfWork)) {
        future.cancel(true);
      }
    });
  }

  private synchronized List<Part> partsOf(Phase phase) {
    return parts.stream().filter(part -> part.phase == phase).toList();
  }

  private CompletableFuture<?> closeAll(Phase phase) {
    return ParkingFuture.allOf(
        partsOf(phase).stream()
            .map(part -> part.closer.get())
            .toArray(CompletableFuture<?>[]::new));
  }

  private void awaitCluster(CompletableFuture<?> requests, Deadline deadline) {
    if (sessions.current().isPresent()) {
      deadline.awaitUninterruptibly(requests);
    }
  }
}
