package io.cornerstone.recipes.internal.work;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.context.Execution.Reason;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.recipes.internal.hold.HeldWork;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tracks the work of the user that runs in one coordinator, so that closing can wait for it and
 * interrupt it. Thread-safe.
 *
 * <p>Work on a thread is an {@link Activity}, and work without a thread of its own is a future.
 * Closing does not wait for an activity that cannot end meanwhile. That is one on the closing
 * thread itself, or one whose thread has died or has called {@code System.exit}. If a task of a
 * thread pool has taken a lock and never unlocked it, closing waits only until it interrupts the
 * work, since a later task of that thread could still unlock.
 */
public final class RunningWork {
  /**
   * No event tells that a thread has died or has called {@code System.exit}. So a wait checks that
   * at this interval, which bounds the delay that such a thread adds to a shutdown.
   */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final Client client;

  /** This lock guards the map, so that work cannot be stopped after it has ended. */
  private final ReentrantLock lock = new ReentrantLock();

  private final ListMultimap<Thread, Activity> byThread = LinkedListMultimap.create();

  /** The futures that closing waits for. */
  private final Set<CompletableFuture<?>> expected = ConcurrentHashMap.newKeySet();

  /** The titles of those expected futures that stand for work under a lock. */
  private final Map<CompletableFuture<?>, String> withoutThread = new ConcurrentHashMap<>();

  public RunningWork(Client client) {
    this.client = client;
  }

  Client client() {
    return client;
  }

  Environment environment() {
    return Environment.of(client);
  }

  /**
   * Reports that the calling thread begins work.
   *
   * @param title names the work in a warning
   */
  public Activity begin(String title) {
    return begin(title, new Execution(environment(), HeldWork.MARGIN_MAX));
  }

  /** As {@link #begin(String)}, for a part of work that has an execution already. */
  public Activity begin(String title, Execution execution) {
    Activity activity = new Activity(title, execution);
    execution.attachThread();
    locked(() -> byThread.put(activity.thread, activity));
    return activity;
  }

  /**
   * Makes closing wait for a future. It stands for work that has no thread, or changes its thread.
   */
  public void expect(CompletableFuture<?> end) {
    expected.add(end);
    var _ = end.whenComplete((done, failure) -> expected.remove(end));
  }

  /**
   * As {@link #expect}, for work under a lock. If that work does not end in time, closing leaves
   * the session to expire, so that the lock is not released under it.
   */
  public void beginWithoutThread(String title, CompletableFuture<?> end) {
    withoutThread.put(end, title);
    var _ = end.whenComplete((done, failure) -> withoutThread.remove(end));
    expect(end);
  }

  /**
   * Whether the calling thread runs a part of work that has no thread of its own. The {@link
   * WorkContext} of such work contains this object.
   */
  public boolean isVisitedByCaller() {
    return WorkContext.current().all(RunningWork.class).contains(this);
  }

  /** Whether the calling thread runs a task, a job or a handler, or holds a lock or permits. */
  public boolean includesCaller() {
    return locked(() -> byThread.containsKey(Thread.currentThread())) || isVisitedByCaller();
  }

  /** Names the work that other threads may still be doing. */
  public List<String> elsewhere() {
    return Stream.concat(
            all().stream().filter(Activity::runsElsewhere).map(Activity::toString),
            withoutThread.entrySet().stream()
                .filter(work -> !work.getKey().isDone())
                .map(Map.Entry::getValue))
        .toList();
  }

  /** Returns the locks that tasks of a thread pool have taken and never unlocked. */
  public List<Activity> forgotten() {
    return all().stream().filter(Activity::isForgotten).toList();
  }

  /** Waits until no other thread works. Work can begin further work meanwhile. */
  public void awaitEnd(Deadline deadline) {
    deadline.awaitUninterruptibly(
        ParkingFuture.allOf(expected.toArray(CompletableFuture<?>[]::new)));
    for (Optional<Activity> next = firstElsewhere();
        next.isPresent() && deadline.leftNanos() > 0;
        next = firstElsewhere()) {
      Duration pause = Duration.ofNanos(Math.min(deadline.leftNanos(), POLL_INTERVAL.toNanos()));
      Deadline.after(pause, client).awaitUninterruptibly(next.get().ended);
    }
  }

