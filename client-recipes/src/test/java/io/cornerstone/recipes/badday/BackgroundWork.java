package io.cornerstone.recipes.badday;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.util.concurrent.CompletableFuture;

/**
 * A listener that starts and stops the work of an instance on a thread of its own. Work that throws
 * gives the hold up, and the call that stops it throws too.
 */
final class BackgroundWork implements LeaderTask.Listener, Partitions.Listener {
  private final Instance app;
  private CompletableFuture<Thread> thread = new CompletableFuture<>();
  private CompletableFuture<Void> ended = new CompletableFuture<>();

  BackgroundWork(Instance app) {
    this.app = app;
  }

  @Override
  public void onElected(CoordinatedHold hold) {
    thread = new CompletableFuture<>();
    ended =
        app.onThread(() -> {
          thread.complete(Thread.currentThread());
          try {
            app.workForever();
          } catch (InterruptedException stopped) {
            // The listener has asked for it.
          } catch (RuntimeException e) {
            hold.release();
            throw e;
          }
        });
  }

  @Override
  public void onRevoked(CoordinatedHold hold) {
    Deadline never = Deadline.never(app.coordinator.client());
    never.awaitUninterruptibly(thread);
    if (!ended.isDone()) {
      Environment.of(app.coordinator.client()).interrupt(thread.join());
    }
    never.awaitUninterruptibly(ended);
    ended.join();
  }

  @Override
  public void onAssigned(int partition, PartitionHold hold) {
    onElected(hold);
  }

  @Override
  public void onRevoked(int partition, PartitionHold hold) {
    onRevoked(hold);
  }
}
