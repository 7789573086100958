package io.cornerstone.client.internal.env;

import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.batch.Wakeups;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The client loop on a thread of its own.
 *
 * <p>It has no lock, unlike the JDK's scheduled executor. A lock or a monitor wakes its first
 * waiter only. If that is a virtual thread without a carrier, all threads behind it wait too, and
 * the leases of the client would expire while the application keeps its carriers busy.
 */
final class SystemLoop implements Loop {
  private static final Log LOG = Log.of(SystemLoop.class);

  /** How many tasks the loop runs before it checks its timers again. */
  private static final int TURN_MAX = 256;

  private static final long HEAP_RETRY_NANOS = 50_000_000;

  private final ThreadFactory threads;
  private final Runnable onEnd;
  private final SerialTasks tasks = new SerialTasks(this::submit, TURN_MAX);

  /** The timers and the next turn of the tasks, earliest first. */
  private final NavigableSet<Entry> entries = new ConcurrentSkipListSet<>();

  private final long origin = System.nanoTime(); // All times count from here.
  private final Entry earliest = new Entry(Long.MIN_VALUE, 0, null);
  private final AtomicLong nextNumber = new AtomicLong();
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private volatile @Nullable Thread thread;
  private volatile boolean hasEnded;

  SystemLoop(ThreadFactory threads, Runnable onEnd) {
    this.threads = threads;
    this.onEnd = onEnd;
  }

  @Override
  public void execute(Runnable task) {
    tasks.execute(task);
  }

  /** The loop cannot end in between: only a turn ends it, and there is one turn at a time. */
  private void submit(Runnable turn) {
    if (hasEnded) {
      turn.run();
    } else {
      Wakeups.defer(() -> schedule(0, () -> Wakeups.batch(turn)));
    }
  }

  @Override
  public void executeUrgently(Runnable task) {
    schedule(0, task);
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    if (hasEnded) {
      return Timer.NONE;
    }
    start();
    long due = elapsed() + Math.clamp(delayNanos, 0, Long.MAX_VALUE / 2);
    Entry entry = new Entry(due, nextNumber.getAndIncrement(), task);
    entries.add(entry);
    if (entries.lower(entry) == null && Thread.currentThread() != thread) {
      LockSupport.unpark(thread);
    }
    return entry;
  }

  private void start() {
    if (!isStarted.get() && isStarted.compareAndSet(false, true)) {
      try {
        Thread own = threads.newThread(this::run);
        thread = own;
        own.start();
      } catch (OutOfMemoryError noThread) {
        isStarted.set(false);
        throw noThread;
      }
    }
  }

  private void run() {
    while (!hasEnded) {
      try {
        runNextOrSleep();
      } catch (OutOfMemoryError e) {
        LockSupport.parkNanos(HEAP_RETRY_NANOS);
      }
      boolean unused = Thread.interrupted(); // An interrupt would end each later sleep.
    }
    entries.clear();
  }

  private void runNextOrSleep() {
    long wait = nanosUntilNext();
    if (wait > 0) {
      LockSupport.parkNanos(this, wait);
      return;
    }
    Entry first = entries.ceiling(earliest);
    if (first != null && first.due <= elapsed()) {
      Runnable task = first.task;
      try {
        first.cancel();
      } finally { // Even the removal needs heap.
        runLogged(task);
      }
    }
  }

  private long nanosUntilNext() {
    Entry first = entries.ceiling(earliest);
    return first == null ? Long.MAX_VALUE : first.due - elapsed();
  }

  private long elapsed() {
    return System.nanoTime() - origin;
  }

  /** Logs an exception of a task, so that it does not stop later tasks. */
  private static void runLogged(@Nullable Runnable task) {
    try {
      if (task != null) {
        task.run();
      }
    } catch (Throwable e) {
      try {
        LOG.error("a task of the client loop failed", e);
      } catch (Throwable again) {
        // The later tasks matter more than the line.
      }
    }
  }

  @Override
  public Timer scheduleRepeatable(long delayNanos, Runnable task) {
    return schedule(
        delayNanos,
        () -> {
          while (!hasHadHeap(task)) {
            LockSupport.parkNanos(HEAP_RETRY_NANOS);
          }
        });
  }

  private static boolean hasHadHeap(Runnable task) {
    try {
      task.run();
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    } catch (InternalError e) {
      if (e.getCause() instanceof OutOfMemoryError) {
        return false; // The JDK could not link a lambda.
      }
      throw e;
    }
  }

  @Override
  public void end() {
    CountDownLatch ended = new CountDownLatch(1);
    execute(
        () -> {
          hasEnded = true;
          onEnd.run();
          ended.countDown();
        });
    if (Thread.currentThread() == thread) {
      return;
    }
    try {
      if (!ended.await(2, TimeUnit.SECONDS)) {
        LOG.warn("the client loop did not end in time");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Entry implements Timer, Comparable<Entry> {
    private final long due;
    private final long number;
    private volatile @Nullable Runnable task; // Null after it has begun or was cancelled.

    Entry(long due, long number, @Nullable Runnable task) {
      this.due = due;
      this.number = number;
      this.task = task;
    }

    @Override
    public void cancel() {
      task = null;
      entries.remove(this);
    }

    @Override
    public int compareTo(Entry other) {
      return due != other.due ? Long.compare(due, other.due) : Long.compare(number, other.number);
    }
  }
}
