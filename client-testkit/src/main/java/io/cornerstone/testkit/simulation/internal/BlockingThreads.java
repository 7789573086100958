package io.cornerstone.testkit.simulation.internal;

import io.cornerstone.internal.environment.ParkingFuture;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads on which recipes run code that blocks, such as leader tasks and handlers. They are
 * real threads, but only one thread of a simulation runs at a time: an event resumes a thread, and
 * lasts until that thread ends or waits again. So the seed still determines all that happens.
 */
public final class BlockingThreads {
  /** A thread that catches the end of the simulation this often stays parked. */
  private static final int UNWINDINGS_MAX = 100;

  private static final long EXIT_POLL_NANOS = 10_000;

  private final Time time;
  private final Thread scenario = Thread.currentThread();
  private final Semaphore scenarioTurn = new Semaphore(0);
  private final Map<Thread, Task> tasks = new LinkedHashMap<>();
  private volatile Thread running = scenario;
  private boolean hasEnded;

  private static final class Task {
    final Semaphore turn = new Semaphore(0);
    CompletableFuture<Void> wakeUp = new ParkingFuture<>(); // Of the current or the last wait.
    @Nullable Throwable failure;
    int unwindings;
  }

  /** Lets time pass for a wait of the scenario itself. */
  public interface Time {
    void pass(long timeoutNanos, BooleanSupplier until);
  }

  public BlockingThreads(Time time) {
    this.time = time;
  }

  /** The one thread that may use the simulation now. */
  public Thread running() {
    return running;
  }

  void start(ProcessThreads process, String name, Runnable code) {
    process.execute(() -> {
      final Task task = new Task();
      final Thread thread = new Thread(() -> run(task, code), name);
      thread.setDaemon(true);
      tasks.put(thread, task);
      thread.start();
      resume(thread, task);
    });
  }

  private void run(Task task, Runnable code) {
    task.turn.acquireUninterruptibly();
    try {
      code.run();
    } catch (Throwable e) {
      task.failure = e;
    }
    tasks.remove(Thread.currentThread());
    scenarioTurn.release();
  }

  private void resume(Thread thread, Task task) {
    running = thread;
    task.turn.release();
    scenarioTurn.acquireUninterruptibly();
    running = scenario;
    while (!tasks.containsKey(thread) && thread.isAlive()) { // Recipes ask whether it is.
      LockSupport.parkNanos(EXIT_POLL_NANOS);
    }
    if (task.failure != null && !hasEnded) {
      throw new IllegalStateException(
          "the thread " + thread.getName() + " threw " + task.failure, task.failure);
    }
  }

  boolean mayBlock() {
    return tasks.containsKey(Thread.currentThread());
  }

  boolean await(ProcessThreads process, CompletableFuture<?> future, long timeoutNanos)
      throws InterruptedException {
    if (!future.isDone()
        && !Thread.currentThread().isInterrupted()
        && (timeoutNanos > 0 || hasEnded)) {
      park(process, future, timeoutNanos);
    }
    if (!future.isDone() && Thread.interrupted()) {
      throw new InterruptedException();
    }
    return future.isDone();
  }

  private void park(ProcessThreads process, CompletableFuture<?> future, long timeoutNanos) {
    final Thread thread = Thread.currentThread();
    final Task task = tasks.get(thread);
    if (task == null) {
      time.pass(timeoutNanos, () -> future.isDone() || thread.isInterrupted());
      return;
    }
    if (!hasEnded || ++task.unwindings > UNWINDINGS_MAX) {
      final CompletableFuture<Void> wakeUp = new ParkingFuture<>();
      task.wakeUp = wakeUp;
      var _ = wakeUp.thenRun(() -> process.execute(() -> resume(thread, task)));
      var _ = future.whenComplete((result, failure) -> wakeUp.complete(null));
      final Runnable cancelTimer = process.schedule(timeoutNanos, () -> wakeUp.complete(null));
      scenarioTurn.release();
      task.turn.acquireUninterruptibly();
      cancelTimer.run();
    }
    if (hasEnded) {
      throw new AssertionError("the simulation has ended");
    }
  }

  void interrupt(Thread thread) {
    thread.interrupt();
    final Task task = tasks.get(thread);
    if (task != null) {
      task.wakeUp.complete(null);
    }
  }

  /** Ends the threads that still wait, also those of killed processes. */
  public void end() {
    hasEnded = true;
    new LinkedHashMap<>(tasks).forEach(this::resume);
  }
}
