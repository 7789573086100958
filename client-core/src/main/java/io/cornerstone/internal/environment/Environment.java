package io.cornerstone.internal.environment;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.Registration;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

/**
 * The time, the randomness and the threads of the recipes, and of the parts of the client that
 * stand on its API. The system has one implementation and a simulation another, and the same code
 * runs on both.
 *
 * <p>The callback executor of a client is its environment. So it also reaches the recipes through
 * each view and wrapper of that client.
 */
public interface Environment extends Executor {
  /** The environment of a client. */
  static Environment of(Keyspace client) {
    return around(client.callbackExecutor());
  }

  /** The environment that a callback executor is; for a plain executor, that of the system. */
  static Environment around(Executor callbacks) {
    if (callbacks instanceof Environment environment) {
      return environment;
    }
    return new SystemEnvironment() {
      @Override
      protected void dispatch(Runnable task) {
        TimerThread.runOutside(() -> callbacks.execute(task));
      }
    };
  }

  /** Monotonic time, whose differences are meaningful. */
  long nanos();

  /** The wall clock. */
  InstantSource clock();

  /** The simulated process; empty for the real one. */
  default Optional<ProcessFacts> simulatedProcess() {
    return Optional.empty();
  }

  /** For jitter. Thread-safe. */
  RandomGenerator random();

  /**
   * Runs a task after a delay, unless the result is closed before. All timers share a thread, so
   * the task must be short, and must not reach code of the user; see {@link TimerThread}. It runs
   * even while all callbacks block.
   */
  Registration timer(Duration delay, Runnable task);

  /** As {@link #timer}, but runs the task as a callback. */
  @CanIgnoreReturnValue
  default Registration after(Duration delay, Runnable task) {
    return timer(delay, () -> execute(task));
  }

  /** Returns an executor that runs each task as {@link #after} does. */
  default Executor delayed(Duration delay) {
    return task -> after(delay, task);
  }

  /** Runs each task at once on a daemon thread, where it may block. Needs no shutdown. */
  Executor threads(String name);

  /** Runs each task on a new thread of the user's factory. A simulation uses its own threads. */
  Executor threads(ThreadFactory factory);

  /**
   * As {@link #threads(ThreadFactory)}, for tasks that stop other work. A virtual thread can wait
   * for a carrier without a limit, so {@link #threads(String)} takes the place of such threads.
   */
  default Executor platformThreads(ThreadFactory factory, String name) {
    return threads(factory);
  }

  /**
   * Returns the executor for callbacks that stop other work. It is this one, unless that runs its
   * tasks on virtual threads.
   */
  default Executor stoppingCallbacks() {
    return this;
  }

  /** Runs a task on a new thread, which keeps the JVM alive until the task has ended. */
  void startThread(String name, Runnable task);

  /** Whether the calling thread may wait for a response. A callback may not. */
  boolean mayBlock();

  /** Blocks until a future has completed in any way, and returns whether it has in time. */
  boolean await(CompletableFuture<?> future, long timeoutNanos) throws InterruptedException;

  /** Whether a thread is a virtual one, whose interrupt closes the socket that it waits for. */
  default boolean isVirtual(Thread thread) {
    return thread.isVirtual();
  }

  /** Interrupts a thread, which ends its {@link #await}. */
  void interrupt(Thread thread);

  /** Returns the work that runs under the leases of the client. */
  LeaseWork leaseWork();

  /** Returns the turns in which the copies of the client read their pages. */
  PageTurns pageTurns();
}
