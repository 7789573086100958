package io.cornerstone.server.env;

import io.cornerstone.protocol.batch.Wakeups;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A serial executor with its own thread.
 *
 * <p>Producers add tasks to a lock-free queue and unpark the thread only if it is {@link #idle}, so
 * submitting to a busy executor costs one compare-and-set. No wake-up is lost: the thread sets
 * {@link #idle} before its last check of the queue, and a producer adds its task before it checks
 * {@link #idle}. Delayed tasks pass through the same queue into a heap that only the thread
 * accesses.
 */
final class ThreadExecutor implements SerialExecutor {
  private static final ServerLog LOG = ServerLog.of(ThreadExecutor.class);
  // 73 years, so that sums do not overflow.
  private static final long NANOS_MAX = Long.MAX_VALUE / 4;
  private static final int TURN_TASKS = 64; // Tasks between two checks of the clock.
  // Cancelled tasks that may stay in the heap before they are purged.
  private static final int CANCELLED_KEPT = 64;

  private final String name;
  private final BiConsumer<String, Throwable> onUncaught;
  private final Duration closeTimeout;
  private final Consumer<ThreadExecutor> onClose;
  private final Thread thread;
  private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean idle = new AtomicBoolean();
  private final AtomicLong delayedSequence = new AtomicLong();
  // Estimated number of cancelled tasks in the heap.
  private final AtomicInteger cancelled = new AtomicInteger();
  // Accessed only by the thread.
  private final PriorityQueue<Delayed> delayed = new PriorityQueue<>();
  private volatile boolean closed;

  ThreadExecutor(
      String name,
      BiConsumer<String, Throwable> onUncaught,
      Duration closeTimeout,
      Consumer<ThreadExecutor> onClose) {
    this.name = name;
    this.onUncaught = onUncaught;
    this.closeTimeout = closeTimeout;
    this.onClose = onClose;
    this.thread = new Thread(this::run, name);
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  @Override
  public void execute(Runnable task) {
    if (closed) {
      return;
    }
    queue.add(task);
    if (idle.get()) {
      Wakeups.defer(this::wake);
    }
  }

  private void wake() {
    if (idle.compareAndSet(true, false)) {
      LockSupport.unpark(thread);
    }
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    long due = System.nanoTime() + Math.max(0, nanos(delay));
    Delayed later = new Delayed(due, delayedSequence.getAndIncrement(), task);
    execute(later);
    return later;
  }

  private static long nanos(Duration delay) {
    return delay.compareTo(Duration.ofNanos(NANOS_MAX)) >= 0 ? NANOS_MAX : delay.toNanos();
  }

  private void run() {
    while (!closed) {
      int ran = runQueued() + runDue();
      if (ran == 0) {
        awaitWork();
      }
    }
    queue.clear();
    delayed.clear();
  }

  private int runQueued() {
    int ran = 0;
    while (ran < TURN_TASKS && !closed) {
      Runnable task = queue.poll();
      if (task == null) {
        break;
      }
      runGuarded(task);
      ran++;
    }
    return ran;
  }

  private int runDue() {
    int ran = 0;
    purgeCancelled();
    if (delayed.isEmpty()) {
      return 0;
    }
    long now = System.nanoTime();
    while (!closed) {
      Delayed next = delayed.peek();
      if (next == null || next.due - now > 0) {
        break;
      }
      delayed.remove();
      runGuarded(next::runNow);
      ran++;
    }
    return ran;
  }

  private void purgeCancelled() {
    int count = cancelled.get();
    if (count > CANCELLED_KEPT && count > delayed.size() / 2) {
      cancelled.addAndGet(-count);
      delayed.removeIf(Delayed::isCancelled);
    }
  }

  private void awaitWork() {
    idle.set(true);
    if (queue.isEmpty() && !closed) {
      Delayed next = delayed.peek();
      if (next == null) {
        LockSupport.park(this);
      } else {
        LockSupport.parkNanos(this, Math.max(1, next.due - System.nanoTime()));
      }
    }
    idle.set(false);
    // Tasks do not use interrupts. A flag left set would make every later park return at once.
    if (Thread.interrupted()) {
      LOG.debug("ignored an interrupt of {}", name);
    }
  }

  // The executor survives any exception of a task and passes it to the handler.
  private void runGuarded(Runnable task) {
    try {
      task.run();
    } catch (Throwable failure) {
      report(failure);
    }
  }

  private void report(Throwable failure) {
    try {
      onUncaught.accept(name, failure);
    } catch (Throwable again) {
      LOG.error("the handler of uncaught failures failed itself on {}", name, again);
    }
  }

  /** Starts closing without waiting. */
  void stop() {
    closed = true;
    LockSupport.unpark(thread);
  }

  @Override
  public void close() {
    stop();
    onClose.accept(this);
    if (!hasEnded()) {
      joinUninterruptibly();
    }
    if (!hasEnded()) {
      report(new IllegalStateException(name + " did not end within " + closeTimeout));
    }
  }

  /**
   * Waits through interrupts, so that an interrupted caller does not report a healthy thread as
   * stuck.
   */
  private void joinUninterruptibly() {
    long end = System.nanoTime() + closeTimeout.toNanos();
    boolean isInterrupted = false;
    for (long left = closeTimeout.toNanos();
        left > 0 && !hasEnded();
        left = end - System.nanoTime()) {
      try {
        TimeUnit.NANOSECONDS.timedJoin(thread, left);
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean hasEnded() {
    return Thread.currentThread() == thread || !thread.isAlive();
  }

  /**
   * A delayed task. The first run, from the queue, moves it to the heap; when it is due, its task
   * runs.
   */
  private final class Delayed implements Runnable, Comparable<Delayed>, Cancellable {
    private final long due;
    private final long sequence; // Keeps tasks that are due at the same time in order.
    private final AtomicReference<@Nullable Runnable> task; // null once run or cancelled.

    Delayed(long due, long sequence, Runnable task) {
      this.due = due;
      this.sequence = sequence;
      this.task = new AtomicReference<>(task);
    }

    @Override
    public void run() {
      if (!isCancelled()) {
        delayed.add(this);
      }
    }

    void runNow() {
      Runnable body = task.getAndSet(null);
      if (body != null) {
        body.run();
      }
    }

    boolean isCancelled() {
      return task.get() == null;
    }

    @Override
    public void cancel() {
      if (task.getAndSet(null) != null) {
        cancelled.incrementAndGet();
      }
    }

    @Override
    public int compareTo(Delayed other) {
      // Compares the difference since nanoTime may overflow.
      int byTime = Long.compare(due - other.due, 0);
      return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
    }
  }
}
