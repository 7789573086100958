package io.cornerstone.recipes.internal.context;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.internal.text.Log;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One run of the user's code, with every reason for which it was told to stop. The outcome, the
 * meters and the guard of a commit all ask this object. Unlike an interrupt, the work cannot clear
 * a reason. Executions nest as work does. Thread-safe.
 */
public final class Execution {
  private static final Log LOG = Log.of(Execution.class);

  /** The stop actions may use this share of the safety margin. The work needs the rest to end. */
  private static final int MARGIN_SHARE = 4;

  /** Why work was told to stop. */
  public enum Reason {
    /** The hold is lost, is no longer certain, or is handed over. */
    HOLD_LOST,
    /**
     * The work has exceeded its timeout, its hold timeout or the visibility timeout of its item.
     */
    TIMEOUT,
    /**
     * A shutdown, the recipe or an operator has stopped the work, or the work around it was
     * stopped.
     */
    CANCELLED
  }

  private final Environment environment;
  private final Duration margin;
  private final UserTime userTime;
  private final AtomicBoolean hasStuckReport = new AtomicBoolean();
  private final Set<Reason> reasons = new CopyOnWriteArraySet<>();

  /** These also have the entries of the work inside this one. */
  @GuardedBy("this")
  private final Set<Listener> listeners = new LinkedHashSet<>();

  /** No interrupt follows {@link #detachThread}, because both hold this lock. */
  private final Object threadLock = new Object();

  private volatile @Nullable Thread thread;
  private volatile boolean ownsInterrupt;
  private int interrupts; // The thread lock guards it.
  private volatile boolean hasStartedAction;

  /**
   * @param margin is the time within which the work should end after a stop
   */
  public Execution(Environment environment, Duration margin) {
    this.environment = environment;
    this.margin = margin;
    this.userTime = new UserTime(environment);
  }

  /** Returns the innermost execution of the calling thread, or null outside any work. */
  public static @Nullable Execution current() {
    return WorkContext.current().innermost(Execution.class);
  }

  /** Whether any work of the calling thread was told to stop. */
  public static boolean isStoppedHere() {
    return ofThisThread().stream().anyMatch(Execution::isStopped);
  }

  private static List<Execution> ofThisThread() {
    return WorkContext.current().all(Execution.class);
  }

  /**
   * Applies to the calling thread until it closes the result, which also ends the listeners and
   * {@linkplain #keepOuterInterrupts restores an interrupt of the outer work}. Does nothing if it
   * applies already, as under a lock that is entered again.
   */
  public Registration enter() {
    if (ofThisThread().contains(this)) {
      return () -> {};
    }
    Registration kept = keepOuterInterrupts();
    Registration applied = WorkContext.current().with(this).enter();
    return () -> {
      end();
      applied.close();
      kept.close();
    };
  }

  /**
   * Keeps inner work, which begins now, from using up an interrupt that stops the work around it.
   * Closing the result interrupts the calling thread again if such an interrupt has reached the
   * inner work. An interrupt that the thread has already taken does not count, so stopped work can
   * clean up.
   */
  private static Registration keepOuterInterrupts() {
    List<Execution> outer = ofThisThread();
    int sent = interruptsOfCaller(outer); // This is read before the flag, so that none is missed.
    int taken = Thread.currentThread().isInterrupted() ? 0 : sent;
    return () -> {
      if (interruptsOfCaller(outer) > taken) {
        Thread.currentThread().interrupt();
      }
    };
  }

  private static int interruptsOfCaller(List<Execution> executions) {
    int sum = 0;
    for (Execution each : executions) {
      synchronized (each.threadLock) {
        sum += Thread.currentThread().equals(each.thread) ? each.interrupts : 0;
      }
    }
    return sum;
  }

  /**
   * Lets each later stop of the work around this one cancel this one too. Earlier stops do not
   * count, so stopped work can still take a lock while it cleans up.
   */
  public void followOuterWork() {
    Runnable cancel =
        () -> {
          if (!isStopped()) {
            note(Reason.CANCELLED);
          }
        };
    new Listener(ofThisThread(), cancel, null).register();
  }

