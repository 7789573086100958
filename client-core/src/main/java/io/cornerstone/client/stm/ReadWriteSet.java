package io.cornerstone.client.stm;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The reads and writes of one attempt, and the conditions for its commit. Pure; thread-safe,
 * because a body may read in parallel. Nested bodies share the reads, and each passes the writes
 * that it sees.
 *
 * <p><b>Keys.</b> A key that was read must have the same modRevision at commit, 0 if it did not
 * exist. This detects puts, deletes, and a delete followed by a put.
 *
 * <p><b>Ranges.</b> A range was read completely at revision r. One condition requires that each key
 * in the range has a modRevision below r + 1, which detects created and changed keys. It cannot
 * detect deletions, because a missing key is not compared; the conditions of the keys that were
 * found detect them. Together they prove that the range has not changed.
 */
final class ReadWriteSet {
  private final Isolation isolation;
  private final WriteBuffer outermost = new WriteBuffer();
  // The fields are guarded by this object's monitor.
  private final TreeMap<Bytes, Optional<KeyValue>> seen = new TreeMap<>();
  private final Set<KeyRange> ranges = new LinkedHashSet<>();
  private long snapshot;
  private boolean recordsReads;

  ReadWriteSet(Isolation isolation) {
    this.isolation = isolation;
    this.recordsReads = isolation != Isolation.READ_COMMITTED;
  }

  /** The writes that the commit sends. */
  WriteBuffer writes() {
    return outermost;
  }

  /** The value of a key that was written or read before; null if the key must be read. */
  synchronized @Nullable Optional<Bytes> known(Bytes key, WriteBuffer writes) {
    Op write = writes.find(key);
    if (write != null) {
      return valueOf(write);
    }
    Optional<KeyValue> before = seen.get(key);
    return before == null ? null : before.map(KeyValue::value);
  }

  /** Sets the snapshot revision. Only the first call has an effect. */
  synchronized void pin(long revision) {
    if (isolation.pinsSnapshot() && snapshot == 0) {
      snapshot = revision;
    }
  }

  /** A read that arrives after the end of the body has not affected it, and needs no condition. */
  synchronized void ignoreFurtherReads() {
    recordsReads = false;
  }

  /** Records a key that was read, and returns the value that the body sees. */
  synchronized Optional<Bytes> read(Bytes key, GetResult result, WriteBuffer writes) {
    Optional<KeyValue> version = remember(key, result.first());
    Op write = writes.find(key);
    return write != null ? valueOf(write) : version.map(KeyValue::value);
  }

  /** Records a range that was read, and returns the entries that the body sees. */
  synchronized List<StmEntry> read(KeyRange range, GetResult result, WriteBuffer writes) {
    TreeMap<Bytes, Bytes> visible = new TreeMap<>();
    for (KeyValue kv : result.kvs()) {
      remember(kv.key(), Optional.of(kv)).ifPresent(v -> visible.put(v.key(), v.value()));
    }
    if (recordsReads && isolation.guardsRanges()) {
      ranges.add(range);
    }
    // A key that was read before keeps that value, even if it is deleted now.
    seen.forEach((key, version) -> overlay(visible, range, key, version.map(KeyValue::value)));
    writes.visible().forEach((key, write) -> overlay(visible, range, key, valueOf(write)));
    return visible.entrySet().stream().map(e -> new StmEntry(e.getKey(), e.getValue())).toList();
  }

  /** The commit as of now. A read that nobody waits for may still arrive later. */
  synchronized <T> StmPlan<T> plan(T result) {
    Map<Bytes, Op> writes = outermost.visible();
    return new StmPlan<>(
        result,
        snapshot,
        compares(writes.keySet()),
        writes.values().stream().map(this::sendable).toList());
  }

  /** The server refuses to keep the lease of a missing key, so such a key gets a plain put. */
  private Op sendable(Op write) {
    if (!(write instanceof Op.Put put) || !put.options().ignoreLease()) {
      return write;
    }
    Op create = Op.put(put.key(), put.value());
    Optional<KeyValue> version = seen.get(put.key());
    if (version == null) {
      return Op.when(Compare.exists(put.key())).then(put).otherwise(create);
    }
    return version.isPresent() ? put : create; // A condition of the commit checks this version.
  }

  /** The conditions of the commit, keys before ranges. */
  private List<Compare> compares(Set<Bytes> writtenKeys) {
    List<Compare> compares = new ArrayList<>();
    for (Map.Entry<Bytes, Optional<KeyValue>> entry : seen.entrySet()) {
      boolean written = writtenKeys.contains(entry.getKey());
      if (isolation.comparesReads() || (isolation.comparesWrites() && written)) {
        long revision = entry.getValue().map(KeyValue::modRevision).orElse(0L);
        compares.add(Compare.modRevision(entry.getKey(), Relation.EQUAL, revision));
      }
    }
    if (isolation.comparesWrites() && snapshot > 0) {
      for (Bytes key : writtenKeys) {
        if (!seen.containsKey(key)) {
          compares.add(Compare.modRevision(key, Relation.LESS, snapshot + 1));
        }
      }
    }
    for (KeyRange range : ranges) {
      compares.add(new Compare.ModRevision(range, Relation.LESS, snapshot + 1));
    }
    return List.copyOf(compares);
  }

  private Optional<KeyValue> remember(Bytes key, Optional<KeyValue> version) {
    if (!recordsReads) {
      return version;
    }
    Optional<KeyValue> before = seen.putIfAbsent(key, version);
    return before == null ? version : before;
  }

  private static void overlay(
      Map<Bytes, Bytes> visible, KeyRange range, Bytes key, Optional<Bytes> value) {
    if (range.contains(key)) {
      value.ifPresentOrElse(v -> visible.put(key, v), () -> visible.remove(key));
    }
  }

  private static Optional<Bytes> valueOf(Op write) {
    return write instanceof Op.Put put ? Optional.of(put.value()) : Optional.empty();
  }
}
