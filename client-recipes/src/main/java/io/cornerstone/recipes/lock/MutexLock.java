package io.cornerstone.recipes.lock;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Threads;
import io.cornerstone.recipes.lock.internal.thread.LockSource;
import io.cornerstone.recipes.lock.internal.thread.NestedWaits;
import io.cornerstone.recipes.lock.internal.thread.ThreadHabits.Tracker;
import io.cornerstone.recipes.lock.internal.thread.ThreadLock;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;

/**
 * A {@link Mutex} as a {@link Lock}: reentrant per thread and blocking, for code that expects this
 * interface. Threads that share the lock must share this object.
 *
 * <p>At most one thread of this process contends in the cluster; the others wait for a local lock.
 *
 * <p>After a loss, {@code tryLock} on the owning thread is false, and {@code lock} throws {@link
 * HoldLostException}. The lock of a thread that has died is released within a second.
 *
 * <p>The interface cannot report the loss of a lock. Use {@link #hold} to guard transactions, and
 * note that {@link #unlock} throws {@link HoldLostException} if the lock was lost before. Methods
 * that acquire throw what {@link Mutex#acquire()} fails with, wrapped in {@link
 * CompletionException}. Must not be used on the client's callback executor.
 */
public final class MutexLock implements Lock {
  private final ThreadLock<Hold> lock;

  MutexLock(Mutex mutex, Session session, String name) {
    this.lock = ThreadLock.exclusive(new Source(mutex, session, name, new Slot()));
  }

  /**
   * The hold of the calling thread.
   *
   * @throws IllegalMonitorStateException if the calling thread does not hold the lock
   */
  public Hold hold() {
    return lock.current();
  }

  @Override
  public void lock() {
    lock.lock();
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    lock.lockInterruptibly();
  }

  @Override
  public boolean tryLock() {
    return lock.tryLock();
  }

  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    return lock.tryLock(time, unit);
  }

  /**
   * Releases the lock when the thread has unlocked it as often as it has locked it.
   *
   * @throws IllegalMonitorStateException if the calling thread does not hold the lock
   * @throws HoldLostException if the lock had been lost; it counts as released then
   * @throws CompletionException if the cluster refuses the release; it counts as released here, and
   *     blocks others until a repetition in the background succeeds
   */
  @Override
  public void unlock() {
    lock.unlock();
  }

  /**
   * Not supported, as {@link Lock} allows.
   *
   * @throws UnsupportedOperationException always
   */
  @Override
  public Condition newCondition() {
    return lock.newCondition();
  }

  /** The gate admits one thread at a time, so one slot is enough to report its hold. */
  private record Source(Mutex mutex, Session session, String name, Slot held)
      implements LockSource<Hold> {
    @Override
    public Hold acquire(Deadline deadline) throws InterruptedException, TimeoutException {
      return report(
          Blocking.await(
              deadline.isNever() ? mutex.acquire() : mutex.acquire(deadline.left()),
              Deadline.never(client())));
    }

    private Hold report(Hold hold) {
      Registration note = NestedWaits.of(session).hold(List.of(name), Tracker.NONE);
      CompletableFuture<Void> unlocked = beginWork();
      held.put(() -> {
        note.close();
        unlocked.complete(null);
      });
      return hold;
    }

    /**
     * Keeps a closed session from being revoked under the calling thread, until the result is
     * completed. No loss stops that thread, so it needs no time to stop.
     */
    private CompletableFuture<Void> beginWork() {
      Thread owner = Thread.currentThread();
      BooleanSupplier isExempt =
          () ->
              owner.equals(Thread.currentThread())
                  || Threads.isGone(owner)
                  || Threads.isIdleInPool(owner);
      CompletableFuture<Void> ended = new ParkingFuture<>();
      Environment.of(client())
          .leaseWork()
          .add(session.leaseId().value(), Duration.ZERO, ended, isExempt);
      return ended;
    }

    @Override
    public Registration beginWait() {
      return NestedWaits.of(session).await(List.of(name));
    }

    @Override
    public String title() {
      return "lock " + name;
    }

    @Override
    public Optional<Hold> tryAcquire(Deadline limit) throws InterruptedException {
      try {
        return Blocking.await(mutex.tryAcquire(), limit.unlimited()).map(this::report);
      } catch (TimeoutException e) {
        throw new CompletionException(e);
      }
    }

    @Override
    public boolean release(Hold hold) {
      held.put(() -> {});
      CompletableFuture<ReleaseOutcome> release = hold.release();
      Blocking.awaitCluster(release, Deadline.never(client()));
      return Waiting.join(release) == ReleaseOutcome.RELEASED;
    }

    @Override
    public Client client() {
      return session.client();
    }

    @Override
    public Hold hold(Hold hold) {
      return hold;
    }

    @Override
    public void abandon(Hold hold) {
      held.put(() -> {});
      hold.release();
    }

    @Override
    public boolean isClosed() {
      return session.state().isFinal();
    }
  }
}
