package io.cornerstone.client.cache;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.history.KeyVersion;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.internal.keys.CopyCheck;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of a cache. Pure and not thread-safe: the cache guards it by its lock.
 *
 * <p><b>Freshness.</b> A watch reports only changes in its range. Therefore the content can be
 * equal to that of the cluster at revision r although the last event had an earlier revision c. A
 * {@link RangeDigest} at r has the number of keys in the range and their highest modRevision. If
 * the highest modRevision is at most c, each key that exists at r has the version that it had at c,
 * so the keys at r are a subset of the keys here. If their number is equal too, the content at c
 * and at r is the same. Otherwise events are still to arrive, and the digest is compared again
 * after each of them. The highest modRevisions must be equal too: after a restore from a backup,
 * the cluster may have older versions than the cache.
 *
 * <p>A digest of the whole range advances the cache to r. The events of keys that were created and
 * deleted again between c and r can arrive after that. The cache holds them back until each key's
 * delete event has arrived, then applies them together. Listeners receive the events, but reads
 * never return these keys.
 */
final class CacheContent<V> {
  private final TreeMap<Bytes, CacheEntry<V>> entries = new TreeMap<>();
  // The versions of all existing keys, including those that could not be decoded.
  private final TreeMap<Bytes, Version> versions = new TreeMap<>();
  private final List<Undecodable> undecodable = new ArrayList<>();
  private final List<HeldEvent<V>> heldBack = new ArrayList<>();
  // The keys that the held events have created and not yet deleted.
  private final Set<Bytes> awaitingDeletion = new HashSet<>();
  // All events up to this revision have been applied or held back. applied <= revision, always.
  private long applied;
  // The content equals that of the cluster at this revision.
  private long revision;
  private long gaps;
  private boolean awaitsList;
  private boolean isContradicted;
  private @Nullable CacheSnapshot<V> snapshot;

  /**
   * The state of the content when a read begins.
   *
   * @param gaps how often events were missing
   * @param revision the cluster has reached it, unless it is restored; 0 if that is unknown
   */
  record Position(long gaps, long revision) {}

  /** A version for whose value the codec threw. */
  record Undecodable(Bytes key, long modRevision, RuntimeException cause) {}

  /** The version of a key, and its number since the key was created. */
  private record Version(KeyVersion id, long createRevision, long number, int valueBytes) {
    static Version of(KeyValue kv) {
      return new Version(KeyVersion.of(kv), kv.createRevision(), kv.version(), kv.value().size());
    }

    long modRevision() {
      return id.modRevision();
    }
  }

  private record HeldEvent<V>(WatchEvent event, DecodedValues<V> values) {}

  long revision() {
    return revision;
  }

  Position position() {
    return new Position(gaps, awaitsList ? 0 : revision);
  }

  /** Events are missing, or the cluster was restored. A list is requested next. */
  void gap() {
    gaps++;
    awaitsList = true;
  }

  /** Whether the revision may belong to another history, until the next list has arrived. */
  boolean awaitsList() {
    return awaitsList;
  }

  /** Whether the content includes all writes that a read must see, which has got this digest. */
  boolean isCurrent(Position atStart, RangeDigest digest, boolean isWhole) {
    if (awaitsList) {
      return false;
    }
    boolean isListedSince = gaps != atStart.gaps();
    return isListedSince || (digest.revision() >= atStart.revision() && covers(digest, isWhole));
  }

  Optional<CacheEntry<V>> get(Bytes key) {
    return Optional.ofNullable(entries.get(key));
  }

  /** The content. It is copied at most once per change. */
  CacheSnapshot<V> snapshot() {
    CacheSnapshot<V> current = snapshot;
    if (current == null) {
      current = new CacheSnapshot<>(revision, entries);
      snapshot = current;
    }
    return current;
  }

  /** Applies the events of complete revisions. */
  List<CacheChange<V>> apply(WatchBatch batch, DecodedValues<V> values) {
    List<CacheChange<V>> changes = new ArrayList<>(batch.events().size());
    long previous = applied;
    for (WatchEvent event : batch.events()) {
      if (event.modRevision() <= applied) {
        continue;
      }
      if (event.modRevision() > previous) {
        applyHeldBack(changes); // Only between revisions.
        previous = event.modRevision();
      }
      heldBack.add(new HeldEvent<>(event, values));
      if (event.modRevision() > revision) {
        awaitingDeletion.clear();
      } else {
        switch (event) {
          case WatchEvent.Put _ -> awaitingDeletion.add(event.key());
          case WatchEvent.Delete _ -> awaitingDeletion.remove(event.key());
        }
      }
    }
    applyHeldBack(changes);
    progress(batch.revision());
    return changes;
  }

  /** Applies the held events, unless they would leave a key that is known to be deleted. */
  private void applyHeldBack(List<CacheChange<V>> changes) {
    if (!awaitingDeletion.isEmpty()) {
      return;
    }
    for (HeldEvent<V> held : heldBack) {
      WatchEvent event = held.event();
      isContradicted |= !follows(event, versions.get(event.key()));
      switch (event) {
        case WatchEvent.Put put -> put(put.kv(), held.values(), false, changes);
        case WatchEvent.Delete _ -> {
          versions.remove(event.key());
          change(event.key(), Optional.empty(), event.modRevision(), false, changes);
        }
      }
    }
    heldBack.clear();
  }

