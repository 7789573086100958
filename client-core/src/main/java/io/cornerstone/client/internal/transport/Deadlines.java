package io.cornerstone.client.internal.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.internal.env.ClientClock;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.internal.environment.QueuelessLock;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Log;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Runs an action when a deadline passes: never early, and at most one tick late. Thread-safe.
 *
 * <p>One timer of the loop is set for the earliest deadline, and stays when that is cancelled. The
 * deadlines of later calls are behind it, so a call that is answered in time wakes no thread.
 * gRPC's own deadlines are not used, because it sets a timer per call on one of its threads.
 */
final class Deadlines {
  private static final Log LOG = Log.of(Deadlines.class);

  /** Deadlines are rounded up to this, so that those of a burst of calls pass together. */
  static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The longest delay of the timer, which is also the longest time that it outlasts the calls. */
  static final long DELAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  private static final long NEVER = Long.MAX_VALUE;

  private final ClientClock clock;
  private final Loop loop;
  private final long origin; // All times count from here.
  private final Lock lock = new QueuelessLock();

  @GuardedBy("lock")
  private final NavigableSet<Deadline> pending = new TreeSet<>();

  @GuardedBy("lock")
  private long nextNumber;

  @GuardedBy("lock")
  private Loop.Timer timer = Loop.Timer.NONE;

  @GuardedBy("lock")
  private long timerDue = NEVER; // No pending deadline is earlier, unless the timer is due.

  Deadlines(ClientClock clock, Loop loop) {
    this.clock = clock;
    this.loop = loop;
    this.origin = clock.nanos();
  }

  /**
   * Sets a deadline.
   *
   * @param late runs on the client loop when the deadline passes, unless it is cancelled before
   */
  Deadline in(long nanos, Runnable late) {
    lock.lock();
    try {
      long due = Math.ceilDiv(elapsed() + TimeLimits.nanos(nanos), TICK_NANOS) * TICK_NANOS;
      if (due < timerDue) {
        setTimer(due);
      }
      Deadline deadline = new Deadline(due, nextNumber++, late);
      pending.add(deadline);
      return deadline;
    } finally {
      lock.unlock();
    }
  }

  private long elapsed() {
    return clock.nanos() - origin;
  }

  @GuardedBy("lock")
  private void setTimer(long due) {
    long now = elapsed();
    long delay = Math.min(Math.max(0, due - now), DELAY_NANOS_MAX);
    Loop.Timer replaced = timer;
    timer = loop.scheduleRepeatable(delay, this::passAllDue);
    timerDue = now + delay;
    replaced.cancel();
  }

  private void passAllDue() {
    for (Deadline due = takeDue(); due != null; due = takeDue()) {
      try {
        due.late.run();
      } catch (RuntimeException | Error e) {
        LOG.error(
            "the action of a deadline threw an exception; other deadlines are not affected", e);
      }
    }
  }

  /** If no deadline has passed, sets the timer for the next one and returns null. */
  private @Nullable Deadline takeDue() {
    lock.lock();
    try {
      if (pending.isEmpty()) {
        timerDue = NEVER;
      } else if (pending.first().due > elapsed()) {
        setTimer(pending.first().due);
      } else {
        return pending.pollFirst();
      }
      return null;
    } finally {
      lock.unlock();
    }
  }

  /** One deadline. */
  final class Deadline implements Comparable<Deadline> {
    private final long due;
    private final long number;
    private final Runnable late;

    private Deadline(long due, long number, Runnable late) {
      this.due = due;
      this.number = number;
      this.late = late;
    }

    /** Cancels the deadline. Has no effect if it has passed. */
    void cancel() {
      lock.lock();
      try {
        pending.remove(this);
      } finally {
        lock.unlock();
      }
    }

    @Override
    public int compareTo(Deadline other) {
      return due != other.due ? Long.compare(due, other.due) : Long.compare(number, other.number);
    }
  }
}
