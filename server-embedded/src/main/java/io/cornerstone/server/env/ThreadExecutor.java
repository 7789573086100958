package io.cornerstone.server.env;

import com.google.common.util.concurrent.Uninterruptibles;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.protocol.batch.Wakeups;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A serial executor with its own thread. The thread starts with the first task, and ends after a
 * time without tasks and timers; the next task starts another one.
 *
 * <p>Producers add tasks to a lock-free queue and unpark the thread only if the executor is idle,
 * so submitting to a busy executor costs one compare-and-set. No wake-up is lost: whoever makes the
 * executor idle checks the queue afterwards, and a producer adds its task before it checks the
 * {@link #state}. Delayed tasks pass through the same queue into a heap that only the thread
 * accesses.
 *
 * <p>While the thread sleeps, another one can take its place for a task; see {@link #tryRun}.
 */
final class ThreadExecutor implements SerialExecutor {
  private static final ServerLog LOG = ServerLog.of(ThreadExecutor.class);
  // 73 years, so that sums do not overflow.
  private static final long NANOS_MAX = Long.MAX_VALUE / 4;
  private static final long START_RETRY_MILLIS = 100;
  private static final int TURN_TASKS = 64; // Tasks between two checks of the clock.
  // Cancelled tasks that may stay in the heap before they are purged.
  private static final int CANCELLED_KEPT = 64;

  /** Who may run tasks. */
  private enum State {
    /** The executor's thread. */
    OWN,
    /** Nobody; the thread sleeps. */
    IDLE,
    /** Nobody; there is no thread. Whoever changes this to {@link #OWN} starts one. */
    ABSENT,
    /** The {@link #guest}. */
    LENT,
    /** The guest, and the executor's thread waits until it has finished. */
    RECLAIMED
  }

  private final String name;
  private final BiConsumer<String, Throwable> onUncaught;
  private final ThreadFactory threads;
  private final Duration keepAlive;
  private final Duration closeTimeout;
  private final Consumer<ThreadExecutor> onClose;
  private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
  private final AtomicReference<State> state = new AtomicReference<>(State.ABSENT);
  private final AtomicLong delayedSequence = new AtomicLong();
  // Estimated number of cancelled tasks in the heap.
  private final AtomicInteger cancelled = new AtomicInteger();
  // Accessed only by the thread.
  private final PriorityQueue<Delayed> delayed = new PriorityQueue<>();
  // The tasks in the queue that the guest has submitted. Accessed only by the guest.
  private final Queue<Runnable> ofGuest = new ArrayDeque<>();
  private volatile @Nullable Thread thread; // The latest one.
  private volatile @Nullable Thread guest;
  private volatile boolean closed;

  ThreadExecutor(
      String name,
      ThreadFactory threads,
      BiConsumer<String, Throwable> onUncaught,
      Duration keepAlive,
      Duration closeTimeout,
      Consumer<ThreadExecutor> onClose) {
    this.name = name;
    this.onUncaught = onUncaught;
    this.closeTimeout = closeTimeout;
    this.onClose = onClose;
    this.threads = threads;
    this.keepAlive = keepAlive;
  }

  @Override
  public void execute(Runnable task) {
    if (guest == Thread.currentThread()) {
      ofGuest.add(task);
    }
    enqueue(task);
  }

  private void enqueue(Runnable task) {
    if (closed) {
      return;
    }
    queue.add(task);
    if (isFree(state.get())) {
      Wakeups.defer(this::wake);
    }
  }

  private static boolean isFree(@Nullable State state) {
    return state == State.IDLE || state == State.ABSENT;
  }

  private void wake() {
    if (state.compareAndSet(State.IDLE, State.OWN)) {
      LockSupport.unpark(thread);
    } else if (state.compareAndSet(State.ABSENT, State.OWN)) {
      startOrRetry(true);
    }
  }

  /** The application may have used up the process's threads for a while. The tasks then wait. */
  private void startOrRetry(boolean isFirstAttempt) {
    try {
      try {
        startThread();
      } catch (OutOfMemoryError e) {
        TimerThread.schedule(Duration.ofMillis(START_RETRY_MILLIS), () -> startOrRetry(false));
        if (isFirstAttempt) {
          LOG.warn("cannot start a thread, trying again: name={} error={}", name, e.getMessage());
        }
      }
    } catch (OutOfMemoryError failure) {
      state.set(State.ABSENT); // There is no heap for a timer either, so the next task tries again.
      report(failure);
    } catch (RuntimeException | Error failure) {
      closed = true;
      report(failure);
    }
  }

  /** Synchronized, so that no thread starts after {@link #stop}. */
  private synchronized void startThread() {
    if (!closed) {
      Thread previous = thread;
      Thread next = threads.newThread(() -> run(previous));
      thread = next;
      try {
        next.start();
      } catch (OutOfMemoryError e) {
        thread = previous;
        throw e;
      }
    }
  }

  @Override
  public boolean tryRun(Runnable task, BooleanSupplier goesOn) {
    State before = Objects.requireNonNull(state.get());
    if (closed || !isFree(before) || !queue.isEmpty() || !state.compareAndSet(before, State.LENT)) {
      return false;
    }
    guest = Thread.currentThread();
    try {
      runGuarded(task);
      for (int ran = 1; ran < TURN_TASKS && isNextOfGuest() && goesOn.getAsBoolean(); ran++) {
        ofGuest.remove();
        runGuarded(queue.remove());
      }
    } finally {
      ofGuest.clear();
      guest = null;
      giveBack(before);
    }
    return true;
  }

  private boolean isNextOfGuest() {
    return !closed && !ofGuest.isEmpty() && ofGuest.peek() == queue.peek();
  }

  private void giveBack(State before) {
    if (!state.compareAndSet(State.LENT, before)) {
      state.set(State.OWN);
      LockSupport.unpark(thread);
    } else if (!queue.isEmpty()) {
      wake();
    }
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    long due = System.nanoTime() + Math.max(0, nanos(delay));
    Delayed later = new Delayed(due, delayedSequence.getAndIncrement(), task);
    enqueue(later); // Never run by a guest: the thread must learn when to wake up.
    return later;
  }

  private static long nanos(Duration delay) {
    return delay.compareTo(Duration.ofNanos(NANOS_MAX)) >= 0 ? NANOS_MAX : delay.toNanos();
  }

  private void run(@Nullable Thread previous) {
    try {
      if (previous != null) {
        Uninterruptibles.joinUninterruptibly(previous); // So close waits for the latest one only.
      }
      while (!closed) {
        int ran = runQueued() + runDue();
        if (ran == 0 && !awaitWork() && retire()) {
          return;
        }
      }
    } catch (Throwable failure) { // Between tasks, for example without free heap.
      closed = true;
      report(failure);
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

  /** Returns false if the keep-alive time has passed, and no timer is set. */
  private boolean awaitWork() {
    boolean isNeeded = true;
    while (!delayed.isEmpty() && delayed.element().isCancelled()) {
      delayed.remove(); // It would wake the thread, and keep it until then.
    }
    state.set(State.IDLE);
    if (queue.isEmpty() && !closed) {
      Delayed next = delayed.peek();
      if (next == null) {
        long end = System.nanoTime() + keepAlive.toNanos();
        LockSupport.parkNanos(this, keepAlive.toNanos());
        isNeeded = end - System.nanoTime() > 0;
      } else {
        LockSupport.parkNanos(this, Math.max(1, next.due - System.nanoTime()));
      }
    }
    ignoreInterrupt();
    State now = state.updateAndGet(ThreadExecutor::claimed);
    for (; now != State.OWN; now = state.get()) {
      LockSupport.park(this);
      ignoreInterrupt();
    }
    return isNeeded;
  }

  /** Gives the executor up. Returns false if a task has arrived that this thread must run. */
  private boolean retire() {
    state.set(State.ABSENT);
    return queue.isEmpty() || !state.compareAndSet(State.ABSENT, State.OWN);
  }

  private static State claimed(State before) {
    return before == State.LENT ? State.RECLAIMED : State.OWN;
  }

  /** Tasks do not use interrupts. A flag left set would make every later park return at once. */
  private void ignoreInterrupt() {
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
  synchronized void stop() {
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
        Thread own = thread;
        if (own != null && own.isAlive()) {
          TimeUnit.NANOSECONDS.timedJoin(own, left);
        } else {
          TimeUnit.MILLISECONDS.sleep(1); // A guest runs a task, and these are short.
        }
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
    Thread caller = Thread.currentThread();
    if (caller == thread || caller == guest) {
      return true;
    }
    if (!closed) {
      return false;
    }
    Thread own = thread;
    // The change to OWN keeps out a guest that has not seen the close yet.
    return (own == null || !own.isAlive())
        && state.compareAndExchange(State.ABSENT, State.OWN) != State.LENT;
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
