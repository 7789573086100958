package io.cornerstone.server.mvcc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.refusal.RefusedException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * A multi-version key-value store. It keeps every change of a key under the revision that made it,
 * until a compaction. The changes are in an {@link Engine}; an in-memory index maps each key to its
 * revisions.
 *
 * <p>One thread writes (transactions and compaction). Any thread reads, without locks:
 *
 * <ul>
 *   <li>A reader pins a revision, looks up the version of each key that is valid at it, and reads
 *       those versions from the engine.
 *   <li>A transaction adds versions above the current revision and advances {@code currentRevision}
 *       last, so a reader sees all of a transaction or nothing.
 *   <li>A compaction advances {@code compactRevision} first and then removes only versions that no
 *       read at or above it needs. A reader checks {@code compactRevision} again after its scan: if
 *       its revision is still not below it, the result is complete.
 * </ul>
 */
public final class MvccStore {
  /** The heap that a decoded event needs beyond its encoding. */
  public static final int EVENT_BYTES = 192;

  /** The revision of an empty store. The first change gets the next one. */
  static final long FIRST_REVISION = 1;

  static final String META_BUCKET = "meta";
  static final ByteString COMPACT_REVISION_KEY = ByteString.copyFromUtf8("compactRevision");
  private static final long NEVER_COMPACTED = -1;

  // A read of the latest revision restarts if a compaction overtakes it. After this many restarts,
  // compactions are coming faster than the read can complete.
  private static final int OVERTAKEN_MAX = 16;

  private final Engine engine;
  private final KeyTree tree;
  private final Compactor compactor;
  private final LongAdder keys = new LongAdder(); // The number of keys that currently exist.
  // Advanced after the changes are in the engine and the index.
  private volatile long currentRevision;
  // Advanced before versions are removed. Invariant: compactRevision <= currentRevision.
  private volatile long compactRevision;
  // Writer thread only.
  private @Nullable StoreWriteTxn openTxn;
  private long liveIndexBytes;
  private long lastSuperseding; // The last revision that changed a key of the index; 0 for none.

  private MvccStore(Engine engine, IndexBuilder built, long compactRevision) {
    this.engine = engine;
    this.tree = built.finish();
    this.compactor = built.compactor();
    tree.scan(
        null,
        null,
        entry -> {
          changed(null, entry);
          return true;
        });
    this.currentRevision = built.currentRevision();
    this.compactRevision = compactRevision;
  }

  /**
   * Rebuilds the key index from the engine. The calling thread becomes the writer.
   *
   * @throws io.cornerstone.server.env.Invariant.InvariantViolation if the engine lacks a revision
   */
  public static MvccStore open(Engine engine) {
    final long compactRevision = storedCompactRevision(engine);
    final IndexBuilder builder = new IndexBuilder(engine, compactRevision);
    engine.scan(new Revision(0, 0), new Revision(Long.MAX_VALUE, 0), builder);
    return new MvccStore(engine, builder, compactRevision);
  }

  private static long storedCompactRevision(Engine engine) {
    final ByteString stored = engine.state(META_BUCKET).get(COMPACT_REVISION_KEY);
    return stored == null ? NEVER_COMPACTED : stored.asReadOnlyByteBuffer().getLong();
  }

  /** The revision of the last change; 1 in an empty store. Any thread. */
  public long currentRevision() {
    return currentRevision;
  }

  /** The oldest readable revision; -1 if never compacted. Any thread. */
  public long compactRevision() {
    return compactRevision;
  }

  /** The number of keys that currently exist. Any thread. */
  public long keys() {
    return keys.sum();
  }

  /** The estimated heap of the key index, with all revisions that are not reclaimed. Any thread. */
  public long indexBytes() {
    return tree.heapBytes();
  }

  /** The estimated heap of a key without a lease that was written once. */
  public static long indexBytesPerKey(int keyBytes) {
    return KeyEntry.heapBytes(keyBytes);
  }

  /**
   * Frees the index of a store that is being replaced. Later reads throw {@link
   * Engine.ClosedEngineException}. Writer thread only.
   */
  public void releaseIndex() {
    tree.release();
  }

