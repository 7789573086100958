package io.cornerstone.client.internal.watch;

import static java.util.Objects.requireNonNullElse;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.history.KeyVersion;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.ResyncOptions;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys that exist according to the events of a watcher, and their comparison with a list. Pure;
 * not thread-safe.
 *
 * <p><b>The comparison</b> does not assume that versions only get newer, because a restore from a
 * backup looks like a compaction. A listed key has changed if the watcher has delivered another
 * version of it, or its deletion, or would have delivered this version. A known key that is not
 * listed was deleted.
 *
 * <p>That leaves versions from before the start of the watcher. They have not changed after a
 * compaction, but may have after a restore. They are reported if the client has noticed a restore,
 * or if the list contains another key that went back.
 */
final class KnownKeys {
  /** Of a key that the user knew when the watcher started. */
  private static final KeyVersion UNKNOWN = new KeyVersion(0, 0);

  private final int max;
  // Both are empty and unused after there were too many keys.
  private Map<Bytes, KeyVersion> keys = new HashMap<>();
  // Keys from before the start that had an event since. They are either known or deleted.
  private Set<Bytes> touched = new HashSet<>();
  private boolean tooMany;
  // All versions from this revision on were delivered, as far as the watcher has come.
  private long start = Long.MAX_VALUE;
  private History history;
  private boolean isRestored;

  KnownKeys(ResyncOptions options, History history) {
    this.max = options.keysMax();
    this.history = history;
    options.knownKeys().forEach(key -> keys.put(key, UNKNOWN));
    limit();
  }

  /** Whether a resync is possible, because there were never too many keys to track. */
  boolean isComplete() {
    return !tooMany;
  }

  /** The history that the keys belong to. */
  History history() {
    return history;
  }

  /** A watcher delivers all events from this revision on. */
  void startAt(long revision) {
    start = Math.min(start, revision);
  }

  /** The next list comes from a cluster that was restored, and has this history now. */
  void restoredAs(History now) {
    history = now;
    isRestored = true;
  }

  /** Updates the keys with delivered events. */
  void apply(WatchBatch batch) {
    if (tooMany) {
      return;
    }
    for (WatchEvent event : batch.events()) {
      startAt(event.modRevision());
      switch (event) {
        case WatchEvent.Put put -> {
          keys.put(put.key(), KeyVersion.of(put.kv()));
          if (put.kv().createRevision() < start) {
            noteOld(put.key());
          }
        }
        case WatchEvent.Delete _ -> {
          if (UNKNOWN.equals(requireNonNullElse(keys.remove(event.key()), UNKNOWN))) {
            noteOld(event.key());
          }
        }
      }
    }
    limit();
  }

  private void noteOld(Bytes key) {
    if (start > 1 && touched.size() < max) {
      touched.add(key);
    }
  }

  /**
   * Starts a comparison with a list.
   *
   * @param next the watcher has delivered all events below this revision
   * @param revision of the list
   */
  Comparison compare(long next, long revision) {
    startAt(next);
    return new Comparison(next, revision);
  }

  private void limit() {
    if (keys.size() > max) {
      giveUp();
    }
  }

  private void giveUp() {
    tooMany = true;
    keys = Map.of();
    touched = Set.of();
  }

  /** Compares the known keys with a list, key by key. */
  final class Comparison {
    private final long next;
    private final long revision;
    private final Map<Bytes, KeyVersion> listed = new HashMap<>();
    private final List<KeyValue> changed = new ArrayList<>();
    private final List<KeyValue> beforeStart = new ArrayList<>();
    private boolean wentBack = isRestored;

    private Comparison(long next, long revision) {
      this.next = next;
      this.revision = revision;
    }

    /** Adds a listed key. Returns false if there are too many keys. */
    boolean add(KeyValue kv) {
      KeyVersion version = KeyVersion.of(kv);
      listed.put(kv.key(), version);
      KeyVersion known = keys.getOrDefault(kv.key(), UNKNOWN);
      if (known.equals(UNKNOWN) && kv.modRevision() < start && !touched.contains(kv.key())) {
        beforeStart.add(kv);
      } else if (!known.equals(version)) {
        changed.add(kv);
        wentBack |= kv.modRevision() < next;
      }
      return listed.size() <= max;
    }

    /** Returns the differences as events. The listed keys become the known keys. */
    List<WatchEvent> finish(boolean withPuts, boolean withDeletes) {
      List<WatchEvent> events = new ArrayList<>();
      if (withPuts) {
        if (wentBack) {
          changed.addAll(beforeStart);
        }
        changed.sort(Comparator.comparingLong(KeyValue::modRevision).thenComparing(KeyValue::key));
        changed.forEach(kv -> events.add(new WatchEvent.Put(kv, Optional.empty(), true)));
      }
      if (withDeletes) {
        keys.keySet().stream()
            .filter(key -> !listed.containsKey(key))
            .sorted()
            .forEach(
                key -> events.add(new WatchEvent.Delete(key, revision, Optional.empty(), true)));
      }
      keys = listed;
      touched = new HashSet<>();
      start = 0;
      isRestored = false;
      return List.copyOf(events);
    }

    /** Stops tracking, because the list is too long. */
    void stopTracking() {
      giveUp();
    }
  }
}
