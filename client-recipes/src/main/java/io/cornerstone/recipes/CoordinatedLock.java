package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.internal.coordinator.Deadline;
import io.cornerstone.recipes.internal.coordinator.ThreadLock;
import io.cornerstone.recipes.lock.Mutex;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * A lock of a {@link Coordinator}, reentrant per thread. It excludes a {@link Mutex} of the same
 * name. A wait continues across outages and lost sessions, and leaves nothing behind when it ends.
 *
 * <p>Work runs on the calling thread. It is interrupted before the hold becomes unsafe, and the
 * call then throws {@link HoldLostException}. The lock is released however the work ends.
 */
public final class CoordinatedLock {
  private final Client client;
  private final ThreadLock lock;

  CoordinatedLock(Client client, ThreadLock lock) {
    this.client = client;
    this.lock = lock;
  }

  /**
   * Runs work under the lock.
   *
   * @param timeout how long to wait for the lock; positive. It does not limit the work.
   * @throws TimeoutException if the lock was not acquired; the message names its holder
   */
  public <E extends Exception> void run(Duration timeout, CoordinatedHold.Work<E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    var unused =
        this.<Boolean, E>call(
            timeout,
            hold -> {
              work.run(hold);
              return true;
            });
  }

  /** As {@link #run}, and returns the result of the work. */
  public <T extends @Nullable Object, E extends Exception> T call(
      Duration timeout, CoordinatedHold.Computation<T, E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    Hold hold = lock.enter(Deadline.after(Timeouts.requirePositive(timeout)));
    Registration release = lock::leave;
    try (release) {
      return new CoordinatedHold(client, hold).perform(work);
    }
  }

  /**
   * Runs work if the lock is free now, and returns whether it ran.
   *
   * @throws TimeoutException if the cluster does not answer within the client's call timeout
   */
  public <E extends Exception> boolean runIfFree(CoordinatedHold.Work<E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    Optional<Hold> acquired = lock.tryEnter();
    if (acquired.isEmpty()) {
      return false;
    }
    Registration release = lock::leave;
    try (release) {
      return new CoordinatedHold(client, acquired.get())
          .<Boolean, E>perform(
              hold -> {
                work.run(hold);
                return true;
              });
    }
  }

  /**
   * This lock for code that expects a {@link Lock}; the same object for the same name. A loss does
   * not interrupt the thread: {@code unlock} throws {@link HoldLostException} afterwards. It has no
   * conditions.
   */
  public Lock asLock() {
    return lock;
  }
}
