package io.cornerstone.recipes.lock.internal.thread;

import java.util.concurrent.locks.ReadWriteLock;

/**
 * The two {@link ThreadLock}s of a read-write lock. Each keeps this object reachable.
 *
 * @param <A> one acquisition
 */
public final class ThreadReadWriteLock<A> extends LockOwners<A> implements ReadWriteLock {
  private final ThreadLock<A> read;
  private final ThreadLock<A> write;

  public ThreadReadWriteLock(LockSource<A> reading, LockSource<A> writing) {
    this.read = new ThreadLock<>(reading, this, true);
    this.write = new ThreadLock<>(writing, this, false);
  }

  @Override
  public ThreadLock<A> readLock() {
    return read;
  }

  @Override
  public ThreadLock<A> writeLock() {
    return write;
  }
}