  private static boolean follows(WatchEvent event, @Nullable Version before) {
    return switch (event) {
      case WatchEvent.Put(KeyValue kv, _, _) ->
          before == null
              ? kv.version() == 1
              : kv.version() == before.number() + 1
                  && kv.createRevision() == before.createRevision();
      case WatchEvent.Delete _ -> before != null;
    };
  }

  /** Whether an event since the last call did not follow the version of its key. */
  boolean takeContradiction() {
    boolean taken = isContradicted;
    isContradicted = false;
    return taken;
  }

  /** Whether no events can lead from the content to this digest. */
  boolean contradicts(RangeDigest digest) {
    long last = digest.lastModRevision();
    if (awaitsList || digest.revision() < revision || last > revision) {
      return false;
    }
    // No put is missing, so each key of the digest must be here. Deletions need a later revision.
    Collection<Version> own = versionsIn(digest.scope());
    return digest.count() > own.stream().filter(v -> v.modRevision() <= last).count()
        || (last > 0 && own.stream().noneMatch(v -> v.modRevision() == last))
        || (digest.revision() == revision && digest.count() != own.size());
  }

  /** The versions of all keys at {@link #revision}. */
  List<CopyCheck.Key<KeyVersion>> copyVersions() {
    List<CopyCheck.Key<KeyVersion>> copy = new ArrayList<>(versions.size());
    versions.forEach(
        (key, version) -> copy.add(new CopyCheck.Key<>(key, version.id(), version.valueBytes())));
    return copy;
  }

  /** All events up to this revision have arrived. */
  void progress(long upTo) {
    applied = Math.max(applied, upTo);
    moveTo(applied);
  }

  /** Whether {@link #replace} needs the decoded value of this version. */
  boolean lacks(KeyValue kv) {
    Version known = versions.get(kv.key());
    return known == null || !known.equals(Version.of(kv));
  }

  /**
   * Replaces the content by a list of all keys, and returns the changes in order of revisions.
   * After a restore, the list may have a lower revision and older versions than the content.
   */
  List<CacheChange<V>> replace(List<KeyValue> listed, long listRevision, DecodedValues<V> values) {
    heldBack.clear();
    awaitingDeletion.clear();
    Set<Bytes> existing = new HashSet<>();
    listed.forEach(kv -> existing.add(kv.key()));
    versions.keySet().retainAll(existing);
    List<CacheChange<V>> changes = new ArrayList<>();
    for (Bytes key : List.copyOf(entries.keySet())) {
      if (!existing.contains(key)) {
        change(key, Optional.empty(), listRevision, true, changes);
      }
    }
    for (KeyValue kv : listed) {
      if (lacks(kv)) {
        put(kv, values, true, changes);
      }
      CacheEntry<V> after = entries.get(kv.key());
      if (after != null && after.createRevision() != kv.createRevision()) {
        // Deleted and created again with a value that cannot be decoded.
        change(kv.key(), Optional.empty(), listRevision, true, changes);
      }
    }
    changes.sort((a, b) -> Long.compare(a.revision(), b.revision()));
    applied = listRevision;
    revision = listRevision;
    snapshot = null;
    awaitsList = false;
    return changes;
  }

  /** Whether the content of the digest's range is at least as new as the digest. */
  boolean covers(RangeDigest digest, boolean isWhole) {
    if (revision > digest.revision()) {
      return true;
    }
    Collection<Version> own = versionsIn(digest.scope());
    boolean same =
        digest.lastModRevision() <= revision
            && digest.count() == own.size()
            && digest.lastModRevision()
                == own.stream().mapToLong(Version::modRevision).max().orElse(0);
    if (same && isWhole) {
      moveTo(digest.revision());
    }
    return same;
  }

  private Collection<Version> versionsIn(KeyRange scope) {
    if (scope.isSingle()) {
      return versions.subMap(scope.key(), true, scope.key(), true).values();
    }
    Bytes rangeEnd = scope.rangeEnd();
    if (rangeEnd.equals(KeyRange.all().rangeEnd())) {
      return versions.tailMap(scope.key(), true).values();
    }
    boolean isEmpty = rangeEnd.compareTo(scope.key()) <= 0;
    return isEmpty ? List.of() : versions.subMap(scope.key(), true, rangeEnd, false).values();
  }

  private void moveTo(long to) {
    if (to > revision) {
      revision = to;
      snapshot = null;
    }
  }

  private void change(
      Bytes key,
      Optional<CacheEntry<V>> after,
      long at,
      boolean resynced,
      List<CacheChange<V>> changes) {
    Optional<CacheEntry<V>> before =
        Optional.ofNullable(
            after.isPresent() ? entries.put(key, after.get()) : entries.remove(key));
    if (before.isPresent() || after.isPresent()) {
      changes.add(new CacheChange<>(key, before, after, at, resynced));
      snapshot = null;
    }
  }

  /** Applies a version. If it cannot be decoded, the previous version stays. */
  private void put(
      KeyValue kv, DecodedValues<V> values, boolean resynced, List<CacheChange<V>> changes) {
    versions.put(kv.key(), Version.of(kv));
    V value = values.value(kv);
    if (value == null) {
      undecodable.add(new Undecodable(kv.key(), kv.modRevision(), values.failure(kv)));
      return;
    }
    CacheEntry<V> entry = new CacheEntry<>(kv.key(), value, kv.createRevision(), kv.modRevision());
    change(kv.key(), Optional.of(entry), kv.modRevision(), resynced, changes);
  }

  /** The versions that could not be decoded since the last call. */
  List<Undecodable> takeUndecodable() {
    List<Undecodable> taken = List.copyOf(undecodable);
    undecodable.clear();
    return taken;
  }
}
