package io.cornerstone.testkit.simulation.internal.env;

import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.env.SerialExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The executors of one process. Tasks run as events, in order, each after a short random delay. A
 * single executor can be stalled, or the whole process paused. An idle executor mostly lets a
 * caller {@linkplain SerialExecutor#tryRun run a task in its place}, and sometimes declines.
 *
 * <p>Syncs of the log and of the store take simulated time: the task on the disk thread or the sync
 * thread runs later events before it continues. Only these threads do this, because they hold no
 * lock that others need. Overlapping syncs end in reverse order, so some take longer than their
 * random duration.
 */
public final class SimScheduler implements Scheduler {
  private static final long HOP_NANOS_MAX = 100_000;
  private static final long SYNC_NANOS_MAX = SimEvents.MILLI;
  private static final long SLOW_SYNC_NANOS_MAX = 300 * SimEvents.MILLI;

  /**
   * Limit on the tasks of one executor, however long its thread stalls. Members must stay below it.
   */
  private static final int WAITING_MAX = 1000;

  /** Thrown by a sync if the process ended meanwhile, to stop its thread. */
  public static final class ProcessEndedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final SimEvents events;
  private final RandomGenerator random;
  private final SimClock clock;
  private final Runnable afterTask;
  private final Consumer<Throwable> onUncaught;
  private final List<SimExecutor> executors = new ArrayList<>();
  private long pausedUntil;
  private long timerFirings;
  private @Nullable SimExecutor running; // Null between tasks.

  /**
   * @param afterTask runs after each task, while the member is idle
   * @param onUncaught receives exceptions thrown by the member's tasks, like the threads of a
   *     server; a failure of an oracle ends the run instead
   */
  public SimScheduler(
      SimEvents events,
      RandomGenerator random,
      SimClock clock,
      Runnable afterTask,
      Consumer<Throwable> onUncaught) {
    this.events = events;
    this.random = random;
    this.clock = clock;
    this.afterTask = afterTask;
    this.onUncaught = onUncaught;
  }

  @Override
  public SerialExecutor serial(String name) {
    final SimExecutor executor = new SimExecutor(name);
    executors.add(executor);
    return executor;
  }

  /** Pauses all executors until then. Delayed tasks run afterwards. */
  public void pause(long untilNanos) {
    pausedUntil = Math.max(pausedUntil, untilNanos);
  }

  public long timerFirings() {
    return timerFirings;
  }

  public long pausedUntil() {
    return pausedUntil;
  }

  /** Ends all pauses and stalls. */
  public void resume() {
    pausedUntil = 0;
    executors.forEach(executor -> executor.stalledUntil = 0);
  }

  /** Whether the running task belongs to an executor whose name has this prefix. */
  public boolean isRunning(String prefix) {
    return running != null && running.name.startsWith(prefix);
  }

  /** Whether an executor whose name has this prefix runs a task in place of the running one. */
  public boolean isCalledBy(String prefix) {
    return running != null && running.guest != null && running.guest.name.startsWith(prefix);
  }

  /** Advances time by the duration of a sync, if called on the disk thread or the sync thread. */
  public void passSyncTime() {
    final SimExecutor syncing = running;
    if (syncing == null || !(isRunning("disk") || isRunning("sync"))) {
      return;
    }
    final boolean isSlow = random.nextInt(100) == 0 && events.hasRareDelays();
    final long max = isSlow ? SLOW_SYNC_NANOS_MAX : SYNC_NANOS_MAX;
    running = null;
    events.runUntil(events.now() + random.nextLong(max));
    running = syncing;
    if (syncing.isClosed) {
      throw new ProcessEndedException();
    }
  }

  /** Stalls the executors whose name has this prefix. */
  public void stall(String prefix, long untilNanos) {
    for (SimExecutor executor : executors) {
      if (executor.name.startsWith(prefix)) {
        executor.stalledUntil = Math.max(executor.stalledUntil, untilNanos);
      }
    }
  }

  /** Delays each task of the executors whose name has this prefix, as a slow disk does. */
  public void slowDown(String prefix, LongSupplier nanos) {
    for (SimExecutor executor : executors) {
      if (executor.name.startsWith(prefix)) {
        executor.delayNanos = nanos;
      }
    }
  }

  @Override
  public void close() {
    executors.forEach(SimExecutor::close);
  }

  private final class SimExecutor implements SerialExecutor {
    private final String name;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private long lastNanos;
    private long stalledUntil;
    private @Nullable LongSupplier delayNanos;
    private boolean isNextDelayed; // The next task has had its delay.
    private boolean isClosed;
    private boolean isRunning;
    private int heldUp; // Tasks that became due during a sync of the running one.
    private @Nullable SimExecutor guest; // Runs a task in place of this one.
    private int ranEarly; // Tasks that a guest has run, whose events are still to come.

    SimExecutor(String name) {
      this.name = name;
    }

    @Override
    public void execute(Runnable task) {
      waiting.add(task);
      Invariant.check(waiting.size() <= WAITING_MAX, "too many tasks wait for %s", name);
      lastNanos = Math.max(lastNanos, events.now() + random.nextLong(HOP_NANOS_MAX));
      events.at(lastNanos, this::runNext);
    }

    @Override
    public boolean tryRun(Runnable task, BooleanSupplier goesOn) {
      if (!isFree() || !waiting.isEmpty() || random.nextInt(4) == 0) {
        return false;
      }
      guest = running;
      run(task);
      afterTask.run();
      while (isFree() && !waiting.isEmpty() && goesOn.getAsBoolean()) {
        ranEarly++;
        run(waiting.remove());
        afterTask.run();
      }
      guest = null;
      return true;
    }

    private boolean isFree() {
      return !isClosed && !isRunning && events.now() >= Math.max(stalledUntil, pausedUntil);
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
      final boolean[] isCancelled = new boolean[1];
      events.after(
          clock.trueNanos(delay.toNanos()),
          () ->
              execute(() -> {
                if (!isCancelled[0]) {
                  timerFirings++;
                  task.run();
                }
              }));
      return () -> isCancelled[0] = true;
    }

    @Override
    public void close() {
      isClosed = true;
    }

    @Override
    public boolean hasEnded() {
      return isClosed && !isRunning;
    }

    private void run(Runnable task) {
      final SimExecutor interrupted = running;
      running = this;
      isRunning = true;
      try {
        task.run();
      } catch (RuntimeException e) {
        onUncaught.accept(e);
      } finally {
        isRunning = false;
        running = interrupted;
      }
      for (; heldUp > 0; heldUp--) {
        events.after(0, this::runNext);
      }
    }

    private void runNext() {
      final long notBefore = Math.max(stalledUntil, pausedUntil);
      if (isClosed) {
        waiting.clear();
      } else if (ranEarly > 0) {
        ranEarly--;
      } else if (isRunning) {
        heldUp++;
      } else if (events.now() < notBefore) {
        events.at(notBefore, this::runNext);
      } else if (delayNanos != null && !isNextDelayed) {
        isNextDelayed = true;
        stalledUntil = events.now() + delayNanos.getAsLong();
        events.at(stalledUntil, this::runNext);
      } else {
        isNextDelayed = false;
        run(waiting.remove());
        afterTask.run();
      }
    }
  }
}