  /** The part of {@link #indexBytes} that compactions can free. Writer thread only. */
  public long historyIndexBytes() {
    return tree.heapBytes() - liveIndexBytes;
  }

  /** The oldest readable revision, also if the store was never compacted. Any thread. */
  public long oldestRevision() {
    return Math.max(compactRevision, FIRST_REVISION);
  }

  /**
   * The revision up to which a compaction frees all that can be freed now. If it is not above
   * {@link #oldestRevision}, the store has no history. Writer thread only.
   */
  public long historyEnd() {
    final long behindDeletions = compactor.holdsDeletions() ? compactRevision + 1 : 0;
    return Math.min(currentRevision, Math.max(lastSuperseding, behindDeletions));
  }

  /** Counts a new entry of the index. */
  void changed(@Nullable KeyEntry before, KeyEntry after) {
    keys.add((after.isAlive() ? 1 : 0) - (before != null && before.isAlive() ? 1 : 0));
    liveIndexBytes += after.liveHeapBytes() - (before == null ? 0 : before.liveHeapBytes());
    if (after.versions() > 1) {
      lastSuperseding = Math.max(lastSuperseding, after.latest().main());
    }
  }

  /**
   * Reads at a pinned revision, without locks. Any thread. If a compaction overtakes a read of the
   * latest revision, the read restarts at a newer one.
   *
   * @throws RefusedException COMPACTED, FUTURE_REV or INVALID_SORT_OPTION
   */
  public RangeResult range(RangeRequest request) {
    return range(request, true, ReadAllowance.UNLIMITED);
  }

  /**
   * Like {@link #range}, but stops at the limit, so {@code count} covers only the visited keys.
   * Reading a long range page by page would otherwise count all its keys for every page.
   */
  public RangeResult page(RangeRequest request) {
    return range(request, false, ReadAllowance.UNLIMITED);
  }

  /** Like {@link #range}, or {@link #page} unless {@code countsAll}, with limited memory. */
  public RangeResult range(RangeRequest request, boolean countsAll, ReadAllowance allowance) {
    RangeScan.checkSort(request);
    final long asked = request.getRevision();
    for (int attempt = 0; attempt < OVERTAKEN_MAX; attempt++) {
      final long current = currentRevision;
      if (asked > current) {
        throw new RefusedException(EtcdError.FUTURE_REV);
      }
      final long revision = asked > 0 ? asked : current;
      final RangeScan scan = new RangeScan(tree, engine, request, revision, countsAll);
      final RangeResult result = rangeAt(scan.within(allowance), revision, current);
      if (result != null) {
        return result;
      }
      if (asked > 0) {
        break;
      }
    }
    throw new RefusedException(EtcdError.COMPACTED);
  }

  /**
   * Validates the range request of a transaction against the current revisions, without reading.
   * Any thread.
   *
   * <p>As in etcd, this rejects a negative revision as compacted, while {@link #range} treats it as
   * the latest.
   *
   * @throws RefusedException COMPACTED, FUTURE_REV or INVALID_SORT_OPTION
   */
  public void checkRange(RangeRequest request) {
    RangeScan.checkSort(request);
    final long asked = request.getRevision();
    if (asked > currentRevision) {
      throw new RefusedException(EtcdError.FUTURE_REV);
    }
    if (asked != 0 && asked < compactRevision) {
      throw new RefusedException(EtcdError.COMPACTED);
    }
  }

  /** Returns null if the revision is compacted or was compacted during the read. */
  private @Nullable RangeResult rangeAt(RangeScan scan, long revision, long current) {
    if (revision < compactRevision) {
      return null;
    }
    try {
      final RangeResult result = scan.run(current);
      return revision < compactRevision ? null : result;
    } catch (RuntimeException e) {
      rethrowUnlessOvertaken(e, revision);
      return null;
    }
  }

  /** Ignores a failed read of a revision that was compacted meanwhile; rethrows everything else. */
  private void rethrowUnlessOvertaken(RuntimeException e, long revision) {
    if (e instanceof Engine.ClosedEngineException || revision >= compactRevision) {
      throw e;
    }
  }

  /** Begins a write transaction. Writer thread only; one at a time. */
  public WriteTxn write() {
    return write(Long.MAX_VALUE);
  }

