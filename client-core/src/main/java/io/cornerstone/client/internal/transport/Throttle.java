package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.ClientClock;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.internal.environment.BackoffPolicy;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The calls that wait because a member has answered "too many requests". They continue in the order
 * in which they were started, at the pace of the cluster's answers.
 *
 * <p>Each answer has made room for one request, so it releases one call. Every fourth answer
 * releases another, which finds out whether there is more room. A burst thus adds about one refused
 * attempt for four accepted ones, whatever its size. While no answer comes, a timer releases a few
 * calls, with growing pauses.
 *
 * <p>Thread-safe; the queue belongs to the client loop.
 */
final class Throttle {
  private static final Logger LOG = LoggerFactory.getLogger(Throttle.class);
  private static final int ANSWERS_PER_EXTRA_CALL = 4;
  private static final int CALLS_PER_TIMER_MAX = 8;
  private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Loop loop;
  private final ClientClock clock;
  private final Pauses pauses;
  private final BackoffPolicy backoff;
  private final AtomicLong lastTicket = new AtomicLong();
  private final AtomicInteger waitingCount = new AtomicInteger(); // Includes those on their way.

  private final TreeMap<Long, Waiting> waiting = new TreeMap<>();
  private boolean hasTimer;
  private int silentPauses; // Since the last answer.
  private long answers;
  private long nextWarningNanos;

  private record Waiting(boolean isWrite, Runnable onTurn, Loop.Timer limit) {}

  Throttle(Loop loop, ClientClock clock, Pauses pauses, BackoffPolicy backoff) {
    this.loop = loop;
    this.clock = clock;
    this.pauses = pauses;
    this.backoff = backoff;
    this.nextWarningNanos = clock.nanos();
  }

  /** The position of a call that starts now. */
  long ticket() {
    return lastTicket.incrementAndGet();
  }

  /** Whether any call waits. */
  boolean isActive() {
    return waitingCount.get() > 0;
  }

  /**
   * Lets a call wait. One of the two tasks runs, on the client loop.
   *
   * @param onTurn also runs when the client is closed
   * @param onLate runs if the call has had no turn within {@code nanosMax}
   */
  void await(long ticket, boolean isWrite, long nanosMax, Runnable onTurn, Runnable onLate) {
    waitingCount.incrementAndGet();
    loop.execute(
        () -> {
          Loop.Timer limit =
              pauses.isClosed()
                  ? Loop.Timer.NONE
                  : loop.schedule(nanosMax, () -> expire(ticket, onLate));
          waiting.put(ticket, new Waiting(isWrite, onTurn, limit));
          startTimer();
        });
  }

  /** An attempt has ended, and was not refused as one of too many. */
  void answered(boolean isWrite) {
    if (isActive()) {
      loop.execute(() -> useRoom(isWrite));
    }
  }

  private void useRoom(boolean isOfWrite) {
    Map.Entry<Long, Waiting> first = waiting.firstEntry();
    if (first != null
        && (isOfWrite || !first.getValue().isWrite())) { // A read frees no room in the log.
      silentPauses = 0;
      release(++answers % ANSWERS_PER_EXTRA_CALL == 0 ? 2 : 1);
    }
  }

  private void startTimer() {
    if (pauses.isClosed()) {
      release(waiting.size());
    } else if (waiting.isEmpty()) {
      silentPauses = 0;
    } else if (!hasTimer) {
      hasTimer = true;
      pauses.begin(backoff.pauseNanos(++silentPauses), this::pauseEnded);
    }
  }

  private void pauseEnded() {
    hasTimer = false;
    int calls = Math.min(CALLS_PER_TIMER_MAX, Math.max(1, silentPauses));
    startTimer(); // First, so that the pauses grow even if the only call is released.
    release(calls);
  }

  private void release(int calls) {
    for (int i = 0; i < calls && !waiting.isEmpty(); i++) {
      Map.Entry<Long, Waiting> first = waiting.pollFirstEntry();
      waitingCount.decrementAndGet();
      first.getValue().limit().cancel();
      first.getValue().onTurn().run();
    }
  }

  private void expire(long ticket, Runnable onLate) {
    if (waiting.remove(ticket) == null) {
      return;
    }
    waitingCount.decrementAndGet();
    if (clock.nanos() - nextWarningNanos >= 0) {
      nextWarningNanos = clock.nanos() + WARNING_INTERVAL_NANOS;
      LOG.warn(
          "the cluster had too many requests until the deadline of a call; the log of the members"
              + " names the limit: waitingCalls={}",
          waiting.size());
    }
    onLate.run();
  }
}
