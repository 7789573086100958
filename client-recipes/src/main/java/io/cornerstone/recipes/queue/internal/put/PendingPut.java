package io.cornerstone.recipes.queue.internal.put;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.layout.TraceParent;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An item that is not stored yet. Each has a future of its own, so no two are equal.
 *
 * @param putMillis when the put was called
 * @param dueMillis the time from which it can be taken; 0 for immediately
 * @param hash of its deduplication key; null if it has none
 * @param trace the span of the put
 * @param canWait whether to wait while the queue is full; otherwise the item is refused
 * @param resends whether it stays pending if its session ends before the answer
 * @param result the id of the item; empty if it was refused
 */
public record PendingPut(
    Bytes body,
    int priority,
    long putMillis,
    long dueMillis,
    @Nullable String hash,
    Optional<TraceParent> trace,
    boolean canWait,
    boolean resends,
    CompletableFuture<Optional<String>> result) {

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PendingPut put && put.result == result;
  }

  /** Does not read the payload. */
  @Override
  public int hashCode() {
    return System.identityHashCode(result);
  }
}
