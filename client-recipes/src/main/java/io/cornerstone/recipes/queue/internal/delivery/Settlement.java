package io.cornerstone.recipes.queue.internal.delivery;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.ReleaseOutcome;
import java.util.concurrent.CompletableFuture;

/** One attempt to end the delivery of a {@link TakenItem}, and its outcome. */
record Settlement(Kind kind, CompletableFuture<ReleaseOutcome> done) {
  enum Kind {
    ACK,
    GIVE_BACK,
    TIMEOUT
  }

  Settlement(Kind kind) {
    this(kind, new ParkingFuture<>());
  }
}
