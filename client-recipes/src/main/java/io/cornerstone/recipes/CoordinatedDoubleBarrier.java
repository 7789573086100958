package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Multiset;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.coordinator.NoSession;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.sync.DoubleBarrier;
import io.cornerstone.recipes.sync.internal.UnfinishedRounds;
import io.cornerstone.recipes.sync.internal.barrier.Round;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One member of a {@link DoubleBarrier} of a {@link Coordinator}. It enters and leaves once per
 * round. A member that loses its session after the entry counts as having left, and gets {@link
 * HoldLostException} when it leaves. Entering and leaving take several requests, so a timeout below
 * a second counts as one second, and so does zero.
 *
 * <pre>{@code
 * CoordinatedDoubleBarrier step = coordinator.doubleBarrier("barriers/step", 3);
 * step.run(Duration.ofMinutes(1), () -> compute()); // All three start and end together.
 * }</pre>
 */
public final class CoordinatedDoubleBarrier {
  private static final String STRAGGLERS = "; not all were seen to leave the previous round";

  private final Context context;
  private final String name;
  private final int members;
  private final AtomicReference<State> state = new AtomicReference<>(Step.NEW);

  /** Has the name of a barrier once for each member of this coordinator that is inside it. */
  private final Multiset<String> entered;

  private final UnfinishedRounds unfinished;

  /**
   * The work of one member in one round.
   *
   * @param <E> the checked exception of the work, which the compiler infers
   */
  @FunctionalInterface
  public interface Work<E extends Exception> {
    /** Does the work. */
    void run() throws E, InterruptedException;
  }

  /**
   * The thread that moves the state to ENTERING or LEAVING owns it until its call returns.
   *
   * <pre>
   * NEW, OUTSIDE  enter                             ENTERING
   * ENTERING      all have entered; the call fails  Inside; OUTSIDE
   * Inside        leave                             LEAVING
   * LEAVING       the call ends                     OUTSIDE
   * </pre>
   */
  private sealed interface State {}

  private enum Step implements State {
    NEW,
    OUTSIDE,
    ENTERING,
    LEAVING
  }

  private record Inside(Round round, Session session, Registration counted) implements State {}

  CoordinatedDoubleBarrier(Context context, Multiset<String> entered, String name, int members) {
    Arguments.requirePositive(members, "members");
    this.context = context;
    this.name = name;
    this.members = members;
    this.entered = entered;
    this.unfinished = UnfinishedRounds.of(context);
  }

  /**
   * {@linkplain #enter Enters}, runs work on the calling thread, and {@linkplain #leave leaves},
   * however the work ends. If the work throws, this member still waits for the others, unless it is
   * interrupted. It then throws the exception of the work, with a failure of that wait as a
   * suppressed exception.
   *
   * @param timeout how long to wait for the others before the work, and again after it. It does not
   *     limit the work.
   * @throws HoldLostException as {@link #leave} does. The loss does not interrupt the work.
   */
  public <E extends Exception> void run(Duration timeout, Work<E> work)
      throws E, InterruptedException, TimeoutException {
    requireNonNull(work, "work");
    enter(timeout);
    try {
      work.run();
    } catch (Throwable thrown) {
      leaveAfter(thrown, timeout);
      throw thrown;
    }
    leave(timeout);
  }

  private void leaveAfter(Throwable thrown, Duration timeout) {
    try {
      leave(timeout, !(thrown instanceof InterruptedException));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException | RuntimeException e) {
      thrown.addSuppressed(e);
    }
  }

  /**
   * Enters, and waits until all members have entered, also across lost sessions. Call {@link
   * #leave} on this same object in a {@code finally} block, or use {@link #run}: until then, this
   * member counts in every round.
   *
   * <p>All members whose sessions live enter, or none. After a timeout or an interrupt, this member
   * withdraws and throws, unless the cluster answers that all have entered. It then enters too, and
   * keeps its interrupt. In an outage, it waits for that answer until its session ends.
   *
   * <p>If a {@link #leave} of this coordinator has ended before all members had left this barrier,
   * this call first waits for those members. That wait counts towards the timeout.
   *
   * @throws IllegalStateException if this object has entered before and has not left
   * @throws HoldLostException if the key of this member was deleted while it waited
   */
  public void enter(Duration timeout) throws InterruptedException, TimeoutException {
    Deadline deadline = context.deadline(timeout).withAttempt();
    if (!state.compareAndSet(Step.NEW, Step.ENTERING)
        && !state.compareAndSet(Step.OUTSIDE, Step.ENTERING)) {
      throw new IllegalStateException(
          "double barrier " + Printable.of(name) + " was entered already");
    }
    State next = Step.OUTSIDE;
    try (Registration _ = context.names().claim(name, NameUse.DOUBLE_BARRIER)) {
      next =
          context
              .waits()
              .withSession(
                  deadline,
                  session -> {
                    context.names().sampleOthers(name, NameUse.DOUBLE_BARRIER);
                    unfinished.await(name, session, deadline);
                    Round round = new Round(session, name, members);
                    awaitEntry(round, deadline);
                    return new Inside(round, session, countInside(session));
                  });
    } catch (TimeoutException e) {
      throw late("entered", timeout, unfinished.contains(name) ? STRAGGLERS : "");
    } finally {
      state.set(next);
    }
  }