  /** Ends the listeners. */
  public void end() {
    snapshot().forEach(Listener::close);
  }

  /** Lets a stop interrupt the calling thread. */
  public void attachThread() {
    thread = Thread.currentThread();
  }

  /** No interrupt is sent after this call has returned. */
  public void detachThread() {
    synchronized (threadLock) {
      thread = null;
    }
  }

  /** Returns where the work is now. The result is empty while it has no thread. */
  public Optional<Throwable> stack() {
    return Optional.ofNullable(thread).map(Execution::stackOf);
  }

  /** Returns where a thread is now, in the form that a logger prints. */
  public static Throwable stackOf(Thread thread) {
    Throwable stack = new Throwable("the stack of the thread " + Printable.of(thread.getName()));
    stack.setStackTrace(thread.getStackTrace());
    return stack;
  }

  /**
   * Reports that a recipe makes the calling thread wait for the cluster, whether it is interrupted
   * or not, until it closes the result. Its work is not stuck meanwhile.
   */
  public static Registration beginClusterWait() {
    List<Execution> waiting = ofThisThread();
    waiting.forEach(each -> each.userTime.beginWait());
    return () -> waiting.forEach(each -> each.userTime.endWait());
  }

  /** Runs an action as a callback when the work has spent a further time in code of the user. */
  public Registration afterUserTime(Duration time, Runnable action) {
    return userTime.after(time, action);
  }

  /**
   * As {@link #afterUserTime}, for the warning that shows the stack of work which was told to stop.
   * Only the first call has an effect, so that the log has one such warning.
   */
  public Registration reportIfStuck(Duration patience, Runnable warning) {
    return hasStuckReport.getAndSet(true) ? () -> {} : afterUserTime(patience, warning);
  }

  /** Records a reason, and does not tell the work yet. */
  public void note(Reason reason) {
    reasons.add(reason);
  }

  /** Records a reason, starts the stop actions, and interrupts the work. It does not block. */
  public void stop(Reason reason) {
    stop(reason, List.of(this));
  }

  /** As {@link #stop(Reason)}, for several executions that share the thread of this one. */
  public void stop(Reason reason, List<Execution> together) {
    for (Execution each : together) {
      each.note(reason);
      each.ownsInterrupt = true;
    }
    List<Listener> all = together.stream().flatMap(each -> each.snapshot().stream()).toList();
    try {
      // Ours come first. They record the stop, and an action of the user can end the work.
      all.stream().filter(listener -> listener.ended == null).forEach(Listener::fire);
      all.forEach(Listener::fire);
    } finally {
      interruptAfter(all);
    }
  }

  /**
   * An interrupt closes the socket that a virtual thread reads from. A JDBC driver then no longer
   * cancels its statement, which goes on in the database. So there the interrupt waits for the
   * user's actions. No thread blocks for that.
   */
  private void interruptAfter(List<Listener> fired) {
    Thread target = thread;
    if (target == null || !environment.isVirtual(target)) {
      interrupt();
      return;
    }
    CompletableFuture<Void> due =
        ParkingFuture.allOf(
            fired.stream()
                .map(listener -> listener.ended)
                .filter(Objects::nonNull)
                .toArray(CompletableFuture<?>[]::new));
    Registration timer =
        due.isDone()
            ? () -> {}
            : environment.timer(
                margin.dividedBy(MARGIN_SHARE),
                () -> TimerThread.runOutside(() -> due.complete(null)));
    var _ = due.thenRun(timer::close).thenRun(this::interrupt);
  }

  private void interrupt() {
    synchronized (threadLock) {
      Thread target = thread;
      if (target != null) {
        interrupts++;
        environment.interrupt(target);
      }
    }
  }

