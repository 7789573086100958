package io.cornerstone.recipes.sync;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.sync.internal.barrier.Round;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets a fixed number of processes start a computation together, and end it together.
 *
 * <pre>{@code
 * DoubleBarrier step = new DoubleBarrier(session, "barriers/step", 3);
 * step.enter().join(); // Completes once three have entered.
 * compute();
 * step.leave().join(); // Completes once all of them have left.
 * }</pre>
 *
 * <p>A process whose session ends counts as having left, so the others do not wait for it. Each
 * process uses its own object, once per round. A round must not start before all processes have
 * left the previous one. Thread-safe.
 */
public final class DoubleBarrier {
  private final Session session;
  private final String name;
  private final int members;

  /**
   * The last round that this member has entered and not left; null if there is none. No step owns
   * it, because a second entry is refused at once.
   */
  private final AtomicReference<@Nullable Round> round = new AtomicReference<>();

  /**
   * Creates a barrier object for a session. Sends no request.
   *
   * @param name what the processes agree on; not empty
   * @param members the number of processes that must enter; at least 1, and the same for all
   */
  public DoubleBarrier(Session session, String name, int members) {
    this.session = requireNonNull(session, "session");
    this.name = Arguments.requireName(name);
    Arguments.requirePositive(members, "members");
    this.members = members;
  }

  /**
   * Enters the barrier. Completes when all members have entered. Fails with {@link
   * io.cornerstone.recipes.session.SessionExpiredException} when the session has ended, and with
   * {@link io.cornerstone.recipes.HoldLostException} if the key of this member was deleted.
   *
   * <p>To limit the wait, call {@code orTimeout} on the returned future. When the time is over,
   * this member withdraws, and the future fails, unless the cluster answers that all have entered.
   * So all members whose sessions live enter, or none. {@code completeOnTimeout} withdraws in the
   * same way, but its future does not tell whether this member has entered. Cancelling the future
   * reverts the entry without waiting for that answer, so the others may enter without this member.
   *
   * @throws IllegalStateException if this object has entered before and has not left
   */
  public CompletableFuture<Void> enter() {
    Round next = new Round(session, name, members);
    Round earlier = round.get();
    if ((earlier != null && !earlier.hasFailed()) || !round.compareAndSet(earlier, next)) {
      next.discard();
      throw new IllegalStateException("entered already");
    }
    return next.enter(earlier);
  }

  /**
   * Leaves the barrier. Completes when all members have left. Has no effect if this object has not
   * entered.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> leave() {
    Round last = round.get();
    if (last != null) {
      last.cancelEntry();
    }
    if (last == null || last.hasFailed() || !round.compareAndSet(last, null)) {
      return ParkingFuture.completedFuture(null);
    }
    return last.leave();
  }
}
