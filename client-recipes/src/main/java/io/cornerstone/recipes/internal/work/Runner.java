package io.cornerstone.recipes.internal.work;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.WorkInterceptor;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;

/**
 * A runner has the settings with which the work of one coordinator runs.
 *
 * @param isClosing tells whether the shutdown has begun
 * @param patience is how long work may run after it was told to stop, before its stack is logged
 */
public record Runner(
    RunningWork work,
    BooleanSupplier isClosing,
    WorkInterceptor interceptor,
    Optional<ThreadFactory> threadFactory,
    Duration patience) {
  private static final String THREAD_NAME = "cornerstone-work";

  /** Creates a runner for a recipe that has no coordinator. */
  static Runner of(Client client) {
    return new Runner(
        new RunningWork(client),
        () -> false,
        WorkInterceptor.Invocation::proceed,
        Optional.empty(),
        client.config().callTimeout());
  }

  /** Creates a group of tasks whose threads get the context class loader of the caller. */
  public Tasks tasks() {
    Executor threads =
        threadFactory
            .map(environment()::threads)
            .orElseGet(() -> environment().threads(THREAD_NAME));
    return new Tasks(this, threads, true);
  }

  /**
   * As {@link #tasks}, for code that starts and stops work on other threads. It gets no virtual
   * thread, since that work would go on while the stop waits for a carrier. That includes the code
   * that starts the work, because the stop comes only after it has returned.
   */
  public Tasks supervisingTasks() {
    Executor threads =
        threadFactory
            .map(factory -> environment().platformThreads(factory, THREAD_NAME))
            .orElseGet(() -> environment().threads(THREAD_NAME));
    return new Tasks(this, threads, true);
  }

  /** Creates a task that will run on the calling thread. */
  public Task task(WorkId id) {
    return task(id, Optional.empty());
  }

  /** As {@link #task(WorkId)}, for work that is stopped and fails if it exceeds a timeout. */
  public Task task(WorkId id, Optional<Duration> timeout) {
    return new Task(this, id, Task.Role.RUN, timeout);
  }

  /** As {@link #task(WorkId, Optional)}, for a handler, which can postpone its attempt. */
  public Task task(WorkId id, Optional<Duration> timeout, Attempts attempts) {
    return new Task(this, id, Task.Role.RUN, timeout, attempts);
  }

  WorkMeter startMeter(WorkId id) {
    return WorkMeter.start(work.client(), id);
  }

  Environment environment() {
    return work.environment();
  }
}
