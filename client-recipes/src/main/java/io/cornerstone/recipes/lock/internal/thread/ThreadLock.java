package io.cornerstone.recipes.lock.internal.thread;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.FairGate;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Threads;
import io.cornerstone.recipes.lock.internal.thread.LockOwners.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * A lock of the cluster that belongs to a thread, and is reentrant. For an exclusive lock, the
 * threads of a process first pass a gate, so only one of them contends in the cluster. For a shared
 * one each thread has its own contender, except that a writer reads under the hold that it has.
 *
 * @param <A> one acquisition
 */
public final class ThreadLock<A> implements Lock, KeepableLock<A> {
  private static final Log LOG = Log.of(ThreadLock.class);
  private static final Duration LIFE_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final LockSource<A> source;
  private final LockOwners<A> owners;
  private final boolean isShared;

  ThreadLock(LockSource<A> source, LockOwners<A> owners, boolean isShared) {
    this.source = source;
    this.owners = owners;
    this.isShared = isShared;
  }

  /** A lock for which one thread of this process contends at a time. */
  public static <A> ThreadLock<A> exclusive(LockSource<A> source) {
    return new ThreadLock<>(source, new LockOwners<>(), false);
  }

  /** A lock whose source orders the threads of this process itself. */
  public static <A> ThreadLock<A> ungated(LockSource<A> source) {
    return new ThreadLock<>(source, new LockOwners<>(), true);
  }

