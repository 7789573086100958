package io.cornerstone.server.mvcc;

import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.env.Invariant;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the key index from the changes in an engine. An engine does not persist dead marks, so
 * compacted revisions may reappear after a restart. The builder omits them from the index and marks
 * them dead again.
 */
final class IndexBuilder implements Engine.ChangeVisitor {
  private static final int KEYS_PER_STEP = 1000;

  private final Engine engine;
  private final Compactor compactor;
  private final KeyTree tree = new KeyTree();
  private final long compactRevision;
  // Main revisions above this one must be contiguous.
  private final long gapsUntil;
  private long lastMain;
  private boolean hasDeletions; // Of the compact revision, in the index.

  IndexBuilder(Engine engine, long compactRevision) {
    this.engine = engine;
    this.compactor = new Compactor(tree, engine);
    this.compactRevision = compactRevision;
    this.gapsUntil = Math.max(compactRevision, MvccStore.FIRST_REVISION);
    this.lastMain = gapsUntil;
  }

  @Override
  public boolean visit(Engine.Change change) {
    final long main = change.revision().main();
    checkOrder(main);
    if (main > compactRevision) {
      dropDeletions();
    }
    final byte[] key = change.kv().getKey().toByteArray();
    final KeyEntry entry = tree.get(key);
    if (main > compactRevision) {
      tree.replace(entry, next(key, entry, change));
      return true;
    }
    if (entry != null) {
      engine.markDead(entry.latest());
    }
    if (change.tombstone() && main < compactRevision) {
      engine.markDead(change.revision());
      tree.remove(key);
      tree.count(entry == null ? 0 : -entry.heapBytes());
    } else {
      tree.replace(entry, next(key, null, change));
      hasDeletions |= change.tombstone();
    }
    return true;
  }

  private void dropDeletions() {
    if (hasDeletions) {
      compactor.start(compactRevision);
    }
    while (hasDeletions) {
      hasDeletions = compactor.step(KEYS_PER_STEP);
    }
  }

  private void checkOrder(long main) {
    if (main <= gapsUntil) {
      return;
    }
    if (main != lastMain && main != lastMain + 1) {
      Invariant.check(false, "the engine lacks revisions: %d follows %d", main, lastMain);
    }
    lastMain = main;
  }

  private static KeyEntry next(byte[] key, @Nullable KeyEntry entry, Engine.Change change) {
    final KeyValue kv = change.kv();
    final Revision revision = change.revision();
    if (change.tombstone()) {
      return entry == null ? KeyEntry.firstTombstone(key, revision) : entry.withTombstone(revision);
    }
    final boolean isLeased = kv.getLease() != 0;
    return entry == null
        ? KeyEntry.first(key, revision, kv.getCreateRevision(), kv.getVersion(), isLeased)
        : entry.withPut(revision, kv.getCreateRevision(), kv.getVersion(), isLeased);
  }

  /** Returns the index after all changes were visited. */
  KeyTree finish() {
    dropDeletions();
    return tree;
  }

  /** The compactor of the index, which knows the deletions that are in the engine only. */
  Compactor compactor() {
    return compactor;
  }

  /** The revision of the last change. */
  long currentRevision() {
    return lastMain;
  }
}
