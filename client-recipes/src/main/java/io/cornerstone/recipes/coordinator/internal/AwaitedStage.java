package io.cornerstone.recipes.coordinator.internal;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.contention.HeldWork;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Keeps a thread under its lock until the stage that its work has returned is complete. */
public final class AwaitedStage {
  /** The watchdog interrupts only once, so a wait that goes on afterwards polls the hold. */
  private static final Duration RECHECK_INTERVAL = Duration.ofMillis(50);

  private AwaitedStage() {}

  /**
   * Waits until the stage has completed in any way. Cancelling a future rarely stops its work. So
   * an interrupt gives up no lock that is still safe, and stays set.
   *
   * @throws InterruptedException if the hold is about to end; the stage is then cancelled
   */
  public static void await(Client client, Hold hold, CompletionStage<?> stage)
      throws InterruptedException {
    CompletableFuture<?> work = stage.toCompletableFuture();
    try {
      Deadline.never(client).await(work);
    } catch (InterruptedException interrupt) {
      while (hold.remaining().compareTo(HeldWork.MARGIN_MAX) > 0 && !work.isDone()) {
        Deadline.after(RECHECK_INTERVAL, client).awaitUninterruptibly(work);
      }
      if (work.cancel(true)) {
        throw interrupt;
      }
      Deadline.never(client).awaitUninterruptibly(work); // It may refuse the cancellation.
      Thread.currentThread().interrupt();
    }
  }
}
