package io.cornerstone.recipes.internal.coordinator;

import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;

/** The two {@link ThreadLock}s of a read-write lock. Each keeps this object reachable. */
public final class ThreadReadWriteLock extends LockOwners implements ReadWriteLock {
  private final ThreadLock read;
  private final ThreadLock write;

  public ThreadReadWriteLock(Scope scope, String name, Set<Owner> held) {
    super(held);
    this.read = new ThreadLock(scope, LockKind.read(name), this, true);
    this.write = new ThreadLock(scope, LockKind.write(name), this, false);
  }

  @Override
  public ThreadLock readLock() {
    return read;
  }

  @Override
  public ThreadLock writeLock() {
    return write;
  }
}
