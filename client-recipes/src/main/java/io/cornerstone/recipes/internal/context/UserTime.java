package io.cornerstone.recipes.internal.context;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import java.time.Duration;

/**
 * The time that an {@link Execution} spends in code of the user. This clock stands still while a
 * recipe waits for the cluster and ignores the interrupt, as a release does in an outage.
 * Thread-safe.
 */
final class UserTime {
  /**
   * The start of each wait counts. Otherwise a loop that ignores its interrupt and only writes to a
   * healthy cluster would seem to take no time.
   */
  private static final long COUNTED_NANOS = Duration.ofMillis(100).toNanos();

  private final Environment environment;

  @GuardedBy("this")
  private int waits;

  @GuardedBy("this")
  private long waitStartNanos;

  /** The sum for the waits that have ended. */
  @GuardedBy("this")
  private long pausedNanos;

  UserTime(Environment environment) {
    this.environment = environment;
  }

  synchronized void beginWait() {
    if (waits++ == 0) {
      waitStartNanos = environment.nanos();
    }
  }

  synchronized void endWait() {
    if (--waits == 0) {
      pausedNanos += pauseOfWait();
    }
  }

  @GuardedBy("this")
  private long pauseOfWait() {
    return Math.max(0, environment.nanos() - waitStartNanos - COUNTED_NANOS);
  }

  private synchronized long paused() {
    return waits == 0 ? pausedNanos : pausedNanos + pauseOfWait();
  }

  /** Runs an action as a callback when this clock has advanced by a delay. */
  Registration after(Duration delay, Runnable action) {
    Alarm alarm = new Alarm(action);
    alarm.set(delay, paused());
    return alarm;
  }

  /** Sleeps for the delay, and then again for as long as the clock has stood still meanwhile. */
  private final class Alarm implements Registration {
    private final Runnable action;
    private volatile Registration timer = () -> {};
    private volatile boolean isClosed;

    Alarm(Runnable action) {
      this.action = action;
    }

    synchronized void set(Duration delay, long pausedBefore) {
      if (!isClosed) {
        timer = environment.after(delay, () -> ring(pausedBefore));
      }
    }

    private void ring(long pausedBefore) {
      long paused = paused();
      if (paused > pausedBefore) {
        set(Duration.ofNanos(Math.max(paused - pausedBefore, COUNTED_NANOS)), paused);
      } else if (!isClosed) {
        action.run();
      }
    }

    @Override
    public synchronized void close() {
      isClosed = true;
      timer.close();
    }
  }
}
