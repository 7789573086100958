package io.cornerstone.server.mvcc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A write transaction. It writes to the engine and the index immediately, under a revision that
 * readers do not use until {@link #commit} publishes it.
 */
final class StoreWriteTxn implements MvccStore.WriteTxn {
  /** The heap that a decoded key-value needs beyond its encoding. */
  private static final int KEY_VALUE_OVERHEAD_BYTES = 160;

  private final MvccStore store;
  private final KeyTree tree;
  private final Engine engine;
  private final long revision;
  private final RevisionEvents events;
  private long responseBytesLeft; // Negative once the response is dropped.
  private boolean isOver;

  StoreWriteTxn(MvccStore store, KeyTree tree, Engine engine, long responseBytesMax) {
    this.store = store;
    this.tree = tree;
    this.engine = engine;
    this.revision = store.currentRevision() + 1;
    this.events = new RevisionEvents(engine, revision);
    this.responseBytesLeft = responseBytesMax;
  }

  @Override
  public long revision() {
    return revision;
  }

  /** Whether the transaction can be dropped: it is committed or has not changed anything. */
  boolean isIdle() {
    return isOver || events.isEmpty();
  }

  @Override
  public RangeResult range(RangeRequest request) {
    RangeScan.checkSort(request);
    final long asked = request.getRevision();
    if (asked >= revision) {
      throw new RefusedException(EtcdError.FUTURE_REV);
    }
    if (asked > 0 && asked < store.compactRevision()) {
      throw new RefusedException(EtcdError.COMPACTED);
    }
    final long at = asked > 0 ? asked : revision;
    final long current = events.isEmpty() ? revision - 1 : revision;
    return isResponseDropped() || !reserveRange(request, at)
        ? new RangeResult(List.of(), 0, false, current)
        : new RangeScan(tree, engine, request, at, true).run(current);
  }

  /** Counts what a range would hold against the response, without holding it. */
  private boolean reserveRange(RangeRequest request, long at) {
    if (responseBytesLeft != Long.MAX_VALUE) {
      responseBytesLeft -=
          new RangeScan(tree, engine, request, at, false)
              .weigh(KEY_VALUE_OVERHEAD_BYTES, responseBytesLeft);
    }
    return !isResponseDropped();
  }

  @Override
  public boolean isResponseDropped() {
    return responseBytesLeft < 0;
  }

  @Override
  public boolean reserve(KeyValue kv) {
    responseBytesLeft -= KEY_VALUE_OVERHEAD_BYTES + kv.getSerializedSize();
    return !isResponseDropped();
  }

  @Override
  public Optional<KeyValue> latest(ByteString key) {
    final KeyEntry entry = tree.get(key.toByteArray());
    return entry != null && entry.isAlive()
        ? Optional.of(engine.get(entry.latest()).kv())
        : Optional.empty();
  }

  @Override
  public Optional<KeyValue> put(ByteString key, ByteString value, long leaseId) {
    final Optional<KeyValue> previous =
        isResponseDropped() ? Optional.empty() : latest(key).filter(this::reserve);
    set(key, value, leaseId);
    return previous;
  }

  @Override
  public void set(ByteString key, ByteString value, long leaseId) {
    final byte[] bytes = key.toByteArray();
    final KeyEntry entry = tree.get(bytes);
    final KeyEntry alive = entry != null && entry.isAlive() ? entry : null;
    final long created = alive == null ? revision : alive.createRevision();
    final long version = alive == null ? 1 : alive.version() + 1;
    final KeyValue kv =
        KeyValue.newBuilder()
            .setKey(key)
            .setCreateRevision(created)
            .setModRevision(revision)
            .setVersion(version)
            .setValue(value)
            .setLease(leaseId)
            .build();
    final Revision place = nextRevision();
    final boolean isLeased = leaseId != 0;
    engine.append(place, false, kv);
    replace(
        entry,
        entry == null
            ? KeyEntry.first(bytes, place, created, version, isLeased)
            : entry.withPut(place, created, version, isLeased));
    events.appended(false, kv);
  }

  @Override
  public List<KeyValue> deleteRange(ByteString key, ByteString rangeEnd) {
    final List<KeyValue> previous = new ArrayList<>();
    forEachAlive(
        KeyRange.of(key, rangeEnd),
        entry -> {
          if (!isResponseDropped()) {
            final KeyValue kv = engine.get(entry.latest()).kv();
            if (reserve(kv)) {
              previous.add(kv);
            } else {
              previous.clear();
            }
          }
          deleteEntry(entry);
        });
    return Collections.unmodifiableList(previous);
  }

  @Override
  public long delete(ByteString key, ByteString rangeEnd) {
    final int before = events.size();
    forEachAlive(KeyRange.of(key, rangeEnd), this::deleteEntry);
    return (long) events.size() - before;
  }

  /** The action may replace its entry, which does not change the shape of the tree. */
  private void forEachAlive(KeyRange range, Consumer<KeyEntry> action) {
    tree.scan(
        range.from(),
        range.until(),
        entry -> {
          if (entry.isAlive()) {
            action.accept(entry);
          }
          return true;
        });
  }

  private void deleteEntry(KeyEntry entry) {
    final KeyValue tombstone =
        KeyValue.newBuilder()
            .setKey(ByteString.copyFrom(entry.key()))
            .setModRevision(revision)
            .build();
    final Revision place = nextRevision();
    engine.append(place, true, tombstone);
    replace(entry, entry.withTombstone(place));
    events.appended(true, tombstone);
  }

  private void replace(@Nullable KeyEntry before, KeyEntry after) {
    store.changed(before, after);
    tree.replace(before, after);
  }

  private Revision nextRevision() {
    if (isOver || events.size() >= KeyEntry.SUB_MAX) {
      Invariant.check(!isOver, "write after the commit of revision %d", revision);
      Invariant.check(false, "too many changes in revision %d", revision);
    }
    return new Revision(revision, events.size());
  }

  @Override
  public List<Event> commit() {
    if (isOver) {
      Invariant.check(false, "revision %d committed twice", revision);
    }
    isOver = true;
    if (!events.isEmpty()) {
      store.publish(revision);
    }
    return events;
  }
}
