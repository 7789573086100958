package io.cornerstone.recipes.internal.work;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.Hold;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Starts the tasks of one recipe, each on a thread. Thread-safe.
 *
 * <p>This class is an executor, so that a coordinator can pass it to a worker through the public
 * API of the queue.
 */
public final class Tasks implements Executor {
  private final Runner runner;
  private final Executor threads;
  private final boolean ownsThreads;
  private final Set<Task> running = ConcurrentHashMap.newKeySet();

  Tasks(Runner runner, Executor threads, boolean ownsThreads) {
    this.runner = runner;
    this.threads = threads;
    this.ownsThreads = ownsThreads;
  }

  /** Returns the executor itself if a coordinator has made it. Wraps an executor of the user. */
  public static Tasks around(Client client, Executor executor) {
    return executor instanceof Tasks tasks ? tasks : new Tasks(Runner.of(client), executor, false);
  }

  public Task create(WorkId id) {
    return runner.task(id);
  }

  /** Creates a task that is stopped, and fails, if its work exceeds a timeout. */
  public Task create(WorkId id, Optional<Duration> timeout) {
    return runner.task(id, timeout);
  }

  /** Creates the task of a handler, which can postpone its attempt. */
  public Task create(WorkId id, Optional<Duration> timeout, Attempts attempts) {
    return runner.task(id, timeout, attempts);
  }

  /** Creates the task for a loop of ours, which runs the work of the user as tasks of their own. */
  public Task createLoop(WorkId id) {
    return new Task(runner, id, Task.Role.LOOP, Optional.empty());
  }

  Task createCallback(WorkId id) {
    return new Task(runner, id, Task.Role.CALLBACK, Optional.empty());
  }

  WorkMeter startMeter(WorkId id) {
    return runner.startMeter(id);
  }

  /**
   * Runs work under a hold, unless the shutdown has begun. The result completes on the thread of
   * the work.
   */
  public CompletableFuture<WorkEnd> start(Task task, Hold hold, Task.Code code) {
    return submit(threads, ownsThreads, task, () -> task.runUnder(hold, code));
  }

  /** Gives a thread to the handler of a lane. */
  CompletableFuture<WorkEnd> startHandler(Task task, Supplier<WorkEnd> run, HandlerOffers offers) {
    CompletableFuture<WorkEnd> ended = new ParkingFuture<>();
    Runnable handler =
        () -> {
          WorkEnd end = runOnThread(ownsThreads, task, run);
          offers.onHandlerEnded();
          ended.complete(end);
        };
    offers.offer(
        threads,
        handler,
        task.timeout(),
        noThread -> ended.complete(task.failWithoutWork(noThread)));
    return ended;
  }

  /**
   * Runs work that cleans up after a hold, also during the shutdown. Such work is never repeated,
   * so it runs on the callback executor if it gets no thread.
   *
   * @param isInterruptible says whether closing interrupts it at the end of the grace
   */
  CompletableFuture<WorkEnd> startCleanUp(Task task, boolean isInterruptible, Task.Code code) {
    Supplier<WorkEnd> run = () -> task.runCleanUp(isInterruptible, code);
    return submit(threads, ownsThreads, task, run)
        .thenCompose(end ->
            task.hasBegun()
                ? ParkingFuture.completedFuture(end)
                : submit(runner.environment(), false, task, run));
  }

  /** See {@link RunningWork#expect}. */
  void expect(CompletableFuture<?> end) {
    runner.work().expect(end);
  }

  private CompletableFuture<WorkEnd> submit(
      Executor executor, boolean isOwnThread, Task task, Supplier<WorkEnd> run) {
    CompletableFuture<WorkEnd> ended = new ParkingFuture<>();
    try {
      executor.execute(() -> ended.complete(runOnThread(isOwnThread, task, run)));
    } catch (Throwable noThread) {
      ended.complete(task.failWithoutWork(noThread));
    }
    return ended;
  }

  private WorkEnd runOnThread(boolean isOwnThread, Task task, Supplier<WorkEnd> run) {
    try {
      if (isOwnThread) {
        Thread.currentThread().setName(task.id().threadName());
      }
      running.add(task);
      return run.get();
    } catch (Throwable ofRunner) { // This can be an OutOfMemoryError.
      return task.failWithoutWork(ofRunner);
    } finally {
      running.remove(task);
      if (isOwnThread) {
        Thread.interrupted(); // An interrupt was meant for the work, and not for the pool.
      }
    }
  }

  public boolean includesCaller() {
    return running.stream().anyMatch(Task::isOfCaller);
  }

  /** Whether the shutdown has begun, so that no further task starts. */
  public boolean isClosing() {
    return runner.isClosing().getAsBoolean();
  }

  @Override
  public void execute(Runnable code) {
    threads.execute(code);
  }
}