  public void interruptAll() {
    List<Activity> reached = all().stream().filter(activity -> !activity.isSpared).toList();
    reached.forEach(Activity::interrupt);
    reached.stream().filter(Activity::runsElsewhere).forEach(activity -> activity.onShutdown.run());
  }

  /** Waits for the work that {@link #interruptAll} has spared. */
  public void awaitSpared(Deadline deadline) {
    all().stream()
        .filter(activity -> activity.isSpared && activity.runsElsewhere())
        .forEach(activity -> deadline.awaitUninterruptibly(activity.ended));
  }

  private Optional<Activity> firstElsewhere() {
    return all().stream().filter(Activity::runsElsewhere).findFirst();
  }

  private List<Activity> all() {
    return locked(() -> List.copyOf(byThread.values()));
  }

  @CanIgnoreReturnValue
  private <T> T locked(Supplier<T> action) {
    takeLock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  /**
   * A release wakes only the first waiter, which may be a virtual thread without a carrier. So a
   * platform thread, which may have to stop work, does not rely on being woken.
   */
  private void takeLock() {
    if (Thread.currentThread().isVirtual()) {
      lock.lock();
      return;
    }
    boolean isTaken = lock.tryLock();
    while (!isTaken) {
      isTaken = Threads.uninterruptibly(() -> lock.tryLock(1, TimeUnit.MILLISECONDS));
    }
  }

  /** An activity is a piece of work on one thread. Several can be nested on the same thread. */
  public final class Activity {
    private final String title;
    private final Thread thread = Thread.currentThread();
    private final CompletableFuture<Void> ended = new ParkingFuture<>();
    private final Execution execution;

    private volatile boolean isSpared;
    private volatile Runnable onShutdown = () -> {};

    private Activity(String title, Execution execution) {
      this.execution = execution;
      this.title = title;
    }

    /** Keeps the closing from interrupting this work, because its job is to stop other work. */
    void spare() {
      isSpared = true;
    }

    /** Sets a short action that runs if this work still runs after the interrupt of the closing. */
    void onShutdown(Runnable action) {
      onShutdown = action;
    }

    @Override
    public String toString() {
      return title + " in the thread " + thread.getName();
    }

    /** Whether another thread may still be doing this work. */
    public boolean runsElsewhere() {
      return !ended.isDone() && !isOfCaller() && !isThreadGone() && !isForgotten();
    }

    /**
     * Whether the task of a pool that took a lock has ended without an unlock. A later task of the
     * same thread may still unlock, so this counts only after the grace of the closing.
     */
    private boolean isForgotten() {
      return wasInterrupted() && Threads.isIdleInPool(thread);
    }

    boolean isThreadGone() {
      return Threads.isGone(thread);
    }

    boolean isOfCaller() {
      return thread.equals(Thread.currentThread());
    }

    /**
     * Stops all work on the thread of this activity. The call has no effect on that thread itself,
     * or after this activity has ended.
     */
    public void interrupt() {
      locked(() -> {
        List<Activity> ofThread = byThread.get(thread);
        boolean isReached = !isOfCaller() && ofThread.contains(this);
        if (isReached) {
          execution.stop(Reason.CANCELLED, ofThread.stream().map(work -> work.execution).toList());
        }
        return isReached;
      });
    }

    Optional<Throwable> stack() {
      return execution.stack();
    }

    /**
     * Returns the execution of the code that the calling thread is about to run within this
     * activity. Under a hold it is that of the watchdog, which from now on also records all other
     * stops.
     */
    public Execution beginRun() {
      Execution run = requireNonNull(Execution.current());
      run.followOuterWork();
      if (wasInterrupted()) {
        run.note(Reason.CANCELLED);
      }
      return run;
    }

    /** Lets the work see its {@link Execution} until it closes the result. */
    public Registration enter() {
      return execution.enter();
    }

    boolean hasEnded() {
      return ended.isDone();
    }

    /** Reports that the work has ended. The call can be repeated. */
    public void end() {
      locked(() -> byThread.remove(thread, this));
      execution.detachThread();
      ended.complete(null);
    }

    /** Whether the work was told to stop. It may then have returned before it was complete. */
    private boolean wasInterrupted() {
      return execution.isStopped();
    }

    /** Clears the interrupt of this work, unless it was also meant for work that still runs. */
    public void clearInterrupt() {
      if (execution.clearInterrupt()
          && locked(() -> byThread.get(thread).stream().anyMatch(Activity::wasInterrupted))) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
