package io.cornerstone.recipes.lock;

import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.ReleaseOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Mutex} as a {@link Lock}: reentrant per thread and blocking, for code that expects this
 * interface. Threads that share the lock must share this object.
 *
 * <p>At most one thread of this process contends in the cluster; the others wait for a local lock.
 * Waiting threads hold no monitor, so virtual threads are not pinned.
 *
 * <p>The interface cannot report the loss of a lock. Use {@link #hold} to guard transactions, and
 * note that {@link #unlock} throws {@link HoldLostException} if the lock was lost before. Methods
 * that acquire throw what {@link Mutex#acquire()} fails with, wrapped in {@link
 * CompletionException}. Must not be used on the client's callback executor.
 */
public final class MutexLock implements Lock {
  private final Mutex mutex;
  private final ReentrantLock local = new ReentrantLock(true);
  private @Nullable Hold hold; // Guarded by the local lock; null while it is free.

  MutexLock(Mutex mutex) {
    this.mutex = mutex;
  }

  /**
   * The hold of the calling thread.
   *
   * @throws IllegalMonitorStateException if the calling thread does not hold the lock
   */
  public Hold hold() {
    Hold current = local.isHeldByCurrentThread() ? hold : null;
    if (current == null) {
      throw new IllegalMonitorStateException("the calling thread does not hold the lock");
    }
    return current;
  }

  @Override
  public void lock() {
    local.lock();
    if (hold == null) {
      acquired(() -> Optional.of(mutex.acquire().join()));
    }
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    local.lockInterruptibly();
    if (hold == null) {
      acquired(() -> Optional.of(await(mutex.acquire(), Hold::release)));
    }
  }

  @Override
  public boolean tryLock() {
    return local.tryLock() && (hold != null || acquired(() -> mutex.tryAcquire().join()));
  }

  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    long start = System.nanoTime();
    if (!local.tryLock(time, unit)) {
      return false;
    }
    if (hold != null) {
      return true;
    }
    long left = unit.toNanos(time) - (System.nanoTime() - start);
    return acquired(
        () ->
            left > 0
                ? awaitInTime(mutex.acquire(Duration.ofNanos(left)))
                : await(mutex.tryAcquire(), tried -> tried.ifPresent(Hold::release)));
  }

  /**
   * Releases the lock when the thread has unlocked it as often as it has locked it.
   *
   * @throws IllegalMonitorStateException if the calling thread does not hold the lock
   * @throws HoldLostException if the lock had been lost; it counts as released then
   * @throws CompletionException if the cluster refuses the release; it counts as released here, and
   *     blocks others until the session ends
   */
  @Override
  public void unlock() {
    Hold current = hold();
    if (local.getHoldCount() > 1) {
      local.unlock();
      return;
    }
    hold = null;
    ReleaseOutcome outcome;
    try {
      outcome = current.release().join();
    } finally {
      local.unlock();
    }
    if (outcome == ReleaseOutcome.ALREADY_LOST) {
      throw new HoldLostException("the lock was lost before it was released: " + current.key());
    }
  }

  /**
   * Not supported, as {@link Lock} allows.
   *
   * @throws UnsupportedOperationException always
   */
  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException("a lock of the cluster has no conditions");
  }

  /** Requests the lock from the cluster; empty if it was not acquired. */
  private interface Request<E extends Exception> {
    Optional<Hold> send() throws E;
  }

  /** Called with the local lock held. Releases it unless the request succeeds. */
  private <E extends Exception> boolean acquired(Request<E> request) throws E {
    try {
      hold = request.send().orElse(null);
    } finally {
      if (hold == null) {
        local.unlock();
      }
    }
    return hold != null;
  }

  private static <T> T await(CompletableFuture<T> acquired, Consumer<T> release)
      throws InterruptedException {
    try {
      return acquired.get();
    } catch (InterruptedException e) {
      if (!acquired.cancel(true)) {
        var unused = acquired.thenAccept(release); // It came at the same moment.
      }
      throw e;
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    }
  }

  private static Optional<Hold> awaitInTime(CompletableFuture<Hold> acquired)
      throws InterruptedException {
    try {
      return Optional.of(await(acquired, Hold::release));
    } catch (CompletionException e) {
      if (e.getCause() instanceof TimeoutException) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
