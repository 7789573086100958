package io.cornerstone.recipes.internal.work;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.context.LogContext;
import io.cornerstone.recipes.internal.context.StopSignal;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.TraceParent;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Threads;
import io.cornerstone.recipes.internal.work.RunningWork.Activity;
import io.cornerstone.recipes.internal.work.WorkEnd.Cause;
import io.cornerstone.recipes.internal.work.WorkEnd.CutOff;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One piece of the user's work, which runs once. This is the only place that calls such work. It
 * also enforces the timeout, asks the {@link Judge} how the work has ended, and counts that in the
 * meters. Any thread can stop a task.
 */
public final class Task {
  private static final Logger LOG = LoggerFactory.getLogger(Task.class);

  /** The MDC has the name of the work under this key. */
  private static final String LOG_KEY = "cornerstone.work";

  private final Runner runner;
  private final WorkId id;
  private final Role role;
  private final Optional<Duration> timeout;
  private final BooleanSupplier isOverdue;
  private final CompletableFuture<TimeoutException> timedOut = new CompletableFuture<>();

  /** Counts the stops that came before this task, and do not apply to it. Its thread owns this. */
  private long earlierStops;

  /** This is null until the task has started on its thread. */
  private volatile @Nullable Activity activity;

  /** The watchdog of the hold raises this signal. It is null until the work runs under a hold. */
  private volatile @Nullable StopSignal holdSignal;

  private volatile @Nullable WorkMeter meter;
  private volatile boolean isStopped;
  private volatile boolean isRecipeClosing;
  private volatile boolean isComplete;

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

  Task(Runner runner, WorkId id, Role role, Optional<Duration> timeout, BooleanSupplier isOverdue) {
    this.runner = runner;
    this.id = id;
    this.role = role;
    this.timeout = timeout;
    this.isOverdue = isOverdue;
  }

  WorkId id() {
    return id;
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
    Activity begun = activity;
    StopSignal ofHold = holdSignal;
    return (begun != null && begun.wasInterrupted()) || (ofHold != null && ofHold.isRaised());
  }

  /** Returns where the work is now. The result is empty unless the work is running. */
  public Optional<Throwable> stack() {
    return Optional.ofNullable(activity).filter(begun -> !begun.hasEnded()).map(Activity::stack);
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
    return asActivity(
        () -> {
          if (isInterrupted()) {
            return CutOff.NOT_BEGUN;
          }
          Call call = new Call(code);
          Throwable thrown = call.run();
          return call.end(isInterrupted() || thrown instanceof InterruptedException, null);
        });
  }

  /**
   * As {@link #runHere}, but ignores the stops that came before. So work that was stopped can still
   * run this task while it cleans up.
   */
  public WorkEnd runStepHere(Code code) {
    earlierStops = StopSignal.countRaisedHere();
    return runHere(code);
  }

  private boolean isInterrupted() {
    return isStoppedHere() || Thread.currentThread().isInterrupted();
  }

  private boolean isStoppedHere() {
    return StopSignal.countRaisedHere() > earlierStops;
  }

  /**
   * Runs work that cleans up after a hold. A successor waits for it from its start, so it is logged
   * as stuck if it takes too long, even without an interrupt.
   */
  WorkEnd runCleanUp(boolean isInterruptible, Code code) {
    return asActivity(
        () -> {
          if (!isInterruptible) {
            requireNonNull(activity).spare();
          }
          Call call = new Call(code);
          // If this work closes the coordinator, the closing must continue on another thread.
          Registration visit = WorkContext.current().with(runner.work()).enter();
          Registration timer = warnIfStuck(Thread.currentThread(), "the call of onRevoked");
          try (visit;
              timer) {
            var unused = call.run();
          }
          return call.end(isStoppedHere(), null);
        });
  }

