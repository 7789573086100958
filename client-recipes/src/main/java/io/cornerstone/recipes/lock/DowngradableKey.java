package io.cornerstone.recipes.lock;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.contention.ContenderKey;
import io.cornerstone.recipes.internal.contention.OwnedKey;
import java.util.concurrent.CompletableFuture;

/** The key of a writer. Its value records that the writer has become a reader. */
final class DowngradableKey extends OwnedKey implements WriteHold {
  static final Bytes DOWNGRADED = Bytes.of("reading");

  DowngradableKey(ContenderKey place, long fencingToken) {
    super(place, fencingToken);
  }

  @Override
  public CompletableFuture<Void> downgrade() {
    return write(DOWNGRADED);
  }
}
