package io.cornerstone.testkit.simulation.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.LeaseWork;
import io.cornerstone.internal.environment.PageTurns;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.ProcessFacts;
import io.cornerstone.internal.environment.TimeLimits;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An executor of user code in a simulated process, or the callback executor of a client there. It
 * also provides the time and the randomness of the process, for code that has only this executor.
 */
public final class ProcessExecutor extends AbstractExecutorService
    implements ScheduledExecutorService, RandomGenerator, InstantSource, Environment {
  private final LeaseWork leaseWork = new LeaseWork(this);
  private final PageTurns pageTurns = new PageTurns();
  private final ProcessThreads threads;

  /** Completes once this executor is shut down and has nothing left to run. */
  private final CompletableFuture<Void> drained = new ParkingFuture<>();

  private int unfinished; // Tasks and timers that run once.
  private boolean isShutdown;
  private boolean isStopped; // Runs not even the tasks that are queued.

  public ProcessExecutor(ProcessThreads threads) {
    this.threads = threads;
  }

  /** Returns the number of timers that have fired in the process, with those of its clients. */
  public long timerFirings() {
    return threads.timerFirings();
  }

  @Override
  public void execute(Runnable task) {
    if (isShutdown) {
      throw new RejectedExecutionException("the executor is shut down");
    }
    requireNonNull(task, "task");
    threads.execute(() -> {
      try {
        if (!isStopped) {
          task.run();
        }
      } finally {
        finished();
      }
    });
    unfinished++;
  }

  private void finished() {
    unfinished--;
    completeIfDrained();
  }

  private void completeIfDrained() {
    if (isStopped || (isShutdown && unfinished == 0)) {
      drained.complete(null);
    }
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return start(new Timer<>(Executors.callable(task), unit.toNanos(delay), 0));
  }

  @Override
  public <V extends @Nullable Object> ScheduledFuture<V> schedule(
      Callable<V> task, long delay, TimeUnit unit) {
    return start(new Timer<>(requireNonNull(task, "task"), unit.toNanos(delay), 0));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long initialDelay, long period, TimeUnit unit) {
    return start(
        new Timer<>(Executors.callable(task), unit.toNanos(initialDelay), positive(period, unit)));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long initialDelay, long delay, TimeUnit unit) {
    return start(
        new Timer<>(Executors.callable(task), unit.toNanos(initialDelay), -positive(delay, unit)));
  }

  private static long positive(long period, TimeUnit unit) {
    if (period <= 0) {
      throw new IllegalArgumentException("the period must be positive: " + period);
    }
    return unit.toNanos(period);
  }

  private <V extends @Nullable Object> ScheduledFuture<V> start(Timer<V> timer) {
    if (isShutdown) {
      throw new RejectedExecutionException("the executor is shut down");
    }
    timer.start();
    if (!timer.isPeriodic()) {
      unfinished++;
    }
    return timer;
  }

  /** Accepts no further tasks and ends periodic ones. Tasks that are queued still run once. */
  @Override
  public void shutdown() {
    isShutdown = true;
    completeIfDrained();
  }

  /** Runs no further tasks. */
  @Override
  public List<Runnable> shutdownNow() {
    isShutdown = true;
    isStopped = true;
    completeIfDrained();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return drained.isDone() || (isShutdown && threads.hasEnded());
  }

  /** Waits in simulated time. The tasks of a killed process never run, so it ends the wait too. */
  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    await(ParkingFuture.anyOf(drained, threads.ended()), unit.toNanos(timeout));
    return isTerminated();
  }

  @Override
  public long nextLong() {
    return threads.random().nextLong();
  }

  @Override
  public Instant instant() {
    return Instant.ofEpochMilli(threads.wallMillis());
  }

  @Override
  public long nanos() {
    return threads.nanos();
  }

  @Override
  public InstantSource clock() {
    return this;
  }

  @Override
  public Optional<ProcessFacts> simulatedProcess() {
    return Optional.of(threads.facts());
  }

  @Override
  public RandomGenerator random() {
    return this;
  }

  @Override
  public Registration timer(Duration delay, Runnable task) {
    return threads.schedule(TimeLimits.nanos(delay), task)::run;
  }

  @Override
  public Executor threads(String name) {
    return task -> threads.blocking().start(threads, name, task);
  }

  @Override
  public Executor threads(ThreadFactory factory) {
    return threads("simulated");
  }

  @Override
  public void startThread(String name, Runnable task) {
    threads(name).execute(task);
  }

  @Override
  public boolean mayBlock() {
    return threads.blocking().mayBlock();
  }

  @Override
  public boolean await(CompletableFuture<?> future, long timeoutNanos) throws InterruptedException {
    return threads.blocking().await(threads, future, timeoutNanos);
  }

  @Override
  public void interrupt(Thread thread) {
    threads.blocking().interrupt(thread);
  }

  /** A task that runs later, once or periodically. */
  private final class Timer<V extends @Nullable Object> extends FutureTask<V>
      implements ScheduledFuture<V> {
    /** 0 for a single run; negative if it is the pause between two runs. */
    private final long periodNanos;

    private long dueNanos;
    private Runnable cancelTimer = () -> {};

    Timer(Callable<V> task, long delayNanos, long periodNanos) {
      super(task);
      this.periodNanos = periodNanos;
      this.dueNanos = threads.nanos() + Math.max(0, delayNanos);
    }

    void start() {
      cancelTimer = threads.schedule(dueNanos - threads.nanos(), this::fire);
    }

    boolean isPeriodic() {
      return periodNanos != 0;
    }

    @Override
    protected void done() {
      if (!isPeriodic()) {
        finished();
      }
    }

    private void fire() {
      if (isStopped || (isShutdown && isPeriodic())) {
        cancel(false);
      } else if (!isPeriodic()) {
        run();
      } else if (runAndReset()) {
        dueNanos = periodNanos > 0 ? dueNanos + periodNanos : threads.nanos() - periodNanos;
        start();
      }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
      cancelTimer.run();
      return super.cancel(false); // The thread belongs to the simulation.
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueNanos - threads.nanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }

  @Override
  public LeaseWork leaseWork() {
    return leaseWork;
  }

  @Override
  public PageTurns pageTurns() {
    return pageTurns;
  }
}
