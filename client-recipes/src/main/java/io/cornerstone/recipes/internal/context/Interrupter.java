package io.cornerstone.recipes.internal.context;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Interrupts the thread of one piece of work, unless that work has ended. Thread-safe.
 *
 * <p>An interrupt closes the socket that a virtual thread reads from. A JDBC driver then no longer
 * cancels its statement, which goes on in the database. So on a virtual thread, the interrupt waits
 * for the actions that the work has given to {@code CurrentWork.onStop}. No thread blocks for that.
 */
public final class Interrupter implements Registration {
  /** The actions may use this share of the safety margin. The work needs the rest to end. */
  private static final int MARGIN_SHARE = 4;

  private final Environment environment;
  private final Thread thread;
  private final ReentrantLock lock = new ReentrantLock();
  private boolean isClosed; // The lock guards it, so that no interrupt follows the end of the work.

  /** Creates an interrupter for the calling thread. */
  public Interrupter(Environment environment) {
    this.environment = environment;
    this.thread = Thread.currentThread();
  }

  /**
   * Interrupts the thread, now or soon.
   *
   * @param raised are the signals that the caller has raised for this stop
   * @param margin is the time within which the work should have ended
   */
  public void interrupt(List<StopSignal> raised, Duration margin) {
    if (!environment.isVirtual(thread)) {
      interruptNow();
      return;
    }
    CompletableFuture<Void> due =
        CompletableFuture.allOf(
            raised.stream().map(StopSignal::actionsEnded).toArray(CompletableFuture<?>[]::new));
    Registration timer =
        due.isDone()
            ? () -> {}
            : environment.timer(margin.dividedBy(MARGIN_SHARE), () -> due.complete(null));
    var unused =
        due.thenRun(
            () -> {
              timer.close();
              interruptNow();
            });
  }

  private void interruptNow() {
    lock.lock();
    try {
      if (!isClosed) {
        environment.interrupt(thread);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Reports that the work has ended. No interrupt is sent after this call has returned. */
  @Override
  public void close() {
    lock.lock();
    isClosed = true;
    lock.unlock();
  }
}
