package io.cornerstone.recipes.election;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.hold.WritableKey;
import java.util.concurrent.CompletableFuture;

/** The key of a leader. Its value is the proclaimed one. */
final class LeaderKey extends WritableKey implements Leadership {
  private static final Log LOG = Log.of(Election.class);

  private LeaderKey(ContenderKey place, long fencingToken) {
    super(place, fencingToken);
  }

  /** Creates the key of a new leader, and logs the start and the end of its leadership. */
  static LeaderKey won(ContenderKey place, long fencingToken) {
    LeaderKey leader = new LeaderKey(place, fencingToken);
    LOG.info("leadership won: key={} fencingToken={}", leader.key(), fencingToken);
    var _ = leader.over().thenRun(leader::logEnd);
    return leader;
  }

  private void logEnd() {
    if (loss().isPresent() && !(session().state() instanceof LeaseState.Closed)) {
      LOG.warn("leadership lost: key={} cause={}", key(), loss().get());
    } else if (session().state() instanceof LeaseState.Lost) { // Before the release arrived.
      LOG.warn("leadership lost: key={} cause=the session was lost", key());
    } else {
      LOG.info("leadership released: key={}", key());
    }
  }

  @Override
  public CompletableFuture<Void> proclaim(Bytes value) {
    return write(value);
  }
}
