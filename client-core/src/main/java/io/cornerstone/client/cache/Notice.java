package io.cornerstone.client.cache;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a listener of a cache is told next, in the order of the components.
 *
 * @param state null if it has not changed
 * @param bytes the encoded size of the new versions
 */
record Notice<V>(
    List<CacheChange<V>> changes,
    List<CacheContent.Undecodable> undecodable,
    @Nullable CacheState state,
    long bytes) {
  int count() {
    return changes.size() + undecodable.size() + (state == null ? 0 : 1);
  }
}
