package io.cornerstone.recipes.internal.contention;

import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The updates of a {@link KeptKey} that are not stored yet. Only its steps use this object. */
final class PendingUpdates {
  private final SerialExecutor serial;
  private final List<CompletableFuture<Void>> results = new ArrayList<>();

  PendingUpdates(SerialExecutor serial) {
    this.serial = serial;
  }

  void add(CompletableFuture<Void> stored) {
    results.add(stored);
  }

  int size() {
    return results.size();
  }

  /** Completes the oldest updates; normally if the failure is null. */
  void finish(int count, @Nullable Throwable failure) {
    List<CompletableFuture<Void>> finished = results.subList(0, Math.min(count, results.size()));
    for (CompletableFuture<Void> update : finished) {
      serial.deliver(
          failure == null
              ? () -> update.complete(null)
              : () -> update.completeExceptionally(failure));
    }
    finished.clear();
  }
}
