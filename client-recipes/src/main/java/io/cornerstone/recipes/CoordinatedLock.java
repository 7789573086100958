package io.cornerstone.recipes;

import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.ephemeral.ContenderList;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.internal.Acquisition;
import io.cornerstone.recipes.lock.internal.ClusterLock;
import io.cornerstone.recipes.lock.internal.thread.ThreadLock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;

/**
 * A lock of a {@link Coordinator}, reentrant per thread. It excludes a {@link Mutex} of the same
 * name.
 *
 * <pre>{@code
 * CoordinatedLock lock = coordinator.lock("locks/report");
 * lock.run(Duration.ofSeconds(5), hold -> writeReport(hold.fencingToken()));
 * }</pre>
 *
 * <p>Processes get it in the order of their requests. The threads of one coordinator join that
 * order one at a time, each when the previous one has released the lock or given up.
 */
public final class CoordinatedLock extends CoordinatedAccess {
  private final Context context;
  private final String name;
  private final ThreadLock<Acquisition> lock;

  CoordinatedLock(Context context, String name, ThreadLock<Acquisition> lock) {
    super(context, ClusterLock.mutex(context, name), lock);
    this.context = context;
    this.name = name;
    this.lock = lock;
  }

  boolean isHeldByCaller() {
    return lock.localHolder().equals(Optional.of(Thread.currentThread()));
  }

  /**
   * This lock for code that expects a {@link Lock}; the same object for the same name. A loss does
   * not interrupt the thread: {@code unlock} throws {@link HoldLostException} afterwards. Until
   * then, {@code tryLock} on that thread is false, and {@code lock} throws. The lock of a thread
   * that has died is released within a second. It has no conditions.
   */
  public Lock asLock() {
    return lock;
  }

  /**
   * Reads the holder and the waiters, oldest first; empty if the lock is free. The list includes
   * the requests of {@link Coordinator#locks} and {@link Coordinator#cohortLock} for this name, but
   * no threads that wait inside a process. The call writes nothing, and needs no session.
   */
  public List<ContenderStatus> contenders() throws InterruptedException {
    context.lifecycle().requireAdmitted();
    return context.get(ContenderList.read(context.client(), RecipeKind.LOCK, name));
  }

  /**
   * The asynchronous recipe for the current session. It ends with that session, so do not keep it.
   *
   * @throws TimeoutException if there is no session within the client's call timeout
   */
  public Mutex async() throws InterruptedException, TimeoutException {
    return new Mutex(context.waits().session(), name, context.instanceName());
  }
}
