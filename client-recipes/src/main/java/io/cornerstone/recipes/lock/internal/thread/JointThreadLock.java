package io.cornerstone.recipes.lock.internal.thread;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.lock.internal.thread.LockOwners.Owner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Several exclusive {@link ThreadLock}s that a thread takes together. The thread becomes the owner
 * of each of them, so it can enter each one again. It passes none of their gates: a wait at one
 * gate with the turn of another could deadlock, and the cluster orders all requests anyway.
 *
 * @param <A> one acquisition
 */
public final class JointThreadLock<A> implements KeepableLock<A> {
  private final LockSource<A> source;
  private final List<ThreadLock<A>> locks;
  private final Function<List<A>, A> combine;

  /**
   * @param source acquires all the locks in the cluster with one request
   * @param combine makes one view of the acquisitions of a thread that took the locks one by one
   */
  public JointThreadLock(
      LockSource<A> source, List<ThreadLock<A>> locks, Function<List<A>, A> combine) {
    this.source = source;
    this.locks = List.copyOf(locks);
    this.combine = combine;
  }

  @Override
  public A acquire(Deadline deadline) throws InterruptedException, TimeoutException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (isHeldByCaller()) {
      return enterAgain();
    }
    Registration wait = source.beginWait();
    try (wait) {
      return own(source.acquire(deadline));
    }
  }

  @Override
  public Optional<A> tryAcquire(Deadline limit) throws InterruptedException, TimeoutException {
    return isHeldByCaller() ? Optional.of(enterAgain()) : source.tryAcquire(limit).map(this::own);
  }

  private A own(A acquisition) {
    Owner<A> owner = new Owner<>(acquisition, true, false, locks);
    owner.enter(false);
    locks.forEach(lock -> lock.register(owner));
    return acquisition;
  }

  @Override
  public Registration adopt(A acquisition) {
    var _ = own(acquisition);
    Owner<A> owner = locks.get(0).requireOwner();
    return () -> locks.get(0).remove(owner);
  }

  private A enterAgain() {
    List<ThreadLock<A>> missing = locks.stream().filter(lock -> !lock.isHeldByCaller()).toList();
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          Printable.of(
              "this thread holds only some of the %s, and could deadlock while it waits for %s; take all names in the outermost call%s"
                  .formatted(source.title(), missing.get(0), source.whyHeld())));
    }
    List<Owner<A>> owners = locks.stream().map(ThreadLock::requireOwner).toList();
    List<A> held = owners.stream().map(owner -> owner.acquisition).distinct().toList();
    A combined = held.size() == 1 ? held.get(0) : combine.apply(held);
    enterEachOwner();
    return combined;
  }

  /** Enters all or none: another thread can undo the last entry of an owner meanwhile. */
  private void enterEachOwner() {
    List<ThreadLock<A>> entered = new ArrayList<>();
    try {
      for (ThreadLock<A> lock : oneLockPerOwner()) {
        lock.requireOwner().enter(false);
        entered.add(lock);
      }
    } catch (RuntimeException e) {
      entered.forEach(lock -> lock.release(lock.current()));
      throw e;
    }
  }

  @Override
  public List<KeptEntry> keep() {
    return oneLockPerOwner().stream().flatMap(lock -> lock.keep().stream()).toList();
  }

  private List<ThreadLock<A>> oneLockPerOwner() {
    Set<Owner<A>> seen = new HashSet<>();
    return locks.stream().filter(lock -> seen.add(lock.requireOwner())).toList();
  }

  @Override
  public boolean release(A acquisition) {
    boolean wasHeld = true;
    for (ThreadLock<A> lock : oneLockPerOwner()) {
      wasHeld &= lock.release(lock.current());
    }
    return wasHeld;
  }

  /** Whether the calling thread holds any of the locks. */
  @Override
  public boolean isHeldByCaller() {
    return locks.stream().anyMatch(ThreadLock::isHeldByCaller);
  }

  @Override
  public Optional<Thread> localHolder() {
    return locks.stream().flatMap(lock -> lock.localHolder().stream()).findFirst();
  }

  @Override
  public Optional<LocalObstacle> obstacleInCluster() {
    return locks.stream().flatMap(lock -> lock.obstacleInCluster().stream()).findFirst();
  }
}
