package io.cornerstone.recipes.limiter.internal;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.layout.Rate;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Serves the callers of one rate limiter in one process, in order. Thread-safe.
 *
 * <p>This is the generic cell rate algorithm. A permit costs a fixed interval of time, and the
 * cluster hands out {@linkplain Reservations spans of time} that do not overlap. A permit is
 * granted no earlier than the end of its interval, and no later than the time of a burst, plus
 * {@link #LATENESS_NANOS}, after its start. So no period has more grants than a burst and the rate
 * for its length plus that lateness, whatever happens to requests and processes.
 *
 * <p>A process reserves one span for many callers, and the next one when that is used up. The spans
 * of waiting processes lie in the future, in the order of their reservations. While permits are
 * saved up, a busy process doubles its spans, so that slow requests do not limit the rate.
 *
 * <p>For example, at 100 permits a second the interval is 10 ms. Suppose that eight callers of this
 * process are waiting for one permit each when it reserves, and that other processes have reserved
 * the next second. The process gets the 50 ms after that second, which is one {@linkplain
 * #TURN_NANOS turn}, and grants five permits, one at the end of each interval. It then reserves a
 * span for the other three. With a burst of 20, no second has more than 20 + 100 + 10 grants, of
 * which the 10 are for the lateness.
 */
public final class Limiter {
  /**
   * How late a response or a timer may be. A reserved permit is dropped when it is older than the
   * time of a burst plus this. A longer time would drop fewer permits, and allow larger peaks.
   */
  private static final long LATENESS_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * The longest turn of a process while others may wait, unless its first caller needs more. Longer
   * turns would need fewer requests, and make the other processes wait longer.
   */
  private static final long TURN_NANOS = Duration.ofMillis(50).toNanos();

  /**
   * The longest span of saved permits that a busy process takes beyond what its callers ask. Such
   * permits save requests, but are lost to the other processes if no caller comes.
   */
  private static final long AHEAD_NANOS = Duration.ofMillis(250).toNanos();

  /**
   * A process reserves permits at most this far ahead, because they are lost if it dies. The
   * horizon grows with the time that a caller has waited, so the process with the oldest caller
   * comes first.
   */
  private static final long HORIZON_NANOS = Duration.ofSeconds(5).toNanos();

  /**
   * The horizon grows by a twentieth of the time that the first caller has waited: from 5 s to 8 s
   * in a minute. A faster growth would favor old callers more, and risk more permits.
   */
  private static final int HORIZON_GROWTH_DIVISOR = 20;

  /**
   * While its span is beyond the horizon, a process plans again at least this often. It then
   * notices if the key was deleted, which frees the permits.
   */
  private static final long SLEEP_NANOS_MAX = Duration.ofSeconds(10).toNanos();

  private final Client client;
  private final Supplier<Rate> latestRate;
  private final SerialExecutor steps;
  private final SharedClock clock;
  private final Reservations reservations;
  private final SequencedSet<Waiter> waiters = new LinkedHashSet<>();
  private final Slot timer = new Slot();

  private Rate rate;

  /**
   * The <i>stock</i> is the time that is reserved and not yet granted. It begins here, and ends
   * before {@link #stockUntilNanos}.
   */
  private long stockFromNanos;

  private long stockUntilNanos;
  private Set<Waiter> covered = Set.of(); // The waiters whom the last span was reserved for.
  private long usedNanos; // The granted part of the last span; 0 after an idle time.
  private long lastGrantNanos;
  private boolean isReserving;

  /**
   * The end that was first planned for a span that is not reserved yet; see {@link
   * #dueForReserving}.
   */
  private long plannedEndNanos = Long.MAX_VALUE;

  private long permitsWanted; // The sum over all waiters.
  private volatile boolean hasWaiters; // The retries read it outside of the steps.

  private record Waiter(int permits, Deadline deadline, CompletableFuture<Boolean> result) {}

  /**
   * @param latestRate is read again after {@link #onRateChanged}
   * @param onSkew called once if the time of the limiter is far ahead of this process. This object
   *     must then be kept, since a new one could not tell how long the limiter has been idle.
   */
  public Limiter(Client client, String name, Supplier<Rate> latestRate, Runnable onSkew) {
    Environment environment = Environment.of(client);
    this.client = client;
    this.latestRate = latestRate;
    this.rate = latestRate.get();
    this.steps = new SerialExecutor(environment);
    this.clock = new SharedClock(client, name, onSkew);
    this.reservations = new Reservations(client, name, rate, clock);
  }

  /**
   * Completes with true when permits are granted, or with false as soon as it is known that they
   * would come after the deadline. Cancelling the result ends the wait.
   */
  public CompletableFuture<Boolean> acquire(int permits, Deadline deadline) {
    Waiter waiter = new Waiter(permits, deadline, new ParkingFuture<>());
    steps.execute(() -> add(waiter));
    steps.whenDone(
        waiter.result(),
        () -> {
          if (remove(waiter)) {
            serve();
          }
        });
    return waiter.result();
  }

  /** Adopts the new rate. The reserved span of time stays, and now buys permits at that rate. */
  public void onRateChanged() {
    steps.execute(() -> {
      rate = latestRate.get();
      reservations.setRate(rate);
      covered = Set.of();
      plannedEndNanos = Long.MAX_VALUE;
      List.copyOf(waiters).forEach(this::refuseIfTooLarge);
      serve();
    });
  }

  /**
   * Refuses a caller that wants more than a burst. The stock never holds that many permits, so the
   * process would reserve without end.
   */
  @CanIgnoreReturnValue
  private boolean refuseIfTooLarge(Waiter waiter) {
    if (waiter.permits() <= rate.burst()) {
      return false;
    }
    IllegalArgumentException refusal = notInBurst(rate, waiter.permits());
    remove(waiter);
    steps.deliver(() -> waiter.result().completeExceptionally(refusal));
    return true;
  }

  public static IllegalArgumentException notInBurst(Rate rate, int permits) {
    return new IllegalArgumentException(
        "permits must be from 1 to the burst of %d, not %d".formatted(rate.burst(), permits));
  }

  private void add(Waiter waiter) {
    if (refuseIfTooLarge(waiter)) {
      return;
    }
    long now = clock.now();
    long start = stockFromNanos < stockUntilNanos ? stockFromNanos : reservations.firstFree(now);
    if (!waiters.isEmpty() && isTooLate(waiter, start, permitsWanted + waiter.permits(), now)) {
      answer(waiter, false);
      return;
    }
    if (waiters.isEmpty() && now - lastGrantNanos > LATENESS_NANOS) {
      usedNanos = 0;
    }
    waiters.add(waiter);
    permitsWanted += waiter.permits();
    hasWaiters = true;
    serve();
  }

  @CanIgnoreReturnValue
  private boolean remove(Waiter waiter) {
    boolean wasWaiting = waiters.remove(waiter);
    plannedEndNanos = covered.contains(waiter) ? Long.MAX_VALUE : plannedEndNanos;
    permitsWanted -= wasWaiting ? waiter.permits() : 0;
    hasWaiters = !waiters.isEmpty();
    return wasWaiting;
  }

  private void answer(Waiter waiter, boolean isGranted) {
    remove(waiter);
    steps.deliver(() -> waiter.result().complete(isGranted));
  }

  /**
   * Whether these permits, counted from {@code start}, would be due after the deadline of the
   * waiter. Even a waiter without time left waits as long as one request takes.
   */
  private boolean isTooLate(Waiter waiter, long start, long permits, long now) {
    long patience = Math.max(waiter.deadline().leftNanos(), reservations.leadNanos());
    return (double) permits * rate.intervalNanos() + (start - now) > patience;
  }

  /**
   * Grants the permits that are due, in the order of the calls. Then waits for the next one, or
   * reserves a span if the stock is too small for the first waiter.
   */
  private void serve() {
    long now = clock.now();
    stockFromNanos = Math.max(stockFromNanos, now - rate.burstNanos() - LATENESS_NANOS);
    timer.put(() -> {});
    while (!waiters.isEmpty()) {
      Waiter first = waiters.getFirst();
      long due = stockFromNanos + first.permits() * rate.intervalNanos();
      if (due > stockUntilNanos) {
        if (!isReserving) {
          reserve(now);
        }
        return;
      } else if (due <= now) {
        usedNanos += due - stockFromNanos;
        lastGrantNanos = now;
        stockFromNanos = due;
        answer(first, true);
      } else if (!covered.contains(first)
          && isTooLate(first, stockFromNanos, first.permits(), now)) {
        answer(first, false);
      } else {
        serveAfter(due - now);
        return;
      }
    }
  }

  /** Serves the waiters after this delay, or as soon as the test kit moves the time. */
  private void serveAfter(long nanos) {
    Registration due = steps.schedule(Duration.ofNanos(nanos), this::serve);
    Registration moves = JobClock.onMoved(() -> steps.execute(this::serve));
    timer.put(() -> {
      due.close();
      moves.close();
    });
  }

  /** Reserves a span for the first waiters, and refuses those for whom it would come too late. */
  private void reserve(long now) {
    long free = reservations.firstFree(now);
    // A rest that is too short, as after a late response, is extended if no other span follows it.
    long oldest = Math.max(stockFromNanos, now + reservations.leadNanos() - rate.burstNanos());
    long start = free == stockUntilNanos ? Math.min(free, oldest) : free;
    long turnEnd = Math.max(start, now + reservations.leadNanos()) + TURN_NANOS;
    long permits = 0;
    covered = new HashSet<>();
    for (Waiter next : List.copyOf(waiters)) {
      long sum = permits + next.permits();
      if (isTooLate(next, start, sum, now)) {
        if (reservations.forgetIfOld()) { // Someone may have deleted the key.
          reserve(now);
          return;
        }
        answer(next, false);
      } else if (permits == 0 || start + sum * rate.intervalNanos() <= turnEnd) {
        permits = sum;
        covered.add(next);
      } else {
        break;
      }
    }
    if (permits == 0) {
      return;
    }
    long end = start + permits * rate.intervalNanos();
    // This is the time by which the span still lies beyond the horizon.
    long early = dueForReserving(start, end, now) - now - horizonNanos();
    if (end <= free) {
      serve(); // The stock was too small only for a caller that has been refused.
    } else if (early <= 0) {
      // A busy process takes twice what it has used of its last span, but only from saved permits.
      long ahead =
          Math.min(Math.min(2 * usedNanos, AHEAD_NANOS), now - start) / rate.intervalNanos();
      send(reservations.bid(now, Math.max(permits, ahead) * rate.intervalNanos() - (free - start)));
    } else if (reservations.forgetIfOld()) {
      reserve(now);
    } else {
      plannedEndNanos = Math.min(end, plannedEndNanos);
      // The horizon grows by a twentieth of the pause, so 20/21 of the time are enough.
      long pause = early - early / (HORIZON_GROWTH_DIVISOR + 1);
      serveAfter(Math.min(pause, SLEEP_NANOS_MAX));
    }
  }

  /**
   * Returns the time that must be within the horizon before a span is reserved. Normally that is
   * the end of the span, so that few permits are lost if the process dies. Other processes may
   * reserve first meanwhile, which moves that end. The caller gives way to them only until the end
   * that it first planned, so its wait at most doubles. A caller whose deadline is too near for
   * that does not give way.
   */
  private long dueForReserving(long start, long end, long now) {
    boolean canGiveWay = waiters.getFirst().deadline().leftNanos() / 2 > end - now;
    return Math.max(start + rate.intervalNanos(), canGiveWay ? Math.min(end, plannedEndNanos) : 0);
  }

  private long horizonNanos() {
    Deadline oldest = waiters.getFirst().deadline();
    long waitedNanos = oldest.environment().nanos() - oldest.startNanos();
    return HORIZON_NANOS + reservations.leadNanos() + waitedNanos / HORIZON_GROWTH_DIVISOR;
  }

  /**
   * Sends a bid. If its response is lost, the repeated bid fails, and the permits of the first are
   * spent without being used.
   */
  private void send(Reservations.Bid bid) {
    isReserving = true;
    AtomicBoolean isAbandoned = new AtomicBoolean();
    steps.whenDone(
        Retry.untilAnswered(
            client,
            bid.txn()::commit,
            failure -> {
              isAbandoned.set(!hasWaiters);
              return isAbandoned.get();
            }),
        result -> {
          answered(bid, result);
          resume();
        },
        failure -> {
          if (!isAbandoned.get()) {
            fail(failure);
          }
          resume();
        });
  }

  private void answered(Reservations.Bid bid, TxnResult result) {
    try {
      OptionalLong start = reservations.startIfWon(bid, result);
      if (start.isPresent()) {
        usedNanos = 0;
        stockFromNanos = start.getAsLong() == stockUntilNanos ? stockFromNanos : start.getAsLong();
        stockUntilNanos = bid.state().spentNanos();
      }
    } catch (IllegalStateException foreignValue) {
      fail(foreignValue);
    }
  }

  private void resume() {
    isReserving = false;
    serve();
  }

  private void fail(Throwable failure) {
    for (Waiter waiter : List.copyOf(waiters)) {
      remove(waiter);
      steps.deliver(() -> waiter.result().completeExceptionally(failure));
    }
  }
}