  /**
   * Like {@link #write()}, with a limit for all that the transaction returns; a negative one drops
   * the response from the start. The limit has no effect on what is written.
   */
  public WriteTxn write(long responseBytesMax) {
    final StoreWriteTxn before = openTxn;
    if (before != null && !before.isIdle()) {
      Invariant.check(false, "revision %d was left uncommitted", before.revision());
    }
    final StoreWriteTxn txn = new StoreWriteTxn(this, tree, engine, responseBytesMax);
    openTxn = txn;
    return txn;
  }

  /** Makes all changes of a transaction visible at once. */
  void publish(long revision) {
    if (revision != currentRevision + 1) {
      Invariant.check(false, "revision %d published after %d", revision, currentRevision);
    }
    currentRevision = revision;
  }

  /**
   * Makes revisions below {@code revision} unreadable, immediately. {@link #compactStep} then
   * reclaims them in bounded steps. Writer thread only.
   *
   * @throws RefusedException COMPACTED or FUTURE_REV
   */
  public void compact(long revision) {
    if (revision <= compactRevision) {
      throw new RefusedException(EtcdError.COMPACTED);
    }
    if (revision > currentRevision) {
      throw new RefusedException(EtcdError.FUTURE_REV);
    }
    final ByteBuffer encoded = ByteBuffer.allocate(Long.BYTES).putLong(revision).flip();
    engine.putState(META_BUCKET, COMPACT_REVISION_KEY, ByteString.copyFrom(encoded));
    compactRevision = revision;
    compactor.start(revision);
  }

  /**
   * Reclaims compacted revisions. Visits at most {@code keysMax} keys and reclaims at most as many
   * revisions. Writer thread only.
   *
   * @return whether there is more to do
   */
  public boolean compactStep(int keysMax) {
    return compactor.step(keysMax);
  }

  /** Whether {@link #compactStep} has work left. Writer thread only. */
  public boolean isCompacting() {
    return compactor.isWalking();
  }

  /** The number of revisions reclaimed since this store was opened. Writer thread only. */
  public long reclaimedRevisions() {
    return compactor.reclaimed();
  }

  /**
   * Visits the past events with {@code from <= revision <= until} in order. Any thread. Stops at
   * the current revision, or after {@code revisionsMax} revisions. All events of a revision are
   * passed on together, and only if none of them was compacted. Those of a revision above 2 MiB are
   * passed on in parts, so after a failure the visitor may have only some of them.
   *
   * @return the last revision that was visited completely
   * @throws RefusedException COMPACTED if {@code from} is below the compact revision, or if a
   *     compaction overtakes the scan
   */
  public long history(long from, long until, int revisionsMax, EventVisitor visitor) {
    final long last = Math.min(until, currentRevision);
    final long compacted = compactRevision;
    if (from < compacted && compacted != NEVER_COMPACTED) {
      throw new RefusedException(EtcdError.COMPACTED);
    }
    final long first = Math.max(from, FIRST_REVISION + 1);
    if (first > last) {
      return last;
    }
    return new HistoryScan(this, visitor, revisionsMax, first).run(engine, last);
  }

  /**
   * Visits the changes of one revision from {@code from} on. Any thread.
   *
   * @throws RefusedException COMPACTED; the visitor may then have missed some
   */
  public void changes(Revision from, Engine.ChangeVisitor visitor) {
    try {
      engine.scan(from, new Revision(from.main() + 1, 0), visitor);
    } catch (RuntimeException e) {
      rethrowUnlessOvertaken(e, from.main());
    }
    if (from.main() < compactRevision) {
      throw new RefusedException(EtcdError.COMPACTED);
    }
  }

  /**
   * The version of a key right before {@code revision}, for the {@code prev_kv} of an event. Empty
   * if the key did not exist or that version is compacted. Any thread.
   */
  public Optional<KeyValue> before(ByteString key, long revision) {
    final long at = Math.min(revision - 1, currentRevision);
    if (at < compactRevision) {
      return Optional.empty();
    }
    try {
      final KeyEntry entry = tree.get(key.toByteArray());
      final Match match = entry == null ? null : entry.matchAt(at);
      final Optional<KeyValue> kv = Optional.ofNullable(match).map(found -> found.kv(engine));
      return at < compactRevision ? Optional.empty() : kv;
    } catch (RuntimeException e) {
      rethrowUnlessOvertaken(e, at);
      return Optional.empty();
    }
  }

