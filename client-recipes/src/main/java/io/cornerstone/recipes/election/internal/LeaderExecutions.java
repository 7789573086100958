package io.cornerstone.recipes.election.internal;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.election.internal.LeaderWork.Code;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Once;
import io.cornerstone.recipes.internal.work.CallbackTerm;
import io.cornerstone.recipes.internal.work.Task;
import io.cornerstone.recipes.internal.work.Tasks;
import io.cornerstone.recipes.internal.work.WorkEnd;
import io.cornerstone.recipes.internal.work.WorkId;
import io.cornerstone.recipes.session.SessionExpiredException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** The three kinds of {@link LeaderWork.Execution}, and the log lines about their ends. */
final class LeaderExecutions {
  private static final Log LOG = Log.of(LeaderLoop.class);

  /** A task that returns sooner than this has probably started something that runs on. */
  private static final Duration SHORT_RUN = Duration.ofSeconds(1);

  private LeaderExecutions() {}

  /** Work that has a thread for the whole term. */
  private abstract static class OnThread implements LeaderWork.Execution {
    final String name;
    final LeaderLoop.Term term;
    final Task task;
    private final Tasks tasks;
    private final AtomicBoolean isInterrupted = new AtomicBoolean();

    OnThread(Tasks tasks, Task task, String name, LeaderLoop.Term term) {
      this.tasks = tasks;
      this.task = task;
      this.name = name;
      this.term = term;
    }

    abstract void run() throws Exception;

    @Override
    public CompletableFuture<WorkEnd> start() {
      Task.Code code =
          () -> {
            term.markBegun();
            run();
          };
      return tasks.start(task, term.hold(), code).whenComplete((end, never) -> ended(end));
    }

    @Override
    public boolean isToldToEnd() {
      return task.wasInterrupted();
    }

    private void ended(WorkEnd end) {
      term.markEnding();
      if (!(end instanceof WorkEnd.Returned)) {
        logBadEnd(name, term, end);
      } else if (!term.isLoopOver()) {
        LOG.info("the leader task of {} has ended; this instance resigns", name);
      }
    }

    /** Interrupts the task only once, since a second interrupt would break off its cleaning up. */
    @Override
    public void interrupt() {
      if (!task.isOfCaller() && isInterrupted.compareAndSet(false, true)) {
        task.stop();
      }
    }

    @Override
    public boolean isThreadGone() {
      return task.isThreadGone();
    }
  }

  static final class OfTask extends OnThread {
    private final Environment environment;
    private final Code code;
    private final Once warnings;

    OfTask(
        Environment environment,
        Tasks tasks,
        String name,
        LeaderLoop.Term term,
        Code code,
        Once warnings) {
      super(tasks, tasks.create(new WorkId(WorkId.Kind.LEADER, name, 1)), name, term);
      this.environment = environment;
      this.code = code;
      this.warnings = warnings;
    }

    @Override
    void run() throws Exception {
      long startNanos = environment.nanos();
      code.run(term);
      boolean isShort = environment.nanos() - startNanos < SHORT_RUN.toNanos();
      boolean isByItself = term.isLasting() && !term.isLoopOver() && !Execution.isStoppedHere();
      if (isShort && isByItself && warnings.isFirst(name)) {
        LOG.warn(
            "the leader task of {} has returned at once, so its leadership has ended, and another"
                + " instance will run the task too; to start something and stop it later, pass a"
                + " LeaderTask.Listener to lead",
            name);
      }
    }

    @Override
    public void stopCaller() {
      if (task.isOfCaller()) {
        Registration _ = environment.after(Duration.ZERO, this::interrupt);
      }
    }
  }

  static final class OfLoop extends OnThread {
    private final Code code;

    OfLoop(Tasks tasks, String name, LeaderLoop.Term term, Code code) {
      super(tasks, tasks.createLoop(new WorkId(WorkId.Kind.PERIODIC_JOB, name, 1)), name, term);
      this.code = code;
    }

    @Override
    void run() throws Exception {
      code.run(term);
    }

    /**
     * Does nothing, because the loop sees the request in its next {@link LeaderLoop.Term#sleep}.
     */
    @Override
    public void stop() {}
  }

  static final class OfCallbacks implements LeaderWork.Execution {
    private final Context context;
    private final String name;
    private final LeaderLoop.Term term;
    private final Code onElected;
    private final Code onRevoked;
    private final CallbackTerm callbacks;

    OfCallbacks(
        Context context,
        Tasks tasks,
        String name,
        LeaderLoop.Term term,
        Code onElected,
        Code onRevoked) {
      this.context = context;
      this.name = name;
      this.term = term;
      this.onElected = onElected;
      this.onRevoked = onRevoked;
      this.callbacks = CallbackTerm.strict(tasks, new WorkId(WorkId.Kind.LEADER, name, 1));
    }

    @Override
    public CompletableFuture<WorkEnd> start() {
      return callbacks
          .start(term.hold(), this::begin, this::end)
          .whenComplete((end, never) -> logBadEnd(name, term, end));
    }

    @Override
    public boolean isToldToEnd() {
      return callbacks.isToldToEnd();
    }

    private void begin() throws Exception {
      Thread thread = Thread.currentThread();
      Duration patience = context.lifecycle().closeTimeout();
      Registration warning =
          Environment.of(context.client()).after(patience, () -> warnOfHang(thread, patience));
      try (warning) {
        onElected.run(term);
      }
      term.markBegun();
    }

    private void warnOfHang(Thread thread, Duration time) {
      LOG.warn(
          "onElected of {} has not returned after {}, and no other instance can lead meanwhile;"
              + " if it is meant to run for the whole term, pass it to lead as a task",
          name,
          Durations.text(time),
          Execution.stackOf(thread));
    }

    private void end() throws Exception {
      if (term.markEnding() && isToldToEnd()) {
        LOG.info("this instance gives up the leadership of {}: it is no longer certain", name);
      }
      onRevoked.run(term);
    }

    @Override
    public void interrupt() {
      callbacks.end();
    }

    @Override
    public boolean isThreadGone() {
      return callbacks.endIfThreadGone();
    }
  }

  private static void logBadEnd(String name, LeaderLoop.Term term, WorkEnd end) {
    switch (end) {
      case WorkEnd.Returned(), WorkEnd.Postponed _ -> {}
      case WorkEnd.Failed(var failure, var context, _) ->
          context.run(() -> logFailure(name, failure));
      case WorkEnd.CutOff cutOff -> {
        String reason =
            cutOff.holdLoss().isPresent()
                ? "it is no longer certain"
                : term.isLoopOver() ? "it is closed" : "its task was interrupted";
        String fault = cutOff.fault().map(e -> "; it threw " + Failures.describe(e)).orElse("");
        LOG.info("this instance gives up the leadership of {}: {}{}", name, reason, fault);
      }
    }
  }

  /**
   * Logs a lost leadership as information only. The cluster can refuse a write of the task before
   * this process has noticed the loss.
   */
  private static void logFailure(String name, Throwable failure) {
    if (failure instanceof HoldLostException || failure instanceof SessionExpiredException) {
      LOG.info("the leadership of {} has ended: {}", name, failure.toString());
    } else {
      LOG.error("the leader task of {} failed; this instance resigns", name, failure);
    }
  }
}
