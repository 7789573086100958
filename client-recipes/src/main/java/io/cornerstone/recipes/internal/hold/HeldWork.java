package io.cornerstone.recipes.internal.hold;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.context.Execution.Reason;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.Threads;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs work under a hold, and stops it before the guaranteed time of the hold ends.
 *
 * <p>A watchdog sleeps until the guaranteed lifetime of the hold has shrunk to the safety margin.
 * If the session was renewed meanwhile, it sleeps again. The margin before a {@linkplain
 * TimeLimited time limit} starts as the same, and an extension of that limit can lower it.
 *
 * <pre>
 * RUNNING -> STOPPED   the hold is lost or uncertain, or another thread releases it
 * RUNNING -> FINISHED  the work ends, or releases the hold itself
 * </pre>
 */
public final class HeldWork {
  private static final Log LOG = Log.of(HeldWork.class);

  /** See {@link #marginFor}. */
  public static final Duration MARGIN_MAX = Duration.ofSeconds(1);

  private static final int MARGIN_SHARE = 4;

  private final Hold hold;
  private final Duration margin;
  private final AtomicReference<Duration> limitMargin; // It is never more than the margin.
  private final @Nullable Session session; // Null for a hold of the user.
  private final Duration sessionMargin;
  private final Environment environment;
  private final Execution execution;

  /** Stops asynchronous work. It is null for work on a thread, which is interrupted. */
  private final @Nullable Runnable cancel;

  private final Object lock = new Object();
  private final Slot lossListener = new Slot();
  private final Slot timer = new Slot();

  private final List<WorkGroup> groups;
  private final CompletableFuture<Void> left = new ParkingFuture<>();

  /** Completes when the state is not RUNNING any more. */
  private final CompletableFuture<Void> watchEnded = new ParkingFuture<>();

  /** The thread that runs the work; null once asynchronous work has returned its future. */
  private volatile @Nullable Thread thread = Thread.currentThread();

  /** The future of asynchronous work. */
  private volatile @Nullable CompletableFuture<?> future;

  /** Ends the message of a loss. It is empty unless the cause is in this process. */
  private volatile String explanation = "";

  /** Guarded by the lock, so that no interrupt follows the end of the work. */
  private State state = State.RUNNING;

  private enum State {
    RUNNING,
    STOPPED,
    FINISHED
  }

  /**
   * Marks a future whose cancellation neither blocks nor runs code of the user. The watchdog
   * cancels it itself, so that a busy callback executor cannot delay the stop.
   */
  public interface QuickToCancel {}

  /** A future of work that has a thread at times. That thread can release the hold itself. */
  public interface SometimesOnThread {
    boolean isOnCallingThread();
  }

  /** A future of work that runs as tasks. Each task logs its own stack if it is stuck. */
  public interface OfTasks {
    /** Whether a task has called {@code System.exit}, so that the future never completes. */
    boolean isThreadGone();
  }

  /** A hold that also ends at a time limit of its own. */
  public interface TimeLimited {
    /** Whether that limit is the reason why too little time remains. */
    boolean isOverdue();

    /** The guaranteed time that would remain without that limit. */
    Duration remainingWithoutLimit();
  }

  private HeldWork(
      Hold hold, List<WorkGroup> groups, @Nullable Runnable cancel, Environment environment) {
    this.hold = hold;
    this.groups = groups;
    this.margin = marginFor(hold.remaining());
    this.limitMargin = new AtomicReference<>(margin);
    this.session = groups.isEmpty() ? null : groups.get(0).session();
    this.sessionMargin = session == null ? Duration.ZERO : StopMargin.of(session);
    this.cancel = cancel;
    this.environment = environment;
    this.execution = new Execution(environment, margin);
  }

  /**
   * The guaranteed time that must remain while work runs: one second, or a quarter of the time that
   * remains at its start if that is less.
   */
  public static Duration marginFor(Duration remaining) {
    // Duration.dividedBy computes with BigDecimal.
    Duration share = Duration.ofNanos(TimeUnit.NANOSECONDS.convert(remaining) / MARGIN_SHARE);
    return share.compareTo(MARGIN_MAX) < 0 ? share : MARGIN_MAX;
  }

  /** See {@link Hold#call}. For a hold of the user, which has no client. */
  public static <T> T call(Hold hold, Callable<? extends T> work) throws Exception {
    return call(Environment.around(Runnable::run), hold, List.of(), work);
  }