  /**
   * Calculates a checksum of all changes up to {@code revision}, or up to the current revision if
   * it is 0, without locks. The compact revision itself is allowed. Any thread, but it reads the
   * whole store, so do not call it on a thread that others wait for.
   *
   * @throws RefusedException COMPACTED or FUTURE_REV
   */
  public KvHash hash(long revision) {
    for (int attempt = 0; attempt < OVERTAKEN_MAX; attempt++) {
      // Must be read before currentRevision, so that it is not above it.
      final long compacted = compactRevision;
      final long current = currentRevision;
      if (revision > 0 && revision < compacted) {
        throw new RefusedException(EtcdError.COMPACTED);
      }
      if (revision > current) {
        throw new RefusedException(EtcdError.FUTURE_REV);
      }
      final OptionalInt hash = hashAt(revision == 0 ? current : revision, compacted);
      if (hash.isPresent()) {
        return new KvHash(hash.getAsInt(), compacted, revision == 0 ? current : revision);
      }
    }
    throw new RefusedException(EtcdError.COMPACTED);
  }

  /** Returns an empty result if a compaction overtook the scan. */
  private OptionalInt hashAt(long revision, long compacted) {
    try {
      final int hash = new HashScan(tree, revision, compacted).run(engine, revision);
      return compacted == compactRevision ? OptionalInt.of(hash) : OptionalInt.empty();
    } catch (RuntimeException e) {
      if (e instanceof Engine.ClosedEngineException || compacted == compactRevision) {
        throw e;
      }
      return OptionalInt.empty();
    }
  }

  /** Receives events in order. */
  public interface EventVisitor {
    void visit(Event event);
  }

  /**
   * Visits all keys that are currently attached to a lease, in key order, to restore the lessor
   * after open. Writer thread only; reads the values of these keys.
   */
  public void leasedKeys(LeasedKeyVisitor visitor) {
    tree.scan(
        null,
        null,
        entry -> {
          if (entry.isLeased()) {
            final KeyValue kv = engine.get(entry.latest()).kv();
            visitor.visit(kv.getKey(), kv.getLease());
          }
          return true;
        });
  }

  /** Receives a key and the id of its lease. */
  public interface LeasedKeyVisitor {
    void visit(ByteString key, long leaseId);
  }

  /**
   * A write transaction. It sees its own writes; other readers see all of them after {@link
   * #commit}, or none. There is no rollback, so a caller must validate everything before the first
   * write.
   */
  public interface WriteTxn {
    /** The revision assigned to the changes of this transaction. */
    long revision();

    /**
     * Whether the limit of the response was exceeded. Ranges and previous versions are then empty.
     */
    boolean isResponseDropped();

    /** Counts a key-value against the limit of the response. Returns whether it fits. */
    boolean reserve(KeyValue kv);

    /** The latest version of a key, regardless of the limit of the response. */
    Optional<KeyValue> latest(ByteString key);

    /**
     * Reads, including this transaction's writes. Rejects a revision at or above {@link #revision}
     * with FUTURE_REV. After a write, the result reports {@link #revision} as the current revision.
     */
    RangeResult range(RangeRequest request);

    /**
     * Writes a key.
     *
     * @return the previous version, if any
     */
    Optional<KeyValue> put(ByteString key, ByteString value, long leaseId);

    /** Writes a key. Cheaper than {@link #put}, because it does not read the previous version. */
    void set(ByteString key, ByteString value, long leaseId);

    /**
     * Deletes keys.
     *
     * @return the previous versions, in key order
     */
    List<KeyValue> deleteRange(ByteString key, ByteString rangeEnd);

    /**
     * Deletes keys. Cheaper than {@link #deleteRange}, because it does not read the previous
     * versions.
     *
     * @return the number of deleted keys
     */
    long delete(ByteString key, ByteString rangeEnd);

    /**
     * Publishes the changes.
     *
     * @return the events in order; empty if nothing changed, in which case no revision was used.
     *     The list reads those of a large revision from the engine, so it must not be kept
     */
    List<Event> commit();
  }
}
