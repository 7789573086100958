package io.cornerstone.recipes.internal.coordinator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.coordinator.LockOwners.Owner;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A lock of the cluster that belongs to a thread, and is reentrant. The threads of a process first
 * pass a local lock, so only one of them contends for an exclusive lock in the cluster. Each reader
 * has its own contender, except that a writer reads under the hold that it has.
 */
public final class ThreadLock implements Lock, Entrance {
  private final Scope scope;
  private final LockKind kind;
  private final LockOwners owners;
  private final boolean isShared;

  ThreadLock(Scope scope, LockKind kind, LockOwners owners, boolean isShared) {
    this.scope = scope;
    this.kind = kind;
    this.owners = owners;
    this.isShared = isShared;
  }

  @Override
  public Entry enter(Deadline deadline) throws InterruptedException, TimeoutException {
    try {
      return acquire(deadline);
    } catch (TimeoutException e) {
      throw kind.late(scope, deadline);
    }
  }

  @CanIgnoreReturnValue
  private Entry acquire(Deadline deadline) throws InterruptedException, TimeoutException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Owner owner = owners.current();
    if (owner != null) {
      if (!isShared && !owner.isExclusive) {
        throw new IllegalStateException(
            "a thread that holds the read lock would wait forever for " + kind.title());
      }
      return count(owner);
    }
    // One call keeps the place in the fair queue. Each thread that closing refuses fails when it
    // gets the local lock, and passes it on.
    scope.requireAdmitted();
    if (!isShared && !owners.local.tryLock(deadline.leftNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException();
    }
    try {
      return own(scope.withSession(kind.acquire(), deadline));
    } finally {
      passOnUnlessOwned();
    }
  }

  @Override
  public Optional<Entry> tryEnter() throws InterruptedException, TimeoutException {
    Owner owner = owners.current();
    if (owner != null) {
      return isShared || owner.isExclusive ? Optional.of(count(owner)) : Optional.empty();
    }
    scope.requireAdmitted();
    if (!isShared && !owners.local.tryLock()) {
      return Optional.empty();
    }
    Deadline deadline = scope.callDeadline();
    try {
      return scope.withSession(kind.tryAcquire(), deadline).map(this::own);
    } catch (TimeoutException e) {
      throw kind.late(scope, deadline);
    } finally {
      passOnUnlessOwned();
    }
  }

  private void passOnUnlessOwned() {
    if (!isShared && owners.current() == null) {
      owners.local.unlock();
    }
  }

  private Entry own(Hold hold) {
    return count(owners.add(new Tenure(scope, Scope.Phase.RELEASE, hold), !isShared));
  }

  private Entry count(Owner owner) {
    owner.count(isShared, 1);
    return new Entry(owner.tenure.hold(), owner.tenure.activity(), () -> current().leave(isShared));
  }

  private Owner current() {
    Owner owner = owners.current();
    if (owner == null || !owner.holds(isShared)) {
      throw new IllegalMonitorStateException("the calling thread does not hold " + kind.title());
    }
    return owner;
  }

  @Override
  public void lock() {
    boolean isInterrupted = Thread.interrupted();
    try {
      while (true) {
        try {
          lockInterruptibly();
          return;
        } catch (InterruptedException e) {
          isInterrupted = true;
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    try {
      acquire(Deadline.never());
    } catch (TimeoutException e) {
      throw new IllegalStateException("a wait without a limit has timed out", e);
    }
  }

  @Override
  public boolean tryLock() {
    boolean isInterrupted = Thread.interrupted();
    try {
      return tryLock(0, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      isInterrupted = true;
      return false;
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    try {
      if (time <= 0) {
        return tryEnter().isPresent();
      }
      acquire(Deadline.after(Duration.ofNanos(unit.toNanos(time))));
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }

  @Override
  public void unlock() {
    Owner owner = current();
    Hold hold = owner.tenure.hold();
    boolean wasHeld = hold.isHeld(); // The release may stay unanswered, or in doubt.
    if (owner.leave(isShared) && (!wasHeld || isFoundLost(hold))) {
      throw new HoldLostException(kind.title() + " was lost before it was released");
    }
  }

  private boolean isFoundLost(Hold released) {
    return !scope.isClosing()
        && released.release().getNow(ReleaseOutcome.RELEASED) == ReleaseOutcome.ALREADY_LOST;
  }

  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException("a lock of the cluster has no conditions");
  }

  @Override
  public String toString() {
    return kind.title();
  }
}