  /** As {@link #call(Hold, Callable)}; the release of each group waits for the work. */
  public static <T> T call(
      Environment environment, Hold hold, List<WorkGroup> groups, Callable<? extends T> work)
      throws Exception {
    HeldWork watchdog = new HeldWork(hold, groups, null, environment);
    Registration entered = WorkContext.current().with(watchdog).enter();
    watchdog.execution.attachThread();
    try (entered) {
      return watch(watchdog, work);
    } finally {
      watchdog.execution.detachThread();
      watchdog.execution.clearInterrupt();
    }
  }

  /** Whether the calling thread is inside {@link #call}. */
  public static boolean isOnThisThread() {
    // A context that has come from another thread also has that thread's work.
    return WorkContext.current().all(HeldWork.class).stream().anyMatch(HeldWork::isCaller);
  }

  /**
   * Completes when the work of the innermost {@link #call} on this thread is stopped, or has
   * released its hold. Unlike an interrupt, that can have no other cause.
   */
  public static CompletableFuture<Void> endOfWatchOnThisThread() {
    return requireNonNull(WorkContext.current().innermost(HeldWork.class), "no work under a hold")
        .watchEnded;
  }

  private static <T> T watch(HeldWork watchdog, Callable<? extends T> work) throws Exception {
    watchdog.start();
    if (watchdog.isStopped()) {
      watchdog.end();
      throw watchdog.lostBeforeWork();
    }
    T result;
    Registration entered = watchdog.execution.enter();
    try (entered) {
      result = work.call();
    } catch (Throwable e) {
      if (watchdog.end()) {
        if (isBeforeNestedWork(e)) {
          throw afterWorkBegan(e);
        }
        throw e;
      }
      throw watchdog.lost(e);
    }
    if (watchdog.end()) {
      return result;
    }
    throw watchdog.lost(null);
  }

  /** See {@link Hold#callAsync}. The release of each group waits for the work. */
  public static <T> CompletableFuture<T> callAsync(
      Executor callbacks,
      Hold hold,
      List<WorkGroup> groups,
      Supplier<? extends CompletableFuture<T>> work) {
    CompletableFuture<T> result = new ParkingFuture<>();
    CompletableFuture<Void> stopped = new ParkingFuture<>();
    HeldWork watchdog =
        new HeldWork(hold, groups, () -> stopped.complete(null), Environment.around(callbacks));
    watchdog.start();
    if (watchdog.isStopped()) {
      watchdog.end();
      return ParkingFuture.failedFuture(watchdog.lostBeforeWork());
    }
    CompletableFuture<T> running;
    try {
      running = requireNonNull(work.get(), "the work returned no future");
    } catch (Throwable e) {
      watchdog.end();
      return ParkingFuture.failedFuture(isBeforeNestedWork(e) ? afterWorkBegan(e) : e);
    }
    watchdog.thread = null;
    watchdog.future = running;
    Executor canceller =
        running instanceof QuickToCancel ? Runnable::run : watchdog.environment.stoppingCallbacks();
    var _ = stopped.thenRunAsync(() -> running.cancel(true), canceller);
    var _ = result.whenComplete((value, failure) -> running.cancel(true));
    var _ =
        running.whenComplete((value, failure) -> {
          if (!watchdog.end()) {
            result.completeExceptionally(watchdog.lost(failure));
          } else if (failure != null) {
            Throwable cause = Failures.unwrap(failure);
            result.completeExceptionally(isBeforeNestedWork(cause) ? afterWorkBegan(cause) : cause);
          } else {
            result.complete(value);
          }
        });
    return result;
  }

  private void start() {
    groups.forEach(group -> group.add(this));
    if (session != null) {
      Duration timeToStop = sessionMargin.isZero() ? margin : sessionMargin;
      environment.leaseWork().add(session.leaseId().value(), timeToStop, left, this::isExempt);
    }
    lossListener.put(hold.onLost(cause -> stop()));
    check();
  }

