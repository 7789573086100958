package io.cornerstone.client.internal.stm;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimerThread;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future of a transaction that a callback can wait for, because the wait runs its tasks. */
public class MailboxFuture<T> extends ParkingFuture<T> {
  private final Mailbox mailbox;

  public MailboxFuture(Mailbox mailbox) {
    this.mailbox = mailbox;
  }

  /** Whether the calling thread runs tasks of the mailbox while it waits. */
  boolean waitRunsTasks() {
    return !mailbox.environment().mayBlock(); // A body stays on the threads for callbacks.
  }

  /** Whether the completion of this future may need a delivery to another one. */
  boolean mayDependOn(Future<?> recipient) {
    return true;
  }

  /** Whether it surely needs that delivery. The result of a transaction needs them all. */
  boolean dependsOn(Future<?> recipient) {
    return true;
  }

  @Override
  public final T join() {
    boolean runsTasks = waitRunsTasks();
    boolean wasInterrupted = false;
    while (!isDone()) {
      try {
        await(runsTasks, Long.MAX_VALUE);
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    return super.join();
  }

  @Override
  public final T get() throws InterruptedException, ExecutionException {
    await(waitRunsTasks(), Long.MAX_VALUE);
    return super.get();
  }

  @Override
  public final T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    await(waitRunsTasks(), unit.toNanos(timeout));
    return super.get(0, unit);
  }

  private void await(boolean runsTasks, long nanos) throws InterruptedException {
    if (runsTasks) {
      mailbox.await(this, this::mayDependOn, this::dependsOn, nanos);
    } else {
      CompletableFuture<Void> left = new ParkingFuture<>();
      try {
        mailbox.environment().await(anyOf(left, this), nanos);
      } finally {
        left.complete(null); // Removes the dependent, so that repeated waits do not pile up.
      }
    }
  }

  @Override
  public final CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
    return limit(unit.toNanos(timeout), () -> completeExceptionally(new TimeoutException()));
  }

  @Override
  public final CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
    return limit(unit.toNanos(timeout), () -> complete(value));
  }

  /** Follows the client's time, which may be simulated. */
  private CompletableFuture<T> limit(long nanos, Runnable whenLate) {
    Runnable withStages = () -> TimerThread.runOutside(whenLate);
    Registration timer = mailbox.environment().timer(Duration.ofNanos(nanos), withStages);
    var _ = whenComplete((value, failure) -> timer.close());
    return this;
  }

  @Override
  public Executor defaultExecutor() {
    return task -> mailbox.deliver(this, task);
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new MailboxFuture<>(mailbox);
  }
}
