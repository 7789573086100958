package io.cornerstone.recipes;

import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.ephemeral.ContenderList;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.internal.Acquisition;
import io.cornerstone.recipes.lock.internal.ClusterLock;
import io.cornerstone.recipes.lock.internal.thread.ThreadReadWriteLock;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * A {@link ReadWriteLock} of a {@link Coordinator}. Both sides are reentrant per thread.
 *
 * <pre>{@code
 * CoordinatedReadWriteLock index = coordinator.readWriteLock("locks/index");
 * index.read().run(Duration.ofSeconds(5), hold -> search());
 * index.write().run(Duration.ofSeconds(5), hold -> rebuild());
 * }</pre>
 *
 * <p>A writer can also read. If it then unlocks the write side first, it becomes a reader, and
 * other readers are admitted. A reader cannot write: a wait for that throws {@link
 * IllegalStateException}, and a try fails.
 */
public final class CoordinatedReadWriteLock {
  private final Context context;
  private final String name;
  private final ThreadReadWriteLock<Acquisition> lock;

  CoordinatedReadWriteLock(Context context, String name, ThreadReadWriteLock<Acquisition> lock) {
    this.context = context;
    this.name = name;
    this.lock = lock;
  }

  /** The side that any number of threads hold together. */
  public CoordinatedAccess read() {
    return new CoordinatedAccess(context, ClusterLock.read(context, name), lock.readLock());
  }

  /** The side that one thread holds alone. */
  public CoordinatedAccess write() {
    return new CoordinatedAccess(context, ClusterLock.write(context, name), lock.writeLock());
  }

  /**
   * This lock for code that expects the interface of the JDK; the same object for the same name.
   * Both sides behave as {@link CoordinatedLock#asLock} describes.
   */
  public java.util.concurrent.locks.ReadWriteLock asReadWriteLock() {
    return lock;
  }

  /**
   * Reads the holders and the waiters of both sides, oldest first; see {@link
   * CoordinatedLock#contenders}.
   */
  public List<ContenderStatus> contenders() throws InterruptedException {
    context.lifecycle().requireAdmitted();
    return context.get(ContenderList.read(context.client(), RecipeKind.READ_WRITE_LOCK, name));
  }

  /**
   * The asynchronous recipe for the current session. It ends with that session, so do not keep it.
   *
   * @throws TimeoutException if there is no session within the client's call timeout
   */
  public ReadWriteLock async() throws InterruptedException, TimeoutException {
    return new ReadWriteLock(context.waits().session(), name);
  }
}
