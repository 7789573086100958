package io.cornerstone.spring.integration;

import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.Coordinator;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.TaskScheduler;

/** Hands out the coordinator's locks. */
final class ClusterLockRegistry
    implements ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock> {
  private final Coordinator coordinator;
  private final String prefix;

  /** The view of each lock of the coordinator that is in use. Guarded by itself. */
  private final Map<Lock, WeakReference<DistributedLock>> views = new WeakHashMap<>();

  private final RegistryLock.Owners owners = new RegistryLock.Owners();

  ClusterLockRegistry(Coordinator coordinator, String prefix) {
    this.coordinator = coordinator;
    this.prefix = prefix;
  }

  @Override
  public DistributedLock obtain(Object lockKey) {
    String name = name(lockKey);
    CoordinatedLock lock = coordinator.lock(name);
    synchronized (views) {
      WeakReference<DistributedLock> known = views.get(lock.asLock());
      DistributedLock view = known == null ? null : known.get();
      if (view == null) {
        view = new RegistryLock(name, lock, owners);
        views.put(lock.asLock(), new WeakReference<>(view));
      }
      return view;
    }
  }

  @Override
  public void renewLock(Object lockKey) {
    lockOf(lockKey).renew();
  }

  @Override
  public void renewLock(Object lockKey, Duration ttl) {
    lockOf(lockKey).renew(ttl);
  }

  /** The session renews each lock, so this only ends the effect of later times to live. */
  @Override
  public void setRenewalTaskScheduler(TaskScheduler scheduler) {
    owners.isRenewing = true;
  }

  private RegistryLock lockOf(Object lockKey) {
    String name = name(lockKey);
    return new RegistryLock(name, coordinator.lock(name), owners);
  }

  private String name(Object lockKey) {
    return prefix + text(lockKey);
  }

  /** The text of other objects can differ between processes, which would then share no lock. */
  private static String text(Object key) {
    if (key instanceof Enum<?> constant) {
      return constant.name();
    }
    if (key instanceof CharSequence || key instanceof Number || key instanceof UUID) {
      return key.toString();
    }
    throw new IllegalArgumentException(
        Printable.of(
            "the key of a lock must be a string, a number, a UUID or an enum constant: " + key));
  }

  @Override
  public void expireUnusedOlderThan(long age) {
    // Locks that are not in use take no memory.
  }
}
