package io.cornerstone.recipes.internal.work;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.context.LogContext;
import io.cornerstone.recipes.internal.context.StopSignal;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.TraceParent;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Threads;
import io.cornerstone.recipes.internal.work.RunningWork.Activity;
import io.cornerstone.recipes.internal.work.WorkEnd.Cause;
import io.cornerstone.recipes.internal.work.WorkEnd.CutOff;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One piece of the user's work, which runs once. This is the only place that calls such work, and
 * that decides how it has ended. Any thread can stop it.
 *
 * <pre>
 * the hold was not certain until the end       CutOff
 * else the work was interrupted                CutOff, even if it has returned
 * else it has thrown since a shutdown began    CutOff
 * else it has thrown                           Failed
 * else                                         Returned
 * </pre>
 *
 * <p>The recipe counts a cut-off by its timeout as a failure, and so interceptors see one.
 */
public final class Task {
  private static final Logger LOG = LoggerFactory.getLogger(Task.class);

  /** The key in the MDC. */
  private static final String LOG_KEY = "cornerstone.work";

  private final Runner runner;
  private final WorkId id;
  private final WorkInterceptor interceptor;
  private final BooleanSupplier isOverdue;

  private long earlierStops; // Only the thread of the work uses it.

  private volatile @Nullable Activity activity; // From the start on.
  private volatile boolean isStopped;
  private volatile boolean isRecipeClosing;
  private volatile boolean hasBegun;

  /** Code of the user. */
  public interface Code {
    void run() throws Exception;
  }

  Task(Runner runner, WorkId id, WorkInterceptor interceptor) {
    this(runner, id, interceptor, () -> false);
  }

  Task(Runner runner, WorkId id, WorkInterceptor interceptor, BooleanSupplier isOverdue) {
    this.isOverdue = isOverdue;
    this.runner = runner;
    this.id = id;
    this.interceptor = interceptor;
  }

  WorkId id() {
    return id;
  }

  /** Interrupts the work, or keeps it from beginning. Work that stops itself runs on. */
  public void stop() {
    if (!isOfCaller()) {
      isStopped = true;
      Activity begun = activity;
      if (begun != null) {
        begun.interrupt();
      }
    }
  }

  /** For this task, the shutdown begins now. */
  public void onRecipeClosing() {
    isRecipeClosing = true;
  }

  public boolean hasBegun() {
    return hasBegun;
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
   * Runs work on a thread of the application, which works under a hold already. Any interrupt cuts
   * it off, since the application may have sent it; the flag stays set in that case.
   */
  public WorkEnd runHere(Code code) {
    return asActivity(
        () -> {
          if (isInterrupted()) {
            return CutOff.NOT_BEGUN;
          }
          Call call = new Call(code);
          Throwable thrown = call.run();
          return call.end(isInterrupted() || thrown instanceof InterruptedException);
        });
  }

  /** As {@link #runHere}, for a step that work can still take when it cleans up after a stop. */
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

  private boolean hasTimedOut() {
    return isStoppedHere() && isOverdue.getAsBoolean();
  }

  /** Others wait for a clean-up from its start, so it is stuck without having been interrupted. */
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
          return call.end(isStoppedHere());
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
            return new CutOff(
                hasBegun ? Cause.HOLD_LOST : Cause.NOT_BEGUN, call.thrown(), Optional.of(lost));
          }
          return call.end(isStoppedHere());
        });
  }

  private WorkEnd asActivity(Supplier<WorkEnd> run) {
    Activity begun = runner.work().begin(id.toString());
    try {
      activity = begun;
      Registration signal = begun.enter();
      try (signal) {
        return run.get();
      }
    } finally {
      begun.end();
      begun.clearInterrupt();
    }
  }

  /** Runs the work, and logs where it is if it ignores a stop. */
  private Optional<Throwable> watched(Call call) {
    Thread thread = Thread.currentThread();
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

  /** The call of the work through the interceptor. Only the thread of the work uses it. */
  private final class Call implements WorkInterceptor.Invocation {
    private final Code code;
    private final Thread thread = Thread.currentThread();
    private LogContext context = LogContext.ofThisThread().with(LOG_KEY, id.toString());
    private @Nullable Throwable thrown;
    private boolean hasProceeded;
    private volatile boolean isOver;

    Call(Code code) {
      this.code = code;
    }

    @Nullable Throwable run() {
      hasBegun = true;
      Registration logging = context.enter();
      try (logging) {
        interceptor.intercept(this);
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

    WorkEnd end(boolean wasInterrupted) {
      if (wasInterrupted) {
        return new CutOff(Cause.INTERRUPTED, thrown(), Optional.empty());
      } else if (thrown == null) {
        return new WorkEnd.Returned();
      }
      return isClosing()
          ? new CutOff(Cause.THREW_AT_SHUTDOWN, thrown(), Optional.empty())
          : new WorkEnd.Failed(thrown, context);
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
          throw new TimeoutException("the work of " + id + " has returned after its timeout");
        }
      } catch (Throwable e) {
        thrown = e;
        context = LogContext.ofThisThread();
        throw e;
      }
    }

    @Override
    public boolean isCutOff() {
      return !hasTimedOut() && end(isStoppedHere()) instanceof CutOff;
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
