package io.cornerstone.client.cache;

import io.cornerstone.client.Bytes;
import java.util.List;

/**
 * Receives the changes of a cache, on the callback executor, one call at a time. Exceptions that a
 * method throws are logged.
 *
 * <p>A slow listener holds up neither the cache nor other listeners. When more than 10,000 changes
 * or 16 MiB wait for it, the cache logs a warning and merges them. The listener then gets one
 * {@linkplain CacheChange#resynced() difference}, the newest undecodable versions of up to 1,000
 * keys, and the last state.
 *
 * @param <V> the type of the values
 */
public interface CacheListener<V> {
  /** Called once, before {@link #onChanges}, with the content at that time. */
  default void onContent(CacheSnapshot<V> snapshot) {}

  /**
   * Called with each change once, in order of revisions. All changes of a revision are in one call.
   *
   * @param changes at least one change
   */
  void onChanges(List<CacheChange<V>> changes);

  /**
   * Called when the codec threw for the value of a new version. The cache keeps the last version
   * that it could decode, if there is one, until the next valid version or the deletion of the key.
   *
   * @param modRevision the revision of the invalid version
   * @param cause the exception of the codec. A checked exception or an error is wrapped in an
   *     {@link IllegalArgumentException}
   */
  default void onUndecodable(Bytes key, long modRevision, RuntimeException cause) {}

  /** Called after each change of state. No call follows a final state. */
  default void onState(CacheState state) {}
}
