package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.internal.coordinator.Deadline;
import io.cornerstone.recipes.internal.coordinator.Entrance;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs work under a lock, one side of a read-write lock, or permits of a {@link Coordinator}. A
 * wait continues across outages and lost sessions, and leaves nothing behind when it ends.
 *
 * <p>Work runs on the calling thread. It is interrupted before the hold becomes unsafe, and the
 * call then throws {@link HoldLostException}. If closing interrupts it, the call throws {@link
 * InterruptedException} even if the work returns. The hold is released however the work ends.
 */
public class CoordinatedAccess {
  private final Client client;
  private final Entrance entrance;

  CoordinatedAccess(Client client, Entrance entrance) {
    this.client = client;
    this.entrance = entrance;
  }

  /**
   * Runs work under the lock or the permits.
   *
   * @param timeout how long to wait for them; positive. It does not limit the work.
   * @throws TimeoutException if they were not acquired; the message names a holder
   */
  public final <E extends Exception> void run(Duration timeout, CoordinatedHold.Work<E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    var unused = call(timeout, returningTrue(work));
  }

  /** As {@link #run}, and returns the result of the work. */
  public final <T extends @Nullable Object, E extends Exception> T call(
      Duration timeout, CoordinatedHold.Computation<T, E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    return perform(entrance.enter(Deadline.after(Timeouts.requirePositive(timeout))), work);
  }

  /**
   * Runs work if the lock or the permits are free now, and returns whether it ran.
   *
   * @throws TimeoutException if the cluster does not answer within the client's call timeout
   */
  public final <E extends Exception> boolean runIfFree(CoordinatedHold.Work<E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    Optional<Entrance.Entry> entry = entrance.tryEnter();
    return entry.isPresent() && perform(entry.get(), returningTrue(work));
  }

  private <T extends @Nullable Object, E extends Exception> T perform(
      Entrance.Entry entry, CoordinatedHold.Computation<T, E> work) throws E, InterruptedException {
    Registration release = entry.release();
    T result;
    try (release) {
      result = new CoordinatedHold(client, entry.hold()).perform(work);
    } finally {
      entry.activity().clearInterrupt();
    }
    entry.activity().requireUninterrupted();
    return result;
  }

  private static <E extends Exception> CoordinatedHold.Computation<Boolean, E> returningTrue(
      CoordinatedHold.Work<E> work) {
    return hold -> {
      work.run(hold);
      return true;
    };
  }
}
