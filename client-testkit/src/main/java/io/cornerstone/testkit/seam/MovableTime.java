package io.cornerstone.testkit.seam;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.SerialExecutor;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time by which members measure the lifetimes of leases and the age of the history. A test can
 * move it ahead. Elections and timeouts use the real time, so they do not notice.
 *
 * <p>Periodic tasks run as often as they would have in the meantime, and in the same order, so that
 * for instance automatic compaction sees the revisions at the right times. Thread-safe.
 */
public final class MovableTime implements Clock {
  /** Tasks with a shorter delay wait in real time. */
  private static final Duration DELAY_MIN = Duration.ofMillis(500);

  /** Tasks with a shorter delay run once when the time has moved, not each time they are due. */
  private static final Duration PERIOD_MIN = Duration.ofSeconds(1);

  /** Later runs would not change anything: the store stays the same while the time moves. */
  private static final int RUNS_MAX = 10_000;

  private static final long TASK_SECONDS_MAX = 1;

  private final AtomicLong aheadNanos = new AtomicLong();

  @GuardedBy("this")
  private final Set<Timer> timers = new HashSet<>();

  private final class Timer implements SerialExecutor.Cancellable {
    private final SerialExecutor executor;
    private final Duration delay;
    private final long due;
    private final Runnable task;
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final CountDownLatch done = new CountDownLatch(1);
    private volatile SerialExecutor.Cancellable real = () -> {};

    Timer(SerialExecutor executor, Duration delay, Runnable task) {
      this.executor = executor;
      this.delay = delay;
      this.due = monotonicNanos() + delay.toNanos();
      this.task = task;
    }

    void start() {
      real = executor.schedule(Duration.ofNanos(due - monotonicNanos()), this::run);
    }

    void run() {
      if (isOver.compareAndSet(false, true)) {
        forget(this);
        try {
          task.run();
        } finally {
          done.countDown();
        }
      }
    }

    /** Runs the task on its thread. Does not wait long for a member that is suspended. */
    void runNow() {
      forget(this);
      real.cancel();
      executor.execute(this::run);
      try {
        var _ = done.await(TASK_SECONDS_MAX, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void cancel() {
      isOver.set(true);
      forget(this);
      real.cancel();
    }
  }

  @Override
  public long monotonicNanos() {
    return RunningTime.jvmNanos() + aheadNanos.get();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(aheadNanos.get());
  }

  SerialExecutor.Cancellable schedule(SerialExecutor executor, Duration delay, Runnable task) {
    if (delay.compareTo(DELAY_MIN) < 0) {
      return executor.schedule(delay, task);
    }
    Timer timer = new Timer(executor, delay, task);
    synchronized (this) {
      timers.add(timer);
    }
    timer.start();
    return timer;
  }

  private synchronized void forget(Timer timer) {
    timers.remove(timer);
  }

  /** Forgets the tasks of executors that have ended. */
  synchronized void forget(Set<SerialExecutor> ended) {
    timers.removeIf(timer -> ended.contains(timer.executor));
  }

  /** Moves the time ahead, and runs the periodic tasks that are due in between. */
  public void advance(Duration by) {
    long target = monotonicNanos() + by.toNanos();
    Optional<Timer> next = firstUntil(target);
    for (int runs = 0; next.isPresent() && runs < RUNS_MAX; runs++) {
      moveTo(next.get().due);
      next.get().runNow();
      next = firstUntil(target);
    }
    moveTo(target);
  }

  private void moveTo(long nanos) {
    aheadNanos.addAndGet(Math.max(0, nanos - monotonicNanos()));
  }

  private synchronized Optional<Timer> firstUntil(long target) {
    return timers.stream()
        .filter(timer -> timer.delay.compareTo(PERIOD_MIN) >= 0 && timer.due - target <= 0)
        .min(Comparator.comparingLong(timer -> timer.due - target));
  }

  /** Runs what is due after {@link #advance}, such as the search for expired leases. */
  public void runDue() {
    List<Timer> all;
    synchronized (this) {
      all = List.copyOf(timers);
    }
    for (Timer timer : all) {
      if (timer.due - monotonicNanos() <= 0) {
        timer.runNow();
      } else {
        timer.real.cancel();
        timer.start();
      }
    }
  }
}
