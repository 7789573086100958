package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one run of a body. A nested body has a buffer of its own, through which it also
 * sees the outer writes. That buffer is merged into the outer one when the body returns.
 *
 * <p>Coroutines can run several nested bodies at once. So a buffer notes what its body reads, and
 * is <em>stale</em> if a sibling has merged a write of such a key meanwhile.
 *
 * <p>Pure and thread-safe. A thread takes the monitor of an inner buffer before that of an outer
 * one.
 */
final class WriteBuffer {
  private final @Nullable WriteBuffer outer;
  private final int mergedBefore; // The size of outer.merged when this body began.
  // The other fields are guarded by this object's monitor.
  private final TreeMap<Bytes, Op> writes = new TreeMap<>();
  private final Set<KeyRange> read = new HashSet<>();
  private final List<Bytes> merged = new ArrayList<>(); // The keys that nested bodies have written.
  private @Nullable String refusal;
  private boolean isClosed;

  WriteBuffer() {
    this(null, 0, null);
  }

  private WriteBuffer(@Nullable WriteBuffer outer, int mergedBefore, @Nullable String refusal) {
    this.outer = outer;
    this.mergedBefore = mergedBefore;
    this.refusal = refusal;
  }

  /** Returns an empty buffer for a nested body. */
  synchronized WriteBuffer nested() {
    return new WriteBuffer(this, merged.size(), refusal);
  }

  /** Lets each write throw with this message, also in nested bodies. */
  synchronized void refuseWrites(String message) {
    refusal = message;
  }

  /** Lets each further use by the body throw. */
  synchronized void close() {
    isClosed = true;
  }

  synchronized void put(Bytes key, Bytes value, LeaseId lease) {
    write(key, Op.put(key, value, PutOptions.DEFAULT.withLease(lease)));
  }

  /** An earlier write of this body has already decided the lease. */
  synchronized void putKeepingLease(Bytes key, Bytes value) {
    Op earlier = writes.get(requireNonNull(key, "key"));
    PutOptions options = earlier instanceof Op.Put put ? put.options() : PutOptions.DEFAULT;
    write(key, Op.put(key, value, earlier == null ? options.withIgnoreLease() : options));
  }

  synchronized void delete(Bytes key) {
    write(key, Op.delete(key));
  }

  synchronized void discard() {
    requireOpen();
    writes.clear();
  }

  /** Notes that the body begins to read these keys, or throws if it has ended. */
  synchronized void beginRead(List<KeyRange> ranges) {
    requireOpen();
    if (outer != null) {
      read.addAll(ranges);
      outer.beginRead(ranges);
    }
  }

  /** The last write of a key that the body sees; null if there is none. */
  synchronized @Nullable Op find(Bytes key) {
    Op own = writes.get(key);
    return own != null || outer == null ? own : outer.find(key);
  }

  /** A copy of all writes that the body sees. */
  synchronized NavigableMap<Bytes, Op> visible() {
    NavigableMap<Bytes, Op> all = outer == null ? new TreeMap<>() : outer.visible();
    all.putAll(writes);
    return all;
  }

  /** Whether the body has written a key of this range. */
  synchronized boolean changes(KeyRange range) {
    Bytes first = writes.ceilingKey(range.key());
    return first != null && range.contains(first);
  }

  synchronized boolean isStale() {
    return outer != null
        && outer.mergedSince(mergedBefore).stream()
            .anyMatch(key -> read.stream().anyMatch(range -> range.contains(key)));
  }

  /** Passes the writes to the outer body, if there is one. Throws if that has ended. */
  synchronized void merge() {
    if (outer != null) {
      outer.accept(writes);
    }
  }

  private synchronized List<Bytes> mergedSince(int size) {
    return List.copyOf(merged.subList(size, merged.size()));
  }

  private synchronized void accept(NavigableMap<Bytes, Op> nested) {
    nested.forEach((key, write) -> {
      if (write instanceof Op.Put put && put.options().ignoreLease()) {
        putKeepingLease(key, put.value());
      } else {
        write(key, write);
      }
      merged.add(key);
    });
  }

  private void write(Bytes key, Op write) {
    requireOpen();
    if (refusal != null) {
      throw new IllegalStateException(refusal);
    }
    writes.put(key, write);
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException(
          "this attempt of the transaction has ended; use it only inside its body");
    }
  }
}
