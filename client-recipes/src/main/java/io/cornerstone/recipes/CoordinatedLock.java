package io.cornerstone.recipes;

import io.cornerstone.recipes.internal.coordinator.Scope;
import io.cornerstone.recipes.internal.coordinator.ThreadLock;
import io.cornerstone.recipes.lock.Mutex;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;

/**
 * A lock of a {@link Coordinator}, reentrant per thread. It excludes a {@link Mutex} of the same
 * name.
 */
public final class CoordinatedLock extends CoordinatedAccess {
  private final Scope scope;
  private final String name;
  private final ThreadLock lock;

  CoordinatedLock(Scope scope, String name, ThreadLock lock) {
    super(scope.client(), lock);
    this.scope = scope;
    this.name = name;
    this.lock = lock;
  }

  /**
   * This lock for code that expects a {@link Lock}; the same object for the same name. A loss does
   * not interrupt the thread: {@code unlock} throws {@link HoldLostException} afterwards. It has no
   * conditions.
   */
  public Lock asLock() {
    return lock;
  }

  /**
   * The asynchronous recipe for the current session. It ends with that session, so do not keep it.
   *
   * @throws TimeoutException if there is no session within the client's call timeout
   */
  public Mutex async() throws InterruptedException, TimeoutException {
    return new Mutex(scope.session(), name, scope.instanceName());
  }
}
