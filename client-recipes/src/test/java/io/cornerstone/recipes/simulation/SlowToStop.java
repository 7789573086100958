package io.cornerstone.recipes.simulation;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/** Work that ends some time after it was cancelled, as a thread does after its interrupt. */
final class SlowToStop extends CompletableFuture<Boolean> {
  private final ScheduledExecutorService executor;
  private final Duration timeToStop;
  private boolean isAskedToStop;

  SlowToStop(ScheduledExecutorService executor, Duration timeToStop) {
    this.executor = executor;
    this.timeToStop = timeToStop;
  }

  boolean isAskedToStop() {
    return isAskedToStop;
  }

  void endAfter(Duration delay) {
    var _ = executor.schedule(() -> complete(true), delay.toMillis(), MILLISECONDS);
  }

  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    isAskedToStop = true;
    endAfter(timeToStop);
    return false;
  }
}
