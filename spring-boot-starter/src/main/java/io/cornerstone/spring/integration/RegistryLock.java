package io.cornerstone.spring.integration;

import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.spring.internal.Calls;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/** A lock of the coordinator with the conventions of Spring Integration's registries. */
final class RegistryLock implements Lock {
  private static final @Nullable Class<?> DISTRIBUTED_LOCK = findDistributedLock();

  private final String name;
  private final CoordinatedLock lock;
  private final Map<String, TimeLimit> limits;

  /** The timer that releases a hold with a time to live. */
  record TimeLimit(Hold hold, CompletableFuture<?> timer) {}

  RegistryLock(String name, CoordinatedLock lock, Map<String, TimeLimit> limits) {
    this.name = name;
    this.lock = lock;
    this.limits = limits;
  }

  private static @Nullable Class<?> findDistributedLock() {
    String type = "org.springframework.integration.support.locks.DistributedLock";
    ClassLoader loader = LockRegistry.class.getClassLoader();
    return ClassUtils.isPresent(type, loader) ? ClassUtils.resolveClassName(type, loader) : null;
  }

  /** This lock with the interface of Spring Integration 7, which version 6 does not have. */
  Lock asDistributedLock() {
    Class<?> type = DISTRIBUTED_LOCK;
    return type == null
        ? this
        : (Lock)
            Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this::dispatch);
  }

  @SuppressWarnings("ReferenceEquality") // A lock is equal only to itself.
  private @Nullable Object dispatch(Object proxy, Method method, Object[] arguments)
      throws Throwable {
    if (method.getName().equals("equals")) {
      return proxy == arguments[0];
    }
    Method own = RegistryLock.class.getMethod(method.getName(), method.getParameterTypes());
    try {
      return own.invoke(this, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  @Override
  public void lock() {
    lock.asLock().lock();
  }

  /** Of {@code DistributedLock}: the lock is released after its time to live. */
  public void lock(Duration ttl) {
    requirePositive(ttl);
    lock();
    limitTo(ttl);
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    lock.asLock().lockInterruptibly();
  }

  @Override
  public boolean tryLock() {
    return lock.asLock().tryLock();
  }

  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    return lock.asLock().tryLock(time, unit);
  }

  /** Of {@code DistributedLock}: the lock is released after its time to live. */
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

  /** Enters the lock once more, which sends no request, to get at its hold. */
  private void limitTo(Duration ttl) {
    try {
      var unused =
          lock.runIfFree(
              hold ->
                  cancel(limits.put(name, new TimeLimit(hold, Calls.after(ttl, hold::release)))));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (HoldLostException | TimeoutException expected) {
      // The hold needs no limit any more, and unlock reports its loss.
    }
  }

  private static void cancel(@Nullable TimeLimit limit) {
    if (limit != null) {
      limit.timer().cancel(false);
    }
  }

  /** Reports a loss with the exception that Spring Integration's components expect. */
  @Override
  public void unlock() {
    try {
      lock.asLock().unlock();
    } catch (HoldLostException e) {
      throw new ConcurrentModificationException(e.getMessage(), e);
    } finally {
      TimeLimit limit = limits.get(name);
      if (limit != null && !limit.hold().isHeld() && limits.remove(name, limit)) {
        cancel(limit);
      }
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
