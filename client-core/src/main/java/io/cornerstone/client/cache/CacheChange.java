package io.cornerstone.client.cache;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import java.util.Optional;

/**
 * A change of one key in a cache. At least one of {@code before} and {@code after} is present.
 *
 * @param key the key
 * @param before the previous entry; empty if the key is new
 * @param after the new entry; empty if the key was deleted
 * @param revision the revision of the change; for a deletion found by a resync, the revision of the
 *     new list, which is at or above that of the deletion
 * @param resynced whether the change was found by comparing two lists, because the history between
 *     them is compacted, or was merged for a listener that is far behind. It may combine several
 *     changes of the key
 * @param <V> the type of the values
 */
public record CacheChange<V>(
    Bytes key,
    Optional<CacheEntry<V>> before,
    Optional<CacheEntry<V>> after,
    long revision,
    boolean resynced) {
  /** Checks the arguments for null. */
  public CacheChange {
    requireNonNull(key, "key");
    requireNonNull(before, "before");
    requireNonNull(after, "after");
  }
}
