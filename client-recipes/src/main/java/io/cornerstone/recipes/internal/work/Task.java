package io.cornerstone.recipes.internal.work;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.context.Execution.Reason;
import io.cornerstone.recipes.internal.context.LogContext;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.TraceParent;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.work.RunningWork.Activity;
import io.cornerstone.recipes.internal.work.WorkEnd.Cause;
import io.cornerstone.recipes.internal.work.WorkEnd.CutOff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One piece of the user's work, which runs once. This is the only place that calls such work. It
 * also enforces the timeout, reads from the {@link Execution} how the work has ended, and counts
 * that in the meters. Any thread can stop a task.
 */
public final class Task {
  private static final Log LOG = Log.of(Task.class);

  /** The MDC has the name of the work under this key. */
  private static final String LOG_KEY = "cornerstone.work";

  private final Runner runner;
  private final WorkId id;
  private final Role role;
  private final Optional<Duration> timeout;

  /** This is null for work that cannot be postponed. */
  private final @Nullable Attempts attempts;

  private final CompletableFuture<TimeoutException> timedOut = new ParkingFuture<>();

  /** This is null until the task has started on its thread. */
  private volatile @Nullable Activity activity;

  /** This is null until the work is called. */
  private volatile @Nullable Execution execution;

  private volatile @Nullable WorkMeter meter;
  private volatile boolean isStopped;
  private volatile boolean isRecipeClosing;
  private volatile boolean isComplete;
  private volatile @Nullable Runnable shutdownRecord;
  private volatile boolean isShutdownRecorded;

  /** Code of the user. */
  public interface Code {
    void run() throws Exception;
  }

  /** Says whether the interceptor and the meters see a task. */
  enum Role {
    /** The task is a whole run of the user's work. Both see it. */
    RUN,
    /** The task is a part of a {@link CallbackTerm}, which counts its parts as one run. */
    CALLBACK,
    /** The task is our own code, which starts further tasks. Neither sees it. */
    LOOP
  }

  Task(Runner runner, WorkId id, Role role, Optional<Duration> timeout) {
    this(runner, id, role, timeout, null);
  }

  Task(
      Runner runner,
      WorkId id,
      Role role,
      Optional<Duration> timeout,
      @Nullable Attempts attempts) {
    this.attempts = attempts;
    this.runner = runner;
    this.id = id;
    this.role = role;
    this.timeout = timeout;
  }

  WorkId id() {
    return id;
  }

  Optional<Duration> timeout() {
    return timeout;
  }

  /** Interrupts the work, or keeps it from beginning. A call from the work itself has no effect. */
  public void stop() {
    if (!isOfCaller()) {
      isStopped = true;
      Activity begun = activity;
      if (begun != null) {
        begun.interrupt();
      }
    }
  }

  /**
   * Reports that the recipe is closing. This task then behaves as in a shutdown of the coordinator.
   */
  public void onRecipeClosing() {
    isRecipeClosing = true;
  }

  /**
   * Sets a short action that stores that a shutdown has cut the work off. It runs right after that
   * interrupt, because the process may exit before the work ends. It does not run for work that has
   * ended by then, or that had exceeded its timeout or lost its hold.
   */
  public void recordShutdownWith(Runnable action) {
    shutdownRecord = action;
  }

  private void recordShutdown() {
    Runnable action = shutdownRecord;
    Execution run = execution;
    if (action != null && run != null && !run.has(Reason.TIMEOUT) && !run.has(Reason.HOLD_LOST)) {
      isShutdownRecorded = true;
      action.run();
    }
  }

  /**
   * Completes at the timeout, just before the interrupt. The exception has the stack of the work.
   * The end of the work waits for the stages of the result, so they must be short.
   */
  public CompletionStage<TimeoutException> timedOut() {
    return timedOut;
  }

  /**
   * Reports that the work has stored its success while it still runs. The meters count it now. A
   * later timeout still interrupts the work, but is no failure.
   */
  public void markComplete() {
    isComplete = true;
    count(new WorkEnd.Returned());
  }

  /**
   * Reports that the recipe has cut the work off, and may never see it end. The meters count it
   * now.
   */
  public void markCutOff() {
    count(CutOff.STOPPED);
  }

  public boolean hasBegun() {
    return meter != null;
  }

  /** Whether a timeout, a shutdown, an uncertain hold or {@link #stop} has interrupted the work. */
  public boolean wasInterrupted() {
    Execution run = execution;
    return run != null && run.isStopped();
  }

  /** Returns where the work is now. The result is empty unless the work is running. */
  public Optional<Throwable> stack() {
    return Optional.ofNullable(activity).flatMap(Activity::stack);
  }

  /** See {@link Execution#afterUserTime}. The work must have begun. */
  Registration afterUserTime(Duration time, Runnable action) {
    return requireNonNull(execution).afterUserTime(time, action);
  }