  @Override
  @CanIgnoreReturnValue
  public A acquire(Deadline deadline) throws InterruptedException, TimeoutException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Owner<A> owner = caller();
    if (owner != null) {
      if (!isShared && !owner.isExclusive) {
        throw new IllegalStateException(
            "a thread that holds the read lock would wait forever for "
                + Printable.of(source.title()));
      }
      return count(owner);
    }
    Registration wait = source.beginWait();
    try (wait) {
      if (!isShared) {
        source.awaitTurn(owners.gate.enter(), deadline);
      }
      try {
        return own(source.acquire(deadline));
      } finally {
        passOnUnlessOwned();
      }
    }
  }

  @Override
  public Optional<A> tryAcquire(Deadline limit) throws InterruptedException, TimeoutException {
    Owner<A> owner = caller();
    if (owner != null) {
      return isShared || owner.isExclusive ? Optional.of(count(owner)) : Optional.empty();
    }
    if (!isShared && !owners.gate.tryEnter()) {
      return Optional.empty();
    }
    try {
      return source.tryAcquire(limit).map(this::own);
    } finally {
      passOnUnlessOwned();
    }
  }

  private @Nullable Owner<A> caller() {
    Owner<A> owner = owners.byThread.get(Thread.currentThread());
    return owner == null || owner.isOver ? null : owner;
  }

  private void passOnUnlessOwned() {
    if (!isShared && caller() == null) {
      owners.gate.leave();
    }
  }

  private A own(A acquisition) {
    Owner<A> owner = new Owner<>(acquisition, !isShared, !isShared, List.of(this));
    register(owner);
    if (owner.hasPassedGate) {
      owners.holdAtGate = source.hold(acquisition);
    }
    return count(owner);
  }

  @Override
  public Registration adopt(A acquisition) {
    Owner<A> owner = new Owner<>(acquisition, !isShared, false, List.of(this));
    owner.enter(isShared);
    register(owner);
    return () -> remove(owner);
  }

  void register(Owner<A> owner) {
    owners.byThread.put(owner.thread, owner);
  }

  private A count(Owner<A> owner) {
    owner.enter(isShared);
    return owner.acquisition;
  }

  /** The acquisition of the calling thread, which must hold this side of the lock. */
  public A current() {
    return requireOwner().acquisition;
  }

  Owner<A> requireOwner() {
    Owner<A> owner = caller();
    if (owner == null || !owner.hasEntered(isShared)) {
      throw new IllegalMonitorStateException(
          "the calling thread does not hold " + Printable.of(source.title()));
    }
    return owner;
  }

  @Override
  public boolean release(A acquisition) {
    return leave(requireOwner());
  }

  @Override
  public List<KeptEntry> keep() {
    Owner<A> owner = requireOwner();
    owner.enter(isShared);
    watchCaller();
    return List.of(() -> leave(owner));
  }

  private boolean leave(Owner<A> owner) {
    return switch (owner.leave(isShared)) {
      case STAY -> true;
      case DOWNGRADE -> downgrade(owner);
      case RELEASE -> releaseInCluster(owner);
    };
  }

  private boolean releaseInCluster(Owner<A> owner) {
    if (owner.lifeCheck != null) {
      owner.lifeCheck.close();
    }
    try {
      return source.release(owner.acquisition);
    } finally {
      remove(owner);
    }
  }

  private boolean downgrade(Owner<A> owner) {
    try {
      return source.downgrade(owner.acquisition);
    } finally {
      leaveGate(owner);
    }
  }

  void remove(Owner<A> owner) {
    boolean wasOwner = false;
    for (ThreadLock<A> lock : owner.locks) {
      wasOwner |= lock.owners.byThread.remove(owner.thread, owner);
    }
    if (wasOwner) {
      leaveGate(owner);
    }
  }

  private void leaveGate(Owner<A> owner) {
    if (owner.giveUpGate()) {
      owners.holdAtGate = null;
      owners.gate.leave();
    }
  }

  @Override
  public Optional<FairGate> gate() {
    return isShared ? Optional.empty() : Optional.of(owners.gate);
  }

  @Override
  public Registration recordAtGate(Hold hold) {
    if (isShared) {
      return () -> {};
    }
    owners.holdAtGate = hold;
    return () -> owners.holdAtGate = null;
  }

  @Override
  public boolean isHeldByCaller() {
    return caller() != null;
  }

  @Override
  public Optional<Thread> localHolder() {
    return owners.byThread.values().stream()
        .filter(owner -> owner.isExclusive)
        .map(owner -> owner.thread)
        .findAny();
  }

  @Override
  public Optional<LocalObstacle> obstacleInCluster() {
    return owners.byThread.values().stream()
        .filter(owner -> owner.isExclusive && source.hold(owner.acquisition).isHeld())
        .findAny()
        .map(owner -> LocalObstacle.heldBy(owner.thread));
  }

  @Override
  public Optional<LocalObstacle> obstacle() {
    Hold hold = isShared ? null : owners.holdAtGate;
    if (hold == null || hold.isHeld()) {
      return obstacleInCluster();
    }
    String work =
        owners.byThread.values().stream()
            .filter(owner -> source.hold(owner.acquisition).equals(hold))
            .findAny()
            .map(owner -> "the thread " + owner.thread.getName())
            .orElse("the asynchronous work");
    return Optional.of(new LocalObstacle.FormerHolder(work, hold));
  }

  @Override
  public void lock() {
    Threads.uninterruptibly(() -> {
      lockInterruptibly();
      return true;
    });
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    if (hasCallerLost()) {
      throw new HoldLostException(
          source.title() + " is lost or no longer guaranteed; unlock it before locking it again");
    }
    try {
      acquire(Deadline.never(source.client()));
    } catch (TimeoutException e) {
      throw new IllegalStateException("a wait without a limit has timed out", e);
    }
    watchCaller();
  }

  /** An interrupt must not cancel the request: its key would block the next attempt. */
  @Override
  public boolean tryLock() {
    Deadline limit = Deadline.ofRequest(source.client()).uninterruptible();
    return Threads.uninterruptibly(() -> tryLock(limit, false));
  }

  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return time > 0
        ? tryLock(Deadline.after(Duration.ofNanos(unit.toNanos(time)), source.client()), true)
        : tryLock(Deadline.ofRequest(source.client()), false);
  }

  private boolean tryLock(Deadline limit, boolean waitsForOthers) throws InterruptedException {
    if (hasCallerLost()) {
      return false;
    }
    try {
      if (waitsForOthers) {
        acquire(limit);
      } else if (tryAcquire(limit).isEmpty()) {
        return false;
      }
    } catch (TimeoutException e) {
      return false;
    }
    watchCaller();
    return true;
  }

  private boolean hasCallerLost() {
    Owner<A> owner = caller();
    return owner != null && !source.hold(owner.acquisition).isHeld();
  }

  /** A user of the view can miss the unlock. The timer also keeps a held lock reachable. */
  private void watchCaller() {
    Owner<A> owner = requireOwner();
    if (owner.lifeCheck == null) {
      owner.lifeCheck = new Slot();
      checkLife(owner, owner.lifeCheck);
    }
  }

  private void checkLife(Owner<A> owner, Slot timer) {
    if (!owners.byThread.containsKey(owner.thread)) {
      return;
    }
    if (!owner.thread.isAlive()) {
      LOG.warn(
          "the thread {} has ended without unlocking {}, which is released now",
          owner.thread.getName(),
          source.title());
      owner.isOver = true;
      source.abandon(owner.acquisition);
      remove(owner);
    } else if (!source.isClosed()) {
      timer.put(
          Environment.of(source.client())
              .after(LIFE_CHECK_INTERVAL, () -> checkLife(owner, timer)));
    }
  }

  @Override
  public void unlock() {
    if (!release(current())) {
      throw new HoldLostException(source.title() + " was lost before it was released");
    }
  }

  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException("a lock of the cluster has no conditions");
  }

  @Override
  public String toString() {
    return source.title();
  }
}
