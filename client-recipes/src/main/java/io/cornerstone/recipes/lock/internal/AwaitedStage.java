package io.cornerstone.recipes.lock.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.hold.HeldWork;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Keeps a thread under its lock until the stage that its work has returned is complete. */
public final class AwaitedStage {
  private AwaitedStage() {}

  /** As {@link ParkingFuture#of}, whose package the module for Kotlin cannot read. */
  public static CompletableFuture<?> futureOf(CompletionStage<?> stage) {
    return ParkingFuture.of(stage);
  }

  /**
   * Waits until the stage has completed in any way. Cancelling a future rarely stops its work. So
   * an interrupt gives up no lock that is still safe, and stays set. Call it inside {@link
   * HeldWork#call}.
   *
   * @throws InterruptedException if the hold is about to end; the stage is then cancelled
   */
  public static void await(Client client, CompletionStage<?> stage) throws InterruptedException {
    CompletableFuture<?> work = futureOf(stage);
    try (Registration _ = cancelWithoutCarrier(Environment.of(client), work)) {
      awaitOrCancel(client, work);
    }
  }

  /**
   * The stage may go on while a virtual thread waits for a carrier, so another thread cancels it.
   */
  private static Registration cancelWithoutCarrier(
      Environment environment, CompletableFuture<?> work) {
    if (work.isDone() || !environment.isVirtual(Thread.currentThread())) {
      return () -> {};
    }
    CompletableFuture<Void> unsafe = HeldWork.endOfWatchOnThisThread();
    Executor threads = environment.threads("cornerstone-stop");
    return Execution.onStop(() -> {
      var _ = unsafe.thenRunAsync(() -> work.cancel(true), threads);
    });
  }

  private static void awaitOrCancel(Client client, CompletableFuture<?> work)
      throws InterruptedException {
    try {
      Deadline.never(client).await(work);
    } catch (InterruptedException interrupt) {
      CompletableFuture<Void> wake = new ParkingFuture<>();
      var _ = work.whenComplete((value, failure) -> wake.complete(null));
      var _ = HeldWork.endOfWatchOnThisThread().thenRun(() -> wake.complete(null));
      Deadline.never(client).awaitUninterruptibly(wake);
      if (work.cancel(true)) {
        throw interrupt;
      }
      Deadline.never(client).awaitUninterruptibly(work); // It may refuse the cancellation.
      Thread.currentThread().interrupt();
    }
  }
}
