package io.cornerstone.spring.integration;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.lock.internal.LockAccess;
import io.cornerstone.spring.internal.Calls;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.util.Assert;

/** A lock of the coordinator with the conventions of Spring Integration's registries. */
final class RegistryLock implements DistributedLock {
  private final String name;
  private final CoordinatedLock lock;
  private final Owners owners;

  /** The held locks of a registry, since an application need not keep the view of one. */
  static final class Owners {
    final Map<String, Owner> byName = new ConcurrentHashMap<>();

    /** Whether the application has asked for renewals, under which no time to live ends. */
    volatile boolean isRenewing;
  }

  /** The acquisitions of the thread that holds a lock. Only that thread uses them. */
  private static final class Owner {
    final Thread thread = Thread.currentThread();
    int count;
    @Nullable Duration ttl;
    @Nullable CompletableFuture<?> timer;

    /** False if the time to live has ended before. */
    @CanIgnoreReturnValue
    boolean stopTimer() {
      return timer == null || timer.cancel(false);
    }
  }

  RegistryLock(String name, CoordinatedLock lock, Owners owners) {
    this.name = name;
    this.lock = lock;
    this.owners = owners;
  }

  @Override
  public void lock() {
    refuseIfLost();
    lock.asLock().lock();
    count();
  }

  /** The lock is released after its time to live. */
  @Override
  public void lock(Duration ttl) {
    requirePositive(ttl);
    lock();
    limitTo(ttl);
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    refuseIfLost();
    lock.asLock().lockInterruptibly();
    count();
  }

  @Override
  public boolean tryLock() {
    refuseIfLost();
    return countIf(lock.asLock().tryLock());
  }

  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    refuseIfLost();
    return countIf(lock.asLock().tryLock(time, unit));
  }

  /** The lock is released after its time to live. */
  @Override
  public boolean tryLock(Duration wait, Duration ttl) throws InterruptedException {
    requirePositive(ttl);
    boolean isAcquired = tryLock(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS);
    if (isAcquired) {
      limitTo(ttl);
    }
    return isAcquired;
  }

  private static void requirePositive(Duration ttl) {
    Assert.isTrue(ttl.compareTo(Duration.ZERO) > 0, "'ttl' must be positive");
  }

  private @Nullable Owner callingOwner() {
    Owner owner = owners.byName.get(name);
    return owner != null && owner.thread.equals(Thread.currentThread()) ? owner : null;
  }

  private Owner requireOwner() {
    Owner owner = callingOwner();
    if (owner == null) {
      throw new IllegalMonitorStateException(
          Printable.of("the calling thread does not hold " + this));
    }
    return owner;
  }

  private void count() {
    owners.byName.computeIfAbsent(name, absent -> new Owner()).count++;
  }

  private boolean countIf(boolean isAcquired) {
    if (isAcquired) {
      count();
    }
    return isAcquired;
  }

  /**
   * {@code LockRegistryLeaderInitiator} enters its lock again to learn whether it still leads. It
   * unlocks after an exception, but not after false, and could then never lead again.
   */
  private void refuseIfLost() {
    if (callingOwner() != null && guaranteedHold().isEmpty()) {
      throw new ConcurrentModificationException(Printable.of(this + " was lost while it was held"));
    }
  }

  /** Enters the held lock once more, which sends no request, to get at its hold. */
  private Optional<Hold> guaranteedHold() {
    boolean isInterrupted = Thread.interrupted();
    AtomicReference<Hold> found = new AtomicReference<>();
    try {
      var _ = LockAccess.get().ignoringTransactions(lock).runIfFree(found::set);
    } catch (InterruptedException e) {
      isInterrupted = true;
    } catch (HoldLostException | TimeoutException e) {
      return Optional.empty();
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
    return Optional.ofNullable(found.get());
  }

  /** False if the lock is lost. It needs no limit then, and {@code unlock} reports the loss. */
  @CanIgnoreReturnValue
  private boolean limitTo(@Nullable Duration ttl) {
    Owner owner = requireOwner();
    Optional<Hold> hold = guaranteedHold();
    if (hold.isEmpty() || !owner.stopTimer()) {
      return false;
    }
    owner.ttl = ttl;
    owner.timer = ttl == null || owners.isRenewing ? null : Calls.after(ttl, hold.get()::release);
    return true;
  }

  /** Starts the time to live again, if the lock has one. */
  void renew() {
    requireRenewed(limitTo(requireOwner().ttl));
  }

  void renew(Duration ttl) {
    requirePositive(ttl);
    requireRenewed(limitTo(ttl));
  }

  private void requireRenewed(boolean isRenewed) {
    Assert.state(isRenewed, () -> this + " cannot be renewed, because it was lost");
  }

  /** Reports a loss with the exception that Spring Integration's components expect. */
  @Override
  public void unlock() {
    Owner owner = requireOwner();
    if (--owner.count == 0) {
      owners.byName.remove(name);
      owner.stopTimer();
    }
    try {
      lock.asLock().unlock();
    } catch (HoldLostException e) {
      throw new ConcurrentModificationException(e.getMessage(), e);
    }
  }

  @Override
  public Condition newCondition() {
    return lock.asLock().newCondition();
  }

  @Override
  public String toString() {
    return lock.asLock().toString();
  }
}
