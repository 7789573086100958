package io.cornerstone.recipes.internal.ephemeral;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The value of a {@link KeptKey}, and its updates that are not stored yet. Only its steps use this
 * object.
 */
final class KeptValue {
  private final SerialExecutor serial;
  private final List<CompletableFuture<Void>> results = new ArrayList<>();
  private Bytes wanted;
  private Bytes lastStored; // The initial value, until the cluster has stored another.

  KeptValue(SerialExecutor serial, Bytes initial) {
    this.serial = serial;
    this.wanted = initial;
    this.lastStored = initial;
  }

  Bytes wanted() {
    return wanted;
  }

  void update(Bytes value, CompletableFuture<Void> stored) {
    wanted = value;
    results.add(stored);
  }

  int pending() {
    return results.size();
  }

  /** The cluster has this value, which stands for so many of the oldest updates. */
  void stored(Bytes value, int count) {
    lastStored = value;
    finish(count, null);
  }

  /**
   * Fails the oldest updates, and goes back to the last stored value unless a later update waits.
   * Otherwise the key could never be created again. Other refusals can pass, so their value stays:
   * an instance must not come back as "ready" after it has tried to say "draining".
   */
  void refusedAsTooLarge(int count, Throwable failure) {
    finish(count, failure);
    if (results.isEmpty()) {
      wanted = lastStored;
    }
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