  public boolean isOfCaller() {
    Activity begun = activity;
    return begun != null && begun.isOfCaller() && !begun.hasEnded();
  }

  /** Whether the work will never end, for example because it has called {@code System.exit}. */
  public boolean isThreadGone() {
    Activity begun = activity;
    return begun != null && !begun.hasEnded() && begun.isThreadGone();
  }

  /**
   * Runs work on the calling thread, which must be under a hold already. Any interrupt cuts the
   * work off, also one that the application has sent. The flag of such an interrupt stays set.
   */
  public WorkEnd runHere(Code code) {
    return Execution.isStoppedHere() ? CutOff.NOT_BEGUN : runStepHere(code);
  }

  /**
   * As {@link #runHere}, but ignores the stops that came before. So work that was stopped can still
   * run this task while it cleans up.
   */
  public WorkEnd runStepHere(Code code) {
    return asActivity(() -> {
      Call call = new Call(code);
      if (Thread.currentThread().isInterrupted()) {
        return CutOff.NOT_BEGUN;
      }
      if (call.run() instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
        call.stops.note(Reason.CANCELLED);
      }
      return call.end(null);
    });
  }

  /**
   * Runs work that cleans up after a hold. A successor waits for it from its start, so it is logged
   * as stuck if it takes too long, even without an interrupt.
   */
  WorkEnd runCleanUp(boolean isInterruptible, Code code) {
    return asActivity(() -> {
      if (!isInterruptible) {
        requireNonNull(activity).spare();
      }
      Call call = new Call(code);
      // If this work closes the coordinator, the closing must continue on another thread.
      Registration visit = WorkContext.current().with(runner.work()).enter();
      Registration timer = warnIfStuck(call, "the call of onRevoked");
      try (visit;
          timer) {
        var _ = call.run();
      }
      return call.end(null);
    });
  }

  WorkEnd runUnder(Hold hold, Code code) {
    return asActivity(() -> {
      if (isStopped || isClosing()) {
        return CutOff.NOT_BEGUN;
      }
      List<Call> begun = new ArrayList<>(1);
      try {
        hold.call(() -> begun.add(watched(code)));
      } catch (Exception lost) { // Only the watchdog of the hold throws.
        return begun.isEmpty()
            ? new CutOff(Cause.NOT_BEGUN, Optional.empty(), Optional.of(lost))
            : begun.get(0).end(lost);
      }
      return begun.get(0).end(null);
    });
  }

  /** Ends a task that has got no thread, or whose runner has thrown. */
  WorkEnd failWithoutWork(Throwable failure) {
    WorkEnd end = new WorkEnd.Failed(failure, LogContext.ofThisThread());
    requireNonNullElseGet(meter, this::startMeter).count(end);
    return end;
  }

  private WorkMeter startMeter() {
    return role == Role.RUN ? runner.startMeter(id) : WorkMeter.NONE;
  }

  private void count(WorkEnd end) {
    WorkMeter started = meter;
    if (started != null) {
      started.count(end);
    }
  }

  private WorkEnd asActivity(Supplier<WorkEnd> run) {
    Activity begun = runner.work().begin(id.toString());
    try {
      activity = begun;
      begun.onShutdown(this::recordShutdown);
      Registration entered = begun.enter();
      try (entered) {
        WorkEnd end = run.get();
        count(end);
        return end;
      }
    } finally {
      begun.end();
      begun.clearInterrupt();
    }
  }

  /** Runs the work, and logs where it is if it ignores a stop. */
  private Call watched(Code code) {
    Call call = new Call(code);
    try (Slot timer = new Slot()) {
      Execution.onStop(() -> timer.put(warnIfStuck(call, "its interrupt")));
      var _ = call.run();
      return call;
    }
  }

  private Registration warnIfStuck(Call call, String since) {
    return call.stops.reportIfStuck(
        runner.patience(),
        () ->
            LOG.warn(
                "the work of {} is stuck: it still runs {} after {}; CurrentWork.onStop can close"
                    + " what it waits for",
                id,
                Durations.text(runner.patience()),
                since,
                Execution.stackOf(call.thread)));
  }

  private boolean isClosing() {
    return isRecipeClosing || runner.isClosing().getAsBoolean();
  }

  /** The call of the work through the interceptor. */
  final class Call implements WorkInterceptor.Invocation {
    private final Code code;
    private final Execution stops = requireNonNull(activity).beginRun();
    private final Thread thread = Thread.currentThread();
    private volatile LogContext context =
        LogContext.ofThisThread().with(LOG_KEY, Printable.of(id.toString()));
    private @Nullable Throwable thrown;
    private boolean hasProceeded;
    private volatile boolean isOver;
    private volatile @Nullable TimeoutException late; // It is set if the timeout is a failure.

