package io.cornerstone.client.internal.env;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.internal.environment.QueuelessLock;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.batch.Wakeups;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The client loop on a thread of its own.
 *
 * <p>The JDK's scheduled executor has an ordinary lock, at which a virtual thread could hold the
 * loop up; see {@link QueuelessLock}.
 */
final class SystemLoop implements Loop {
  private static final Log LOG = Log.of(SystemLoop.class);

  /** How many tasks the loop runs before it checks its timers again. */
  private static final int TURN_MAX = 256;

  private static final long HEAP_RETRY_NANOS = 50_000_000;
  private static final Runnable NOTHING = () -> {};

  private final ThreadFactory threads;
  private final Runnable onEnd;
  private final SerialTasks tasks = new SerialTasks(this::submit, TURN_MAX);

  /** The timers and the next turn of the tasks, earliest first. */
  @GuardedBy("lock")
  private final NavigableSet<Entry> entries = new TreeSet<>();

  @GuardedBy("lock")
  private long nextNumber;

  private final long origin = System.nanoTime(); // All times count from here.
  private final Lock lock = new QueuelessLock();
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
    Entry entry;
    boolean isFirst;
    lock.lock();
    try {
      if (hasEnded) {
        return Timer.NONE;
      }
      startThread();
      long due = elapsed() + Math.clamp(delayNanos, 0, Long.MAX_VALUE / 2);
      entry = new Entry(due, nextNumber++, task);
      entries.add(entry);
      isFirst = entries.first() == entry;
    } finally {
      lock.unlock();
    }
    if (isFirst && Thread.currentThread() != thread) {
      LockSupport.unpark(thread);
    }
    return entry;
  }

  @GuardedBy("lock")
  private void startThread() {
    if (thread == null) {
      Thread own = threads.newThread(this::run);
      own.start();
      thread = own;
    }
  }

  private void run() {
    while (!hasEnded) {
      LockSupport.parkNanos(this, runNext());
      boolean _ = Thread.interrupted(); // An interrupt would end each later sleep.
    }
  }

  /**
   * Runs the first entry if it is due, or returns the time until then. It allocates nothing, so a
   * full heap cannot end the loop.
   */
  private long runNext() {
    Runnable task;
    lock.lock();
    try {
      if (entries.isEmpty()) {
        return Long.MAX_VALUE;
      }
      Entry first = entries.first();
      long wait = first.due - elapsed();
      if (wait > 0) {
        return wait;
      }
      task = first.task;
      first.cancel();
    } finally {
      lock.unlock();
    }
    SerialTasks.runLogged(task);
    return 0;
  }

  private long elapsed() {
    return System.nanoTime() - origin;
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
    execute(() -> {
      dropTimers();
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

  private void dropTimers() {
    lock.lock();
    try {
      hasEnded = true;
      entries.clear();
    } finally {
      lock.unlock();
    }
  }

  private final class Entry implements Timer, Comparable<Entry> {
    private final long due;
    private final long number;
    private Runnable task; // Dropped at the end, since an owner may keep its timer.

    Entry(long due, long number, Runnable task) {
      this.due = due;
      this.number = number;
      this.task = task;
    }

    @Override
    public void cancel() {
      lock.lock();
      try {
        entries.remove(this);
        task = NOTHING;
      } finally {
        lock.unlock();
      }
    }

    @Override
    public int compareTo(Entry other) {
      return due != other.due ? Long.compare(due, other.due) : Long.compare(number, other.number);
    }
  }
}
