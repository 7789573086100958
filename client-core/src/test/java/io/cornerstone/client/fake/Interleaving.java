package io.cornerstone.client.fake;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs several threads, one at a time. At each {@link #meet}, and when a task is submitted to
 * another thread, a random generator chooses the thread that continues. So a seed replays a run.
 *
 * <p>Tasks must not wait for each other, because a stopped thread keeps its locks.
 */
public final class Interleaving {
  private static final int STUCK_SECONDS = 60;

  /** One in this number of stops is long, as if the thread had lost its CPU. */
  private static final int STALL_RARITY = 8;

  private static final int STALL_MAX = 60;

  private static final ExecutorService POOL =
      Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "interleaved");
        thread.setDaemon(true);
        return thread;
      });

  private final Random random;
  private final List<Worker> workers = new ArrayList<>();
  private final Semaphore ended = new Semaphore(0);
  private @Nullable Worker current;
  private int turns;
  private @Nullable Throwable failure;

  public Interleaving(Random random) {
    this.random = random;
  }

  /** An executor with this number of threads. Its tasks start in order. */
  public Executor threads(int count) {
    Queue<Runnable> tasks = new ArrayDeque<>();
    for (int i = 0; i < count; i++) {
      workers.add(new Worker(tasks));
    }
    return task -> {
      meet();
      tasks.add(task);
      meet();
    };
  }

  /** Lets other threads run before the calling thread continues. */
  public void meet() {
    Worker running = current;
    if (running != null && random.nextBoolean()) {
      running.stalledUntil =
          random.nextInt(STALL_RARITY) == 0 ? turns + random.nextInt(STALL_MAX) : 0;
      running.giveWay();
    }
  }

  /** Runs all threads until no task is left. Fails if a task throws an exception. */
  public void run() {
    Worker first = next();
    if (first != null) {
      first.proceed();
      awaitEnd();
    }
    if (failure != null) {
      throw new AssertionError("a task failed", failure);
    }
  }

  private @Nullable Worker next() {
    turns++;
    List<Worker> ready =
        workers.stream().filter(worker -> worker.isBusy || !worker.tasks.isEmpty()).toList();
    List<Worker> awake = ready.stream().filter(worker -> worker.stalledUntil <= turns).toList();
    List<Worker> from = awake.isEmpty() ? ready : awake;
    return from.isEmpty() ? null : from.get(random.nextInt(from.size()));
  }

  private void awaitEnd() {
    try {
      if (!ended.tryAcquire(STUCK_SECONDS, TimeUnit.SECONDS)) {
        throw new AssertionError("a thread waits for a stopped thread");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  /** One thread. Its fields are accessed by the running thread only. */
  private final class Worker {
    private final Queue<Runnable> tasks;
    private final Semaphore turn = new Semaphore(0);
    private int stalledUntil;
    private boolean isBusy;

    Worker(Queue<Runnable> tasks) {
      this.tasks = tasks;
    }

    /** Continues this thread. The caller must then stop. */
    void proceed() {
      if (isBusy) {
        turn.release();
      } else {
        POOL.execute(this::runTask);
      }
    }

    void giveWay() {
      Worker next = next();
      if (next != null && next != this) {
        next.proceed();
        turn.acquireUninterruptibly();
        current = this;
      }
    }

    private void runTask() {
      current = this;
      isBusy = true;
      try {
        tasks.remove().run();
      } catch (RuntimeException | Error e) {
        failure = e;
      }
      isBusy = false;
      current = null;
      Worker next = failure == null ? next() : null;
      if (next == null) {
        ended.release();
      } else {
        next.proceed();
      }
    }
  }
}