    Call(Code code) {
      this.code = code;
    }

    @Nullable Throwable run() {
      execution = stops;
      meter = startMeter();
      Registration logging = context.enter();
      Registration limit = timeout.map(this::startLimit).orElse(() -> {});
      try (logging;
          limit) {
        if (role == Role.LOOP) {
          proceed();
        } else {
          runner.interceptor().intercept(this);
        }
        if (!hasProceeded) {
          thrown =
              new IllegalStateException(
                  "the interceptor has not called proceed for " + Printable.of(id.toString()));
        }
      } catch (Throwable e) {
        thrown = e;
      }
      isOver = true;
      return thrown;
    }

    private Registration startLimit(Duration duration) {
      TimeLimit limit = new TimeLimit(runner.environment());
      limit.start(duration, stops, stack -> timeOut(duration, stack.orElseThrow()));
      return limit;
    }

    /** The run counts at once, so that the meters also show work that never returns. */
    private void timeOut(Duration duration, Throwable stack) {
      TimeoutException failure =
          new TimeoutException("not done within " + Durations.text(duration));
      failure.setStackTrace(stack.getStackTrace());
      if (!isComplete) {
        late = failure;
        stops.note(Reason.TIMEOUT);
        count(new WorkEnd.Failed(failure, context, true));
      }
      timedOut.complete(failure);
      stops.stop(late == null ? Reason.CANCELLED : Reason.TIMEOUT);
    }

    /**
     * Decides how the work has ended. A timeout comes first, because it was counted when it passed.
     *
     * @param holdLoss is what the watchdog of the hold has thrown
     */
    WorkEnd end(@Nullable Throwable holdLoss) {
      if (thrown != null) {
        explain(thrown, holdLoss);
      }
      if (stops.has(Reason.TIMEOUT)) {
        return new WorkEnd.Failed(late != null ? late : requireNonNull(holdLoss), context, true);
      } else if (holdLoss != null && !isShutdownRecorded) { // Closing then lets the session end.
        return new CutOff(Cause.HOLD_LOST, Optional.ofNullable(thrown), Optional.of(holdLoss));
      } else if (isCutOff()) {
        Cause cause = stops.isStopped() ? Cause.INTERRUPTED : Cause.THREW_AT_SHUTDOWN;
        return new CutOff(cause, Optional.ofNullable(thrown), Optional.empty());
      }
      Optional<Duration> delay = postponement(thrown);
      if (delay.isPresent()) {
        return new WorkEnd.Postponed(delay.get());
      }
      return thrown == null ? new WorkEnd.Returned() : new WorkEnd.Failed(thrown, context);
    }

    /** Returns the delay that an exception of this work asks for. A timeout overrides it. */
    Optional<Duration> postponement(@Nullable Throwable ofWork) {
      return attempts == null || ofWork == null || stops.has(Reason.TIMEOUT)
          ? Optional.empty()
          : attempts.postponement(ofWork);
    }

    /** Attaches the exception of the work to those that report its stop. */
    private void explain(Throwable ofWork, @Nullable Throwable holdLoss) {
      if (stops.isStopped() && !stops.hasStartedAction()) {
        AbandonedStatements.check(id, ofWork);
      }
      if (holdLoss != null) {
        holdLoss.initCause(ofWork);
      }
      if (late != null && Failures.causes(ofWork).noneMatch(late::equals)) {
        late.addSuppressed(ofWork); // As the cause, a permanent failure would end all attempts.
      }
    }

    @Override
    public void proceed() throws Exception {
      if (isOver || !thread.equals(Thread.currentThread())) {
        throw new IllegalStateException(
            "an interceptor must call proceed on its own thread, before it returns");
      }
      hasProceeded = true;
      thrown = null;
      try {
        code.run();
        if (stops.has(Reason.TIMEOUT)) {
          throw requireNonNullElseGet(
              late,
              () ->
                  new TimeoutException(
                      "the work of "
                          + Printable.of(id.toString())
                          + " has returned after its timeout"));
        }
      } catch (Throwable e) {
        thrown = e;
        context = LogContext.ofThisThread();
        throw e;
      }
    }

    @Override
    public boolean isCutOff() {
      boolean hasFailedAtShutdown = thrown != null && isClosing() && postponement(thrown).isEmpty();
      return !stops.has(Reason.TIMEOUT) && (stops.isStopped() || hasFailedAtShutdown);
    }

    @Override
    public String kind() {
      return id.kind().label();
    }

    @Override
    public String name() {
      return id.name();
    }

    @Override
    public int attempt() {
      return id.attempt();
    }

    @Override
    public Optional<String> traceParent() {
      return ItemIds.traceParent(id.itemId()).map(TraceParent::toString);
    }

    @Override
    public String toString() {
      return id.toString();
    }
  }
}