  /**
   * Clears the interrupt that has stopped this work, which the calling thread has ended. Interrupts
   * merge, so the flag is set if work around it was stopped too. Returns whether there was one.
   */
  @CanIgnoreReturnValue
  public boolean clearInterrupt() {
    if (ownsInterrupt) {
      Thread.interrupted();
      Thread caller = Thread.currentThread();
      if (ofThisThread().stream()
          .anyMatch(outer -> outer.ownsInterrupt && caller.equals(outer.thread))) {
        caller.interrupt();
      }
    }
    return ownsInterrupt;
  }

  public boolean isStopped() {
    return !reasons.isEmpty();
  }

  public boolean has(Reason reason) {
    return reasons.contains(reason);
  }

  /** Whether a stop has started an action that this work has given to {@code CurrentWork}. */
  public boolean hasStartedAction() {
    return hasStartedAction;
  }

  /**
   * Throws if the work was stopped. It then counts as incomplete and may run again, so its
   * transaction must not commit.
   *
   * @param isCleanUp whether the transaction began after the stop. Work that was only cancelled
   *     still has its hold and its time, and may save its progress in such a transaction
   * @param subject names the hold in the message
   */
  public void requireMayCommit(boolean isCleanUp, Object subject) {
    String refusal = "the transaction is rolled back, because ";
    if (has(Reason.HOLD_LOST)) {
      throw new HoldLostException(refusal + "its hold is no longer certain: " + subject);
    } else if (has(Reason.TIMEOUT)) {
      throw new HoldTimeoutException(refusal + "its work has exceeded its timeout: " + subject);
    } else if (has(Reason.CANCELLED) && !isCleanUp) {
      throw new CancellationException(
          Printable.of(refusal + "its work was told to stop: " + subject));
    }
  }

  /**
   * Runs a short action of ours once, on any thread, when the work of the calling thread is
   * stopped.
   */
  @CanIgnoreReturnValue
  public static Registration onStop(Runnable action) {
    return listen(new Listener(ofThisThread(), action, null));
  }

  /** As {@link #onStop}, for an execution that has not begun and that no thread has entered. */
  public void whenStopped(Runnable action) {
    new Listener(List.of(this), action, null).register();
  }

  /** As {@link #onStop}, for code of the user, which may block and throw. */
  public static Registration closeOnStop(AutoCloseable resource) {
    Execution innermost = current();
    if (innermost == null) {
      return () -> {};
    }
    String name = Thread.currentThread().getName() + "-stop";
    var threads = innermost.environment.threads(name); // Here, for the context class loader.
    CompletableFuture<Void> ended = new ParkingFuture<>();
    return listen(
        new Listener(ofThisThread(), () -> threads.execute(() -> close(resource, ended)), ended));
  }

  private static void close(AutoCloseable resource, CompletableFuture<Void> ended) {
    try {
      resource.close();
    } catch (Throwable e) {
      LOG.warn("a resource of work that has to stop could not be closed", e);
    } finally {
      ended.complete(null);
    }
  }

  private static Registration listen(Listener listener) {
    listener.register();
    if (isStoppedHere()) {
      listener.fire();
    }
    return listener;
  }

  private synchronized void add(Listener listener) {
    listeners.add(listener);
  }

  private synchronized void remove(Listener listener) {
    listeners.remove(listener);
  }

  private synchronized List<Listener> snapshot() {
    return List.copyOf(listeners);
  }

  /** Listens to nested executions, until the first of them ends. */
  private static final class Listener implements Registration {
    private final List<Execution> sources;
    private final Runnable action;
    private final AtomicBoolean isOver = new AtomicBoolean();

    /** Completes when the user's action has returned. It is null for an action of ours. */
    private final @Nullable CompletableFuture<Void> ended;

    Listener(List<Execution> sources, Runnable action, @Nullable CompletableFuture<Void> ended) {
      this.sources = sources;
      this.action = action;
      this.ended = ended;
    }

    void register() {
      sources.forEach(source -> source.add(this));
    }

    void fire() {
      if (isOver.compareAndSet(false, true)) {
        if (ended != null) {
          sources.forEach(source -> source.hasStartedAction = true);
        }
        action.run();
      }
    }

    @Override
    public void close() {
      isOver.set(true);
      sources.forEach(source -> source.remove(this));
    }
  }
}
