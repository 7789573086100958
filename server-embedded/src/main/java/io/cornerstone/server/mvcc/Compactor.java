package io.cornerstone.server.mvcc;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reclaims compacted versions: walks over all keys in bounded steps, removes dead versions from the
 * index and marks them dead in the engine. Writer thread only.
 *
 * <p>If a new compaction starts during a walk, the walk continues from its current key with the new
 * compact revision and then wraps around, so frequent compactions cannot starve the last keys.
 *
 * <p>Watchers can still get the deletions of the compact revision itself. These leave the index, so
 * that deleting and compacting always makes room, but stay in the engine until the next compaction.
 */
final class Compactor {
  private final KeyTree tree;
  private final Engine engine;
  private long compactRevision;
  private boolean isWalking;
  // The next key to visit; null for the first one.
  private byte @Nullable [] cursor;
  // The end of the second part of the walk, which starts at the first key; null if there is no
  // second part.
  private byte @Nullable [] lapEnd;
  private boolean isSecondPart;
  private long reclaimed;

  // The sub revisions of the deletions that are in the engine only, by main revision.
  private final NavigableMap<Long, BitSet> deletions = new TreeMap<>();

  Compactor(KeyTree tree, Engine engine) {
    this.tree = tree;
    this.engine = engine;
  }

  /** Starts a walk for a new compact revision, which must already be visible to readers. */
  void start(long revision) {
    compactRevision = revision;
    lapEnd = isWalking ? cursor : null;
    isSecondPart = false;
    isWalking = true;
  }

  boolean isWalking() {
    return isWalking;
  }

  /** Whether the engine holds deletions that only a further compaction reclaims. */
  boolean holdsDeletions() {
    return !deletions.isEmpty();
  }

  /** The total number of reclaimed versions. */
  long reclaimed() {
    return reclaimed;
  }

  /**
   * Visits the next keys.
   *
   * @param keysMax maximum number of keys to visit and of versions to reclaim
   * @return whether there is more to do
   */
  boolean step(int keysMax) {
    if (!isWalking) {
      return false;
    }
    int budget = keysMax - reclaimDeletions(keysMax);
    if (budget == 0) {
      return true;
    }
    final List<KeyEntry> batch = nextBatch(keysMax);
    for (KeyEntry entry : batch) {
      final int dead = entry.deadAt(compactRevision);
      final int dropped = Math.min(dead, budget);
      drop(entry, dropped);
      if (dropped < dead) {
        cursor = entry.key();
        return true;
      }
      cursor = KeyRange.successor(entry.key());
      budget -= Math.max(1, dropped);
      if (budget <= 0) {
        return true;
      }
    }
    return batch.size() >= keysMax || wrapAround();
  }

  /** Marks the deletions of earlier compact revisions dead. Returns how many. */
  private int reclaimDeletions(int countMax) {
    int count = 0;
    while (count < countMax && !deletions.isEmpty() && deletions.firstKey() < compactRevision) {
      final long main = deletions.firstKey();
      final BitSet subs = deletions.firstEntry().getValue();
      final int sub = subs.length() - 1;
      engine.markDead(new Revision(main, sub));
      subs.clear(sub);
      if (subs.isEmpty()) {
        deletions.remove(main);
      }
      count++;
    }
    reclaimed += count;
    return count;
  }

  private List<KeyEntry> nextBatch(int keysMax) {
    final List<KeyEntry> batch = new ArrayList<>();
    tree.scan(
        cursor,
        isSecondPart ? lapEnd : null,
        entry -> {
          batch.add(entry);
          return batch.size() < keysMax;
        });
    return batch;
  }

  private void drop(KeyEntry entry, int count) {
    if (count == 0) {
      return;
    }
    final KeyEntry rest = entry.dropOldest(count);
    if (rest == null) {
      tree.remove(entry.key());
      tree.count(-entry.heapBytes());
    } else {
      tree.replace(entry, rest);
    }
    for (int i = 0; i < count; i++) {
      final Revision version = entry.versionAt(i);
      if (entry.isDeletionAt(i, compactRevision)) {
        deletions.computeIfAbsent(compactRevision, main -> new BitSet()).set((int) version.sub());
      } else {
        engine.markDead(version);
        reclaimed++;
      }
    }
  }

  private boolean wrapAround() {
    isWalking = !isSecondPart && lapEnd != null;
    isSecondPart = true;
    cursor = null;
    return isWalking;
  }
}
