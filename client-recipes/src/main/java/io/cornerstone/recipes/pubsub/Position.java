package io.cornerstone.recipes.pubsub;

import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * How far a subscriber has come. Pure.
 *
 * @param next the first revision that it has not received
 * @param isKnown whether the state of the key before that revision is known
 * @param last that state; null if it is unknown, or the key did not exist
 */
record Position(long next, boolean isKnown, @Nullable KeyValue last) {
  static Position before(long revision) {
    return new Position(revision, false, null);
  }

  /**
   * @param later a read of the key, which shows its state if nothing was published since
   */
  static Position before(long revision, GetResult later) {
    KeyValue state = later.first().orElse(null);
    return state == null || state.modRevision() < revision
        ? new Position(revision, true, state)
        : before(revision);
  }

  static Position after(long revision, @Nullable KeyValue state) {
    return new Position(revision + 1, true, state);
  }

  static Position after(GetResult read) {
    return after(read.revision(), read.first().orElse(null));
  }

  /** Whether a later state of the key shows that nothing was published since this position. */
  boolean isCurrent(@Nullable KeyValue now) {
    if (last != null) {
      return last.equals(now);
    }
    return now == null || (!isKnown && now.modRevision() < next);
  }

  /** Whether a later state of the key is the only message since this position. */
  boolean isFollowedBy(KeyValue now) {
    if (now.modRevision() < next) {
      return false;
    }
    return last == null
        ? now.version() == 1
        : now.createRevision() == last.createRevision() && now.version() == last.version() + 1;
  }
}
