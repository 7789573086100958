package io.cornerstone.client.internal.stm;

import static io.cornerstone.internal.environment.ParkingFuture.failedFuture;

import io.cornerstone.client.Registration;
import io.cornerstone.client.internal.callback.Redirect;
import io.cornerstone.internal.environment.CleanThreads;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of one transaction: on a thread that waits for it, or else on the callback
 * executor. A thread that begins to wait takes over the tasks that the executor has not started. So
 * a wait ends even if all threads of the executor wait too.
 *
 * <p>A <em>step</em> is code of the client, which any waiting thread may run. A <em>delivery</em>
 * runs code of the user, which may block, so each wait chooses the deliveries that it takes. One
 * that may itself wait for the waiting thread gets a thread of its own.
 */
public final class Mailbox implements Executor {
  private static final Runnable NOTHING = () -> {};

  private final Executor callbacks;
  private final Environment environment;
  // The collections are guarded by this object's monitor.
  private final Set<Task> queued = new LinkedHashSet<>();
  private final List<Waiter> waiters = new ArrayList<>();

  private record Waiter(Predicate<Future<?>> deliveries, CompletableFuture<Runnable> next) {
    boolean accepts(Task task) {
      return task.recipient == null || deliveries.test(task.recipient);
    }
  }

  private final class Task implements Runnable {
    final @Nullable Future<?> recipient; // Null for a step.
    final Runnable code;

    Task(@Nullable Future<?> recipient, Runnable code) {
      this.recipient = recipient;
      this.code = code;
    }

    /** The calls that a step starts belong to the transaction. The calls of the user do not. */
    @Override
    public void run() {
      Executor target = recipient == null ? Mailbox.this : callbacks;
      try (Registration _ = new Redirect(callbacks, target).enter()) {
        code.run();
      }
    }
  }

  public Mailbox(Executor callbacks) {
    this.callbacks = callbacks;
    this.environment = Environment.around(callbacks);
  }

  public Executor callbacks() {
    return callbacks;
  }

  public Environment environment() {
    return environment;
  }

  /** Starts a call of the client, which then completes in a step. Never throws. */
  public <T> CompletableFuture<T> send(Supplier<CompletableFuture<T>> call) {
    try (Registration _ = new Redirect(callbacks, this).enter()) {
      return call.get();
    } catch (Throwable e) {
      return failedFuture(e);
    }
  }

  @Override
  public void execute(Runnable step) {
    submit(new Task(null, step));
  }

  /** Runs code of the user on behalf of a future. */
  public void deliver(Future<?> recipient, Runnable delivery) {
    submit(new Task(recipient, delivery));
  }

  /** Runs steps until the future is done. */
  public void await(CompletableFuture<?> future) throws InterruptedException {
    await(future, recipient -> false, recipient -> false, Long.MAX_VALUE);
  }

  /**
   * Runs steps and the chosen deliveries until the future is done or the time has passed.
   *
   * @param needed the deliveries that run on the calling thread
   */
  void await(
      CompletableFuture<?> future,
      Predicate<Future<?>> deliveries,
      Predicate<Future<?>> needed,
      long timeoutNanos)
      throws InterruptedException {
    long start = environment.nanos();
    long left = timeoutNanos;
    while (!future.isDone() && left > 0) {
      Waiter waiter = new Waiter(deliveries, new ParkingFuture<>());
      enter(waiter);
      try {
        environment.await(ParkingFuture.anyOf(waiter.next, future), left);
      } finally {
        run(leave(waiter), needed); // A task may arrive together with an interrupt.
      }
      left = timeoutNanos - (environment.nanos() - start);
    }
  }

  private void run(Runnable taken, Predicate<Future<?>> needed) {
    if (taken instanceof Task task && task.recipient != null && !needed.test(task.recipient)) {
      Executor spare =
          environment.threads(code -> CleanThreads.create("cornerstone-stm-stage", true, code));
      Environment.around(spare).execute(task); // There, too, it counts as a callback.
    } else {
      taken.run();
    }
  }

  private void submit(Task task) {
    if (!handOverOrQueue(task)) {
      callbacks.execute(() -> {
        if (take(task)) {
          task.run();
        }
      });
    }
  }

  private synchronized boolean handOverOrQueue(Task task) {
    for (Waiter waiter : waiters) {
      if (waiter.accepts(task) && waiter.next.complete(task)) {
        return true;
      }
    }
    queued.add(task);
    return false;
  }

  private synchronized boolean take(Task task) {
    return queued.remove(task);
  }

  private synchronized void enter(Waiter waiter) {
    waiters.add(waiter);
    Task task = queued.stream().filter(waiter::accepts).findFirst().orElse(null);
    if (task != null) {
      queued.remove(task);
      waiter.next.complete(task);
    }
  }

  private synchronized Runnable leave(Waiter waiter) {
    waiters.remove(waiter);
    waiter.next.complete(NOTHING);
    return Waiting.join(waiter.next);
  }
}
