package io.cornerstone.recipes.internal.work;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What our own workers can do with a delivery of a queue, beyond its public interface. */
public interface QueueHold extends Hold {
  String itemId();

  /** The payload, as the claim has read it; empty if it has no key. */
  Optional<Bytes> body();

  boolean hasSessionEnded();

  /** The count that the item had before this delivery. */
  DeliveryCount countBefore();

  /** Returns the item to its place, and does not count the delivery. No work may run under it. */
  CompletableFuture<?> undo();

  /** Shows in the cluster that the handler runs after its timeout, until the result is closed. */
  Registration markAsStuck(Instant timedOutAt, int attempt);

  /** The caller is about to delete the key, which listeners must not take for a loss. */
  void expectDeletion();

  /** Ends the delivery without a request. Its key must be gone. */
  CompletableFuture<?> forget();
}