  WorkEnd runUnder(Hold hold, Code code) {
    return asActivity(
        () -> {
          if (isStopped || isClosing()) {
            return CutOff.NOT_BEGUN;
          }
          Call call = new Call(code);
          try {
            hold.call(() -> watched(call));
          } catch (Exception lost) { // Only the watchdog of the hold throws.
            call.thrown().ifPresent(lost::initCause);
            return hasBegun()
                ? call.end(true, lost)
                : new CutOff(Cause.NOT_BEGUN, Optional.empty(), Optional.of(lost));
          }
          return call.end(isStoppedHere(), null);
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
      Registration signal = begun.enter();
      try (signal) {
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
  private Optional<Throwable> watched(Call call) {
    Thread thread = Thread.currentThread();
    holdSignal = StopSignal.innermost();
    try (Slot timer = new Slot()) {
      StopSignal.onStop(() -> timer.put(warnIfStuck(thread, "its interrupt")));
      return Optional.ofNullable(call.run());
    }
  }

  private Registration warnIfStuck(Thread thread, String since) {
    return runner
        .environment()
        .after(
            runner.patience(),
            () ->
                LOG.warn(
                    "the work of {} is stuck: it still runs {} after {}; CurrentWork.onStop can close"
                        + " what it waits for",
                    id,
                    Durations.text(runner.patience()),
                    since,
                    Threads.stackOf(thread)));
  }

  private boolean isClosing() {
    return isRecipeClosing || runner.isClosing().getAsBoolean();
  }

  /** The call of the work through the interceptor. */
  private final class Call implements WorkInterceptor.Invocation {
    private final Code code;
    private final Thread thread = Thread.currentThread();
    private volatile LogContext context = LogContext.ofThisThread().with(LOG_KEY, id.toString());
    private @Nullable Throwable thrown;
    private boolean hasProceeded;
    private volatile boolean isOver;
    private volatile @Nullable TimeoutException late; // It is set if the timeout is a failure.

    Call(Code code) {
      this.code = code;
    }

    @Nullable Throwable run() {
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
          thrown = new IllegalStateException("the interceptor has not called proceed for " + id);
        }
      } catch (Throwable e) {
        thrown = e;
      }
      isOver = true;
      return thrown;
    }

    Optional<Throwable> thrown() {
      return Optional.ofNullable(thrown);
    }

    private Registration startLimit(Duration duration) {
      TimeLimit limit = new TimeLimit(runner.environment());
      limit.start(duration, thread, stack -> timeOut(duration, stack.orElseThrow()));
      return limit;
    }

    /** The run counts at once, so that the meters also show work that never returns. */
    private void timeOut(Duration duration, Throwable stack) {
      TimeoutException failure =
          new TimeoutException("not done within " + Durations.text(duration));
      failure.setStackTrace(stack.getStackTrace());
      if (!isComplete) {
        late = failure;
        count(new WorkEnd.Failed(failure, context, true));
      }
      timedOut.complete(failure);
      requireNonNull(activity).interruptAlone();
    }

    /** Whether the work has exceeded its own timeout, or the time limit of its hold. */
    private boolean hasTimedOut() {
      return late != null || (isStoppedHere() && isOverdue.getAsBoolean());
    }

    WorkEnd end(boolean wasInterrupted, @Nullable Throwable holdLoss) {
      if (wasInterrupted && thrown != null && !StopSignal.innermost().hasStartedAction()) {
        AbandonedStatements.check(id, thrown);
      }
      Throwable ofTimeout = late;
      if (ofTimeout == null) {
        ofTimeout = holdLoss != null && isOverdue.getAsBoolean() ? holdLoss : null;
      } else if (thrown != null && Failures.causes(thrown).noneMatch(ofTimeout::equals)) {
        // It is not made the cause, because a permanent failure as the cause would end all
        // attempts.
        ofTimeout.addSuppressed(thrown);
      }
      return judge(wasInterrupted).timeout(ofTimeout).holdLoss(holdLoss).decide();
    }

    private Judge judge(boolean wasInterrupted) {
      return new Judge().thrown(thrown, context).interrupted(wasInterrupted).closing(isClosing());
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
        if (hasTimedOut()) {
          throw requireNonNullElseGet(
              late,
              () -> new TimeoutException("the work of " + id + " has returned after its timeout"));
        }
      } catch (Throwable e) {
        thrown = e;
        context = LogContext.ofThisThread();
        throw e;
      }
    }

    @Override
    public boolean isCutOff() {
      return !hasTimedOut() && judge(isStoppedHere()).decide() instanceof CutOff;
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
