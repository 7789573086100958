package io.cornerstone.recipes.lock;

import io.cornerstone.client.Bytes;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.hold.WritableKey;
import io.cornerstone.recipes.internal.layout.KeyParts;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** The key of a writer. Its value records that the writer has become a reader. */
final class DowngradableKey extends WritableKey implements WriteHold {
  static final Bytes DOWNGRADED = KeyParts.DOWNGRADED;

  private final AtomicBoolean isDowngrading = new AtomicBoolean();
  private final CompletableFuture<Boolean> writersStopped = new ParkingFuture<>();

  DowngradableKey(ContenderKey place, long fencingToken) {
    super(place, fencingToken);
  }

  @Override
  public CompletableFuture<Void> downgrade() {
    if (isDowngrading.compareAndSet(false, true)) { // Later calls must not stop work that reads.
      var _ = stopWork().thenAccept(writersStopped::complete);
    } else if (!writersStopped.isDone() && isCallerStopped()) {
      return lost("the downgrade waits for the work that has called it");
    }
    return writersStopped.thenCompose(
        hasEnded -> hasEnded ? write(DOWNGRADED) : lost("the hold is over"));
  }

  private CompletableFuture<Void> lost(String reason) {
    return ParkingFuture.failedFuture(new HoldLostException(reason + ": " + key()));
  }
}
