package io.cornerstone.recipes.sync.internal.barrier;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Decides for one waiter whether a barrier has been lowered, from the states of its key in the
 * order in which the waiter sees them. Not thread-safe.
 *
 * <p>A waiter that was cut off can miss the deletion of the key, because of a compaction. If the
 * barrier was raised again, the greater create revision of the key proves that deletion.
 */
public final class Lowering implements Predicate<Map<Bytes, KeyValue>> {
  /** The last create revision that was seen. A restore of the cluster can lower it. */
  private long raisedAt = Long.MAX_VALUE;

  /** Forgets the last create revision, which proves nothing in another history of the cluster. */
  public void forget() {
    raisedAt = Long.MAX_VALUE;
  }

  @Override
  public boolean test(Map<Bytes, KeyValue> keys) {
    if (keys.isEmpty()) {
      return true;
    }
    long before = raisedAt;
    raisedAt = keys.values().iterator().next().createRevision();
    return raisedAt > before;
  }
}
