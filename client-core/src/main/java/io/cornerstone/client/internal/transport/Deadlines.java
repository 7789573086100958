package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.env.ClientClock;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.text.Log;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs an action when a deadline passes: never early, and at most one tick late. Thread-safe.
 *
 * <p>One timer of the loop is set for the earliest deadline, and stays when that is cancelled. The
 * deadlines of later calls are behind it, so a call that is answered in time wakes no thread.
 * gRPC's own deadlines are not used, because it sets a timer per call on one of its threads.
 *
 * <p>Callers and the threads of the network share no lock, for the reason that {@code SystemLoop}
 * gives.
 */
final class Deadlines {
  private static final Log LOG = Log.of(Deadlines.class);

  /** Deadlines are rounded up to this, so that those of a burst of calls pass together. */
  static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The longest delay of the timer, which is also the longest time that it outlasts the calls. */
  static final long DELAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  private final ClientClock clock;
  private final Loop loop;
  private final long origin; // All times count from here.
  private final NavigableSet<Deadline> pending = new ConcurrentSkipListSet<>();
  private final Deadline earliest = new Deadline(Long.MIN_VALUE, 0, () -> {});
  private final AtomicLong nextNumber = new AtomicLong();

  /** No pending deadline is earlier, unless it has rung. */
  private final AtomicReference<@Nullable Alarm> alarm = new AtomicReference<>();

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
    long due = (elapsed() + TimeLimits.nanos(nanos) + TICK_NANOS - 1) / TICK_NANOS * TICK_NANOS;
    Deadline deadline = new Deadline(due, nextNumber.getAndIncrement(), late);
    pending.add(deadline);
    ringBy(due);
    return deadline;
  }

  private long elapsed() {
    return clock.nanos() - origin;
  }

  private void ringBy(long due) {
    for (Alarm set = alarm.get(); set == null || set.hasRung || due < set.due; set = alarm.get()) {
      long now = elapsed();
      long delay = Math.clamp(due - now, 0, DELAY_NANOS_MAX);
      Alarm next = new Alarm(now + delay);
      next.timer = loop.scheduleRepeatable(delay, next);
      if (alarm.compareAndSet(set, next)) {
        if (set != null) {
          set.timer.cancel();
        }
        return;
      }
      next.timer.cancel();
    }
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
    for (Deadline first = first(); first != null; first = first()) {
      if (first.due > elapsed()) {
        ringBy(first.due);
        return null;
      }
      if (pending.remove(first)) {
        return first;
      }
    }
    return null;
  }

  private @Nullable Deadline first() {
    return pending.ceiling(earliest);
  }

  private final class Alarm implements Runnable {
    private final long due;
    private Loop.Timer timer = Loop.Timer.NONE; // Set before the alarm is published.
    private volatile boolean hasRung;

    Alarm(long due) {
      this.due = due;
    }

    @Override
    public void run() {
      hasRung = true;
      passAllDue();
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
      pending.remove(this);
    }

    @Override
    public int compareTo(Deadline other) {
      return due != other.due ? Long.compare(due, other.due) : Long.compare(number, other.number);
    }
  }
}
