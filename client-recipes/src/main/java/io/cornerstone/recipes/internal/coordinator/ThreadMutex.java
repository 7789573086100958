package io.cornerstone.recipes.internal.coordinator;

import java.util.Set;

/** The {@link ThreadLock} of a mutex. The lock keeps this object reachable. */
public final class ThreadMutex extends LockOwners {
  private final ThreadLock lock;

  public ThreadMutex(Scope scope, String name, Set<Owner> held) {
    super(held);
    this.lock = new ThreadLock(scope, LockKind.mutex(name, scope.instanceName()), this, false);
  }

  public ThreadLock lock() {
    return lock;
  }
}