  /**
   * Stops the work if the guaranteed time is below the margin. Otherwise checks again when it could
   * be.
   */
  private void check() {
    Duration slack = hold.remaining().minus(requireNonNull(limitMargin.get()));
    if (hold instanceof TimeLimited limited) {
      // An extension must not lower the margin before the possible end of the session.
      slack = Collections.min(List.of(slack, limited.remainingWithoutLimit().minus(margin)));
    }
    if (session != null && !sessionMargin.isZero()) {
      // This margin must not shorten a limit of the hold itself, such as a visibility timeout.
      slack = Collections.min(List.of(slack, session.remaining().minus(sessionMargin)));
    }
    if (slack.isNegative() || slack.isZero()) {
      TimerThread.runOutside(this::stop); // An interrupt can close a channel of the user.
      return;
    }
    // A hold without a session may be the user's, whose methods can block.
    Runnable next = session == null ? () -> TimerThread.runOutside(this::check) : this::check;
    Slot pending = new Slot();
    timer.put(pending); // This comes first, or it could replace the timer of the next check.
    pending.put(environment.timer(slack, next));
  }

  /** See {@link WorkGroup#beforeExtension}. */
  void beforeExtension(Duration limit) {
    limitMargin.updateAndGet(now -> Collections.min(List.of(now, marginFor(limit))));
  }

  boolean isCaller() {
    return Thread.currentThread().equals(thread)
        || (future instanceof SometimesOnThread lending && lending.isOnCallingThread());
  }

  /** Whether the calling thread would wait for this work in vain. */
  boolean isExempt() {
    return isCaller() || isThreadGone();
  }

  /** Whether the work will never end, and never do anything again. */
  private boolean isThreadGone() {
    Thread running = thread;
    return running != null
        ? Threads.isGone(running)
        : future instanceof OfTasks tasks && tasks.isThreadGone();
  }

  /** Logs the stack of work that delays a release, unless its task does that. */
  void warnIfStuck(Duration patience) {
    if (future instanceof OfTasks) {
      return;
    }
    Registration warning =
        execution.reportIfStuck(
            patience,
            () ->
                LOG.warn(
                    "work under {} still runs {} after it was told to stop; a release waits for it,"
                        + " unless the hold is lost",
                    hold.key(),
                    Durations.text(patience),
                    execution.stack().orElse(null)));
    var _ = left.thenRun(warning::close);
  }

  /** Completes when a release need not wait for the work any longer. */
  CompletableFuture<Void> left() {
    return left;
  }

  /** The work releases its own hold: from now on it is neither stopped nor awaited. */
  void detach() {
    end();
  }

  /** Notes that other code is about to release the hold, which will stop the work. */
  void noteRelease() {
    if (!isStopped() && hold.isHeld()) {
      explanation = "; it was released while the work ran";
    }
  }

  /** Stops the work, unless the watchdog has done that before or the work has ended. */
  void stop() {
    boolean isOverdue = hold instanceof TimeLimited limited && limited.isOverdue();
    synchronized (lock) {
      if (state == State.RUNNING) {
        state = State.STOPPED;
        if (isOverdue) {
          execution.note(Reason.TIMEOUT);
          explanation = "; work is stopped up to a second before the visibility timeout";
        }
        execution.stop(Reason.HOLD_LOST);
        if (cancel != null) {
          cancel.run();
        }
      }
    }
    watchEnded.complete(null);
  }

  boolean isStopped() {
    synchronized (lock) {
      return state == State.STOPPED;
    }
  }

  /** Ends the watch over the work. @return whether the hold was certain until now */
  @CanIgnoreReturnValue
  private boolean end() {
    if (!hold.isHeld()) {
      stop();
    }
    lossListener.close();
    timer.close();
    boolean isFinished;
    synchronized (lock) {
      if (state == State.RUNNING) {
        state = State.FINISHED;
      }
      isFinished = state == State.FINISHED;
    }
    groups.forEach(group -> group.remove(this));
    left.complete(null);
    watchEnded.complete(null);
    return isFinished;
  }

  /** Such a failure must not tell the caller of the enclosing work that nothing has begun. */
  private static boolean isBeforeNestedWork(Throwable failure) {
    return failure instanceof HoldLostException lost && !lost.hasWorkBegun();
  }

  private static HoldLostException afterWorkBegan(Throwable nested) {
    HoldLostException lost =
        new HoldLostException("a hold inside the work was lost: " + nested.getMessage());
    lost.initCause(nested);
    return lost;
  }

  private HoldLostException lostBeforeWork() {
    return new HoldLostException(
        "the hold was not certain before the work began: " + hold.key(), false);
  }

  private HoldLostException lost(@Nullable Throwable cause) {
    HoldLostException lost =
        new HoldLostException(
            "the hold was not certain until the end of the work: " + hold.key() + explanation);
    if (cause != null) {
      lost.initCause(cause);
    }
    return lost;
  }
}