  private void awaitEntry(Round round, Deadline deadline)
      throws InterruptedException, TimeoutException {
    CompletableFuture<Void> entered = round.enter(null);
    try {
      context.waits().await(ParkingFuture.following(entered), deadline); // Cancels only the copy.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      if (withdraw(round, entered)) {
        Thread.interrupted();
        throw e;
      }
    } catch (TimeoutException e) {
      if (withdraw(round, entered)) {
        throw e;
      }
    } catch (RuntimeException | Error e) {
      if (entered.cancel(true) || round.hasFailed()) {
        throw e;
      }
    }
  }

  /** Returns false if it is too late, because all members have entered. */
  private boolean withdraw(Round round, CompletableFuture<Void> entered)
      throws InterruptedException {
    round.withdraw(new TimeoutException());
    try {
      context.waits().await(entered, Deadline.never(context.client()).uninterruptible());
      return false;
    } catch (TimeoutException | SessionExpiredException e) {
      return true;
    }
  }

  /** Counts this member until the result is closed, or its key ends with the session. */
  private Registration countInside(Session session) {
    entered.add(name);
    Slot count = new Slot();
    count.put(() -> entered.remove(name));
    Registration sessionEnd = session.onEnded(last -> count.close());
    return () -> {
      sessionEnd.close();
      count.close();
    };
  }

  /**
   * Leaves, and waits until all members have left. This member has left also after a timeout or an
   * interrupt. Has no effect if the entry has failed, or this object has left already.
   *
   * @throws HoldLostException after the wait, if the session has ended since the entry. The members
   *     may then not have ended the round together.
   * @throws IllegalStateException if {@link #enter} was never called on this object, and another
   *     object of this coordinator is inside the barrier
   */
  public void leave(Duration timeout) throws InterruptedException, TimeoutException {
    leave(timeout, true);
  }

  private void leave(Duration timeout, boolean waitsForOthers)
      throws InterruptedException, TimeoutException {
    Deadline deadline = context.deadline(timeout).withAttempt();
    if (state.get() == Step.NEW && entered.contains(name)) {
      throw new IllegalStateException(
          "double barrier %s was entered through another object; each call of doubleBarrier returns a new member, so call leave on the object that has entered, or use run"
              .formatted(Printable.of(name)));
    }
    if (!(state.get() instanceof Inside inside) || !state.compareAndSet(inside, Step.LEAVING)) {
      return;
    }
    inside.counted().close();
    CompletableFuture<Void> left = inside.round().leave();
    try {
      if (waitsForOthers) {
        awaitOthers(left, inside, deadline);
      } else {
        left.cancel(false); // The key is still deleted.
      }
    } catch (TimeoutException e) {
      throw late("left", timeout, "");
    } finally {
      if (!left.isDone() || left.isCompletedExceptionally()) {
        unfinished.add(name, inside.round().markedAt());
      }
      state.set(Step.OUTSIDE);
    }
  }

  /** Waits also after a loss, so that the next round does not begin while others still work. */
  private void awaitOthers(CompletableFuture<Void> left, Inside inside, Deadline deadline)
      throws InterruptedException, TimeoutException {
    Session session = inside.session();
    try {
      context.waits().await(left, deadline);
    } catch (TimeoutException | EtcdException e) {
      if (isLost(session)) {
        HoldLostException lost = lost();
        lost.addSuppressed(e);
        throw lost;
      }
      throw e;
    }
    if (isLost(session) || (!inside.round().hasKeptKey() && isLeaseGone(session, deadline))) {
      throw lost();
    }
  }

  private static boolean isLost(Session session) {
    return !session.isAlive() && !(session.state() instanceof LeaseState.Closed);
  }

  /** Asks the cluster, because the session learns of a revocation only with its next renewal. */
  private static boolean isLeaseGone(Session session, Deadline deadline)
      throws InterruptedException {
    CompletableFuture<Boolean> isGone =
        session
            .client()
            .leases()
            .timeToLive(session.leaseId())
            .handle((lease, failure) -> failure == null && lease.remaining().isEmpty());
    return (deadline.await(isGone) && Waiting.join(isGone)) || isLost(session);
  }

  private HoldLostException lost() {
    return new HoldLostException(
        "the session ended inside double barrier %s, so its members may not have ended the round together"
            .formatted(name));
  }

  private TimeoutException late(String step, Duration timeout, String detail)
      throws InterruptedException {
    return NoSession.timeout(
        context.sessions(),
        "double barrier %s was not %s by all %s members within %s%s"
            .formatted(name, step, members, Durations.text(timeout), detail));
  }

  /**
   * The asynchronous recipe for the current session. It ends with that session, so do not keep it.
   *
   * @throws TimeoutException if there is no session within the client's call timeout
   */
  public DoubleBarrier async() throws InterruptedException, TimeoutException {
    return new DoubleBarrier(context.waits().session(), name, members);
  }
}
