package io.cornerstone.recipes.internal.coordinator;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.ReleaseOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A lock of the cluster that belongs to a thread, and is reentrant. The threads of a process first
 * pass a local lock, so only one of them contends for an exclusive lock in the cluster.
 */
public final class ThreadLock implements Lock {

  private final Scope scope;
  private final LockKind kind;
  private final ReentrantLock local = new ReentrantLock(true);
  private final Set<ThreadLock> held; // Keeps this object, and with it its name, while it is held.
  private @Nullable Tenure tenure; // Guarded by the local lock.

  public ThreadLock(Scope scope, LockKind kind, Set<ThreadLock> held) {
    this.scope = scope;
    this.kind = kind;
    this.held = held;
  }

  /** Acquires the lock; the timeout names its holder. */
  public Hold enter(Deadline deadline) throws InterruptedException, TimeoutException {
    try {
      return acquire(deadline);
    } catch (TimeoutException e) {
      throw kind.late(scope, deadline);
    }
  }

  @CanIgnoreReturnValue
  private Hold acquire(Deadline deadline) throws InterruptedException, TimeoutException {
    // One call keeps the place in the fair queue. After closing has begun, each thread that gets
    // the local lock fails and passes it on.
    if (!local.isHeldByCurrentThread()) {
      scope.requireOpen();
    }
    if (!local.tryLock(deadline.leftNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException();
    }
    try {
      return tenure != null ? tenure.hold() : own(scope.withSession(kind.acquire(), deadline));
    } finally {
      if (tenure == null) {
        local.unlock();
      }
    }
  }

  /** Acquires the lock if it is free. */
  public Optional<Hold> tryEnter() throws InterruptedException, TimeoutException {
    if (!local.isHeldByCurrentThread()) {
      scope.requireOpen();
    }
    if (!local.tryLock()) {
      return Optional.empty();
    }
    Deadline deadline = scope.callDeadline();
    try {
      return tenure != null
          ? Optional.of(tenure.hold())
          : scope.withSession(kind.tryAcquire(), deadline).map(this::own);
    } catch (TimeoutException e) {
      throw kind.late(scope, deadline);
    } finally {
      if (tenure == null) {
        local.unlock();
      }
    }
  }

  private Hold own(Hold hold) {
    tenure = new Tenure(scope, Scope.Phase.RELEASE, hold);
    held.add(this);
    return hold;
  }

  /** Undoes one acquisition, and releases the lock after the last one. */
  public void leave() {
    Tenure current = current();
    try {
      if (local.getHoldCount() == 1) {
        tenure = null;
        held.remove(this);
        current.close();
      }
    } finally {
      local.unlock();
    }
  }

  private Tenure current() {
    if (!local.isHeldByCurrentThread()) {
      throw new IllegalMonitorStateException("the calling thread does not hold " + kind.title());
    }
    return requireNonNull(tenure);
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
    Hold hold = current().hold();
    boolean isLast = local.getHoldCount() == 1;
    leave();
    if (isLast
        && !scope.isClosing()
        && hold.release().getNow(ReleaseOutcome.RELEASED) == ReleaseOutcome.ALREADY_LOST) {
      throw new HoldLostException(kind.title() + " was lost before it was released");
    }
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
