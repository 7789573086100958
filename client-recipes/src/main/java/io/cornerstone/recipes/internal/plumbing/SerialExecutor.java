package io.cornerstone.recipes.internal.plumbing;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Log;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The owner of a recipe's state. It runs steps one at a time, in the order of their submission, so
 * the state needs plain fields only. Calls of the user, responses, events and timers all become
 * steps.
 *
 * <p>A step must not block, and must not run code of the user: it passes such code, and the
 * completion of a future that the user holds, to {@link #deliver}.
 *
 * <p>The thread that finds the executor idle runs the step itself, which saves a hand-off.
 */
public final class SerialExecutor implements Executor {
  private static final Log LOG = Log.of(SerialExecutor.class);

  /** After so many steps a thread returns to its caller, and the callback executor continues. */
  private static final int STEPS_PER_TURN = 64;

  private final Environment environment;
  private final Executor callbacks;
  private final List<Runnable> deliveries = new ArrayList<>(0); // Owned by the running step.

  @GuardedBy("this")
  private final Queue<Runnable> steps = new ArrayDeque<>(2);

  @GuardedBy("this")
  private boolean isRunning;

  public SerialExecutor(Environment environment) {
    this(environment, environment);
  }

  private SerialExecutor(Environment environment, Executor callbacks) {
    this.environment = environment;
    this.callbacks = callbacks;
  }

  /**
   * Runs deliveries on the thread of the last step, for paths whose latency counts. Responses and
   * events arrive on the callback executor already, and a second hand-off would delay each holder.
   */
  public static SerialExecutor withoutHandOff(Environment environment) {
    return new SerialExecutor(environment, Runnable::run);
  }

  /**
   * Submits a step. Called from a step, it runs the new one later. What a step throws is logged.
   */
  @Override
  public void execute(Runnable step) {
    synchronized (this) {
      steps.add(step);
      if (isRunning) {
        return;
      }
      isRunning = true;
    }
    runTurn();
  }

  /** Runs one of two steps when a future completes. The second gets the unwrapped failure. */
  public <T> void whenDone(
      CompletableFuture<T> future, Consumer<? super T> onResult, Consumer<Throwable> onFailure) {
    var _ =
        future.whenComplete((result, failure) ->
            execute(
                failure == null
                    ? () -> onResult.accept(result)
                    : () -> onFailure.accept(Failures.unwrap(failure))));
  }

  /** Runs a step when a future completes in any way. */
  public void whenDone(CompletableFuture<?> future, Runnable step) {
    var _ = future.whenComplete((result, failure) -> execute(step));
  }

  /** Runs a step with the outcome of a {@linkplain Retry#outcome repeated request}. */
  public <T> void whenDone(CompletableFuture<Outcome<T>> request, Consumer<Outcome<T>> step) {
    var _ = request.thenAccept(outcome -> execute(() -> step.accept(outcome)));
  }

  /** Runs a step after a delay. If another step closes the registration, it never runs. */
  @CanIgnoreReturnValue
  public Registration schedule(Duration delay, Runnable step) {
    AtomicReference<Runnable> due = new AtomicReference<>(step);
    Registration timer =
        environment.after(delay, () -> execute(() -> requireNonNull(due.get()).run()));
    return () -> {
      due.set(() -> {});
      timer.close();
    };
  }

  /**
   * Runs code of the user as a task of the callback executor, once the running steps have ended.
   * Only a step may call this. Deliveries can overtake each other.
   */
  public void deliver(Runnable task) {
    deliveries.add(task);
  }

  private void runTurn() {
    int left = STEPS_PER_TURN;
    List<Runnable> due = List.of();
    boolean hasMore = true;
    while (hasMore && left-- > 0) {
      runLogged(next());
      if (!deliveries.isEmpty()) {
        due = due.isEmpty() ? new ArrayList<>() : due;
        due.addAll(deliveries);
        deliveries.clear();
      }
      hasMore = continues();
    }
    // An executor may run a delivery on this thread, where it may block: the steps go first.
    if (hasMore) {
      callbacks.execute(this::runTurn);
    }
    for (Runnable task : due) {
      callbacks.execute(() -> runLogged(task));
    }
  }

  private synchronized Runnable next() {
    return steps.remove();
  }

  private synchronized boolean continues() {
    isRunning = !steps.isEmpty();
    return isRunning;
  }

  private static void runLogged(Runnable task) {
    try {
      task.run();
    } catch (
        Throwable failure) { // Also checked exceptions, which other JVM languages throw freely.
      LOG.error("a task of a recipe threw; the recipe continues", failure);
    }
  }
}
