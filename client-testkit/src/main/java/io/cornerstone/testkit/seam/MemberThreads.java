package io.cornerstone.testkit.seam;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a member. They can be suspended: each then blocks in a task until it is resumed.
 * Thread-safe.
 */
final class MemberThreads implements Scheduler {
  /** The thread that expires leases and compacts the history; its tasks follow the time. */
  private static final String MOVABLE = "apply-";

  private static final long SUSPEND_SECONDS_MAX = 5;

  private final Scheduler threads;
  private final MovableTime time;
  private final MemberLog log;

  @GuardedBy("this")
  private final Set<SerialExecutor> executors = new HashSet<>();

  /** Released by {@link #resume}; null while the threads run. */
  @GuardedBy("this")
  private @Nullable CountDownLatch suspension;

  MemberThreads(Scheduler threads, MovableTime time, MemberLog log) {
    this.threads = threads;
    this.time = time;
    this.log = log;
  }

  @Override
  public synchronized SerialExecutor serial(String name) {
    SerialExecutor executor = threads.serial(name, log::attach);
    executors.add(executor);
    CountDownLatch until = suspension;
    if (until != null) {
      executor.execute(() -> awaitEnd(until));
    }
    return name.startsWith(MOVABLE) ? new TimedExecutor(executor, time) : executor;
  }

  /**
   * Suspends all threads, and waits until they are.
   *
   * @param sockets runs a task on each thread of the sockets
   */
  synchronized void suspend(Consumer<Supplier<Runnable>> sockets) {
    if (suspension != null) {
      return;
    }
    CountDownLatch until = new CountDownLatch(1);
    suspension = until;
    List<CompletableFuture<Void>> reached = new ArrayList<>();
    Supplier<Runnable> blocking =
        () -> {
          CompletableFuture<Void> begin = new ParkingFuture<>();
          reached.add(begin);
          return () -> {
            begin.complete(null);
            awaitEnd(until);
          };
        };
    sockets.accept(blocking);
    executors.removeIf(SerialExecutor::hasEnded);
    executors.forEach(executor -> executor.execute(blocking.get()));
    Waiting.awaitUninterruptibly(
        ParkingFuture.allOf(reached.toArray(CompletableFuture<?>[]::new)),
        TimeUnit.SECONDS.toNanos(SUSPEND_SECONDS_MAX));
  }

  synchronized void resume() {
    if (suspension != null) {
      suspension.countDown();
      suspension = null;
    }
  }

  private static void awaitEnd(CountDownLatch suspension) {
    boolean isInterrupted = false;
    while (suspension.getCount() > 0) {
      try {
        suspension.await();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    resume();
    threads.close();
    synchronized (this) {
      time.forget(executors);
    }
  }

  /** An executor whose delayed tasks follow a {@link MovableTime}. */
  private record TimedExecutor(SerialExecutor executor, MovableTime time)
      implements SerialExecutor {
    @Override
    public void execute(Runnable task) {
      executor.execute(task);
    }

    @Override
    public boolean tryRun(Runnable task, BooleanSupplier goesOn) {
      return executor.tryRun(task, goesOn);
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
      return time.schedule(executor, delay, task);
    }

    @Override
    public void close() {
      executor.close();
    }

    @Override
    public boolean hasEnded() {
      return executor.hasEnded();
    }
  }
}
