package io.cornerstone.client.cache;

import io.cornerstone.client.Bytes;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Merges the notices for a listener that is far behind. It keeps at most one change for each key
 * that the listener knows or that the cache has, however often the keys change. Not thread-safe.
 */
final class Difference<V> {
  /** No change reports the deletion of a key without a valid version, so these need a bound. */
  private static final int UNDECODABLE_MAX = 1_000;

  private final Map<Bytes, CacheChange<V>> changes = new LinkedHashMap<>();
  private final SequencedMap<Bytes, CacheContent.Undecodable> undecodable = new LinkedHashMap<>();
  private @Nullable CacheState state;

  void add(Notice<V> notice) {
    notice.changes().forEach(this::addChange);
    notice.undecodable().forEach(this::addUndecodable);
    // A list has only current versions, but a later event of the same batch can replace one.
    notice.changes().stream().filter(change -> !change.resynced()).forEach(this::dropReplaced);
    if (notice.state() != null) {
      state = notice.state();
    }
  }

  private void addUndecodable(CacheContent.Undecodable version) {
    undecodable.remove(version.key());
    undecodable.put(version.key(), version);
    if (undecodable.size() > UNDECODABLE_MAX) {
      undecodable.pollFirstEntry();
    }
  }

  private void addChange(CacheChange<V> change) {
    Bytes key = change.key();
    CacheChange<V> earlier = changes.remove(key);
    Optional<CacheEntry<V>> before = earlier == null ? change.before() : earlier.before();
    if (before.isPresent() || change.after().isPresent()) {
      changes.put(key, new CacheChange<>(key, before, change.after(), change.revision(), true));
    }
    undecodable.remove(key);
  }

  private void dropReplaced(CacheChange<V> change) {
    CacheContent.Undecodable invalid = undecodable.get(change.key());
    if (invalid != null && invalid.modRevision() < change.revision()) {
      undecodable.remove(change.key());
    }
  }

  Notice<V> toNotice() {
    // After a restore, the order of arrival is not that of the revisions.
    List<CacheChange<V>> sorted =
        changes.values().stream().sorted(Comparator.comparingLong(CacheChange::revision)).toList();
    return new Notice<>(sorted, List.copyOf(undecodable.values()), state, 0);
  }
}
