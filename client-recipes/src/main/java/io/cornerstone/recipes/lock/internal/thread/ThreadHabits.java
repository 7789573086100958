package io.cornerstone.recipes.lock.internal.thread;

import com.google.common.collect.MapMaker;
import io.cornerstone.client.Registration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Learns whether a thread works under its holds from {@code acquire}, or hands them to other
 * threads. A hold that was handed over ends without its thread, so a wait note that named it would
 * show a cycle that does not exist. Thread-safe.
 *
 * <pre>
 * UNKNOWN              another thread releases a hold                       HANDS_OVER
 * UNKNOWN, HANDS_OVER  the thread releases a hold under which it has asked  NESTS
 *                      for another lock
 * HANDS_OVER           a hold stays open through a long wait of the thread  NESTS
 * </pre>
 *
 * <p>A thread can also take two locks and then hand both over. Releases do not tell that from two
 * single hand-overs, but a wait that stands still without its note does.
 */
public final class ThreadHabits {
  /** Neither the values nor the trackers refer to a thread, so an entry ends with its thread. */
  private final Map<Thread, AtomicReference<Habit>> habits = new MapMaker().weakKeys().makeMap();

  private enum Habit {
    UNKNOWN,
    HANDS_OVER,
    NESTS
  }

  /** Follows one hold. */
  public static class Tracker {
    /** For a hold that says nothing about the habit of its thread, and is always in its notes. */
    public static final Tracker NONE = new Tracker();

    private Tracker() {}

    /** Whether the wait notes of the thread name this hold. */
    public boolean isNoted() {
      return true;
    }

    /** Reports that the thread waits for another lock, until the result is closed. */
    public Registration beginNestedWait() {
      return () -> {};
    }

    /** Reports that such a wait stands still. Returns whether this hold is noted only from now. */
    public boolean onStall() {
      return false;
    }

    /** Reports that the calling thread releases the hold. Only the first call counts. */
    public void onRelease() {}
  }

  /** Returns the tracker for a hold that the calling thread takes with {@code acquire}. */
  public Tracker track() {
    return new Acquired(
        habits.computeIfAbsent(
            Thread.currentThread(), thread -> new AtomicReference<>(Habit.UNKNOWN)));
  }

  private final class Acquired extends Tracker {
    private final AtomicReference<Habit> habit;
    private final AtomicBoolean isReleased = new AtomicBoolean();
    private volatile boolean isThreadWaiting;
    private boolean hasNestedRequest; // Only the acquiring thread uses it.

    Acquired(AtomicReference<Habit> habit) {
      this.habit = habit;
    }

    @Override
    public boolean isNoted() {
      return habit.get() != Habit.HANDS_OVER;
    }

    @Override
    public Registration beginNestedWait() {
      hasNestedRequest = true;
      isThreadWaiting = true;
      return () -> isThreadWaiting = false;
    }

    @Override
    public boolean onStall() {
      return isThreadWaiting
          && !isReleased.get()
          && habit.compareAndSet(Habit.HANDS_OVER, Habit.NESTS);
    }

    @Override
    public void onRelease() {
      if (isReleased.getAndSet(true)) {
        return;
      }
      boolean isOwnThread = habit.equals(habits.get(Thread.currentThread()));
      if (!isOwnThread) {
        habit.compareAndSet(Habit.UNKNOWN, Habit.HANDS_OVER);
      } else if (hasNestedRequest) {
        habit.set(Habit.NESTS);
      }
    }
  }
}
