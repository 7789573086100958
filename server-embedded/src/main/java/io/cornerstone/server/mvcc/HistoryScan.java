package io.cornerstone.server.mvcc;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads past events, one revision at a time. Every revision from the compact revision on has at
 * least one change, so a gap means that a compaction has overtaken the scan. The events of a
 * revision are passed on only if the revision was not compacted after they were all read. The
 * visitor has therefore received complete revisions, even if the scan ends with COMPACTED. The
 * exception is a revision that is too large to hold, such as the deletion of many keys.
 */
final class HistoryScan implements Engine.ChangeVisitor {
  private static final int PENDING_BYTES_MAX = 2 << 20;

  private final MvccStore store;
  private final MvccStore.EventVisitor visitor;
  private final int revisionsMax;
  private final List<Event> pending = new ArrayList<>();
  private long pendingBytes;
  private boolean hasBegun; // The revision has events, which may have been passed on.
  // The revision of the pending events, or the next one expected.
  private long next;
  private int visited;
  private boolean isOvertaken;
  private boolean isInVisitor;

  HistoryScan(
      MvccStore store, MvccStore.EventVisitor visitor, int revisionsMax, long firstRevision) {
    this.store = store;
    this.visitor = visitor;
    this.revisionsMax = revisionsMax;
    this.next = firstRevision;
  }

  /** Visits the revisions up to {@code until}. Returns the last one that was visited completely. */
  long run(Engine engine, long until) {
    try {
      engine.scan(new Revision(next, 0), new Revision(until + 1, 0), this);
      flush();
    } catch (Engine.ClosedEngineException e) {
      throw e;
    } catch (RuntimeException e) {
      // Revisions below the compact revision can disappear during the scan.
      if (isInVisitor || store.compactRevision() <= next) {
        throw e;
      }
      isOvertaken = true;
    }
    if (!isOvertaken && next <= until && isEmptyBeginning()) {
      next++;
    }
    if (isOvertaken || (visited < revisionsMax && next <= until)) {
      Invariant.check(store.compactRevision() > next, "revision %d has no changes", next);
      throw new RefusedException(EtcdError.COMPACTED);
    }
    return next - 1;
  }

  @Override
  public boolean visit(Engine.Change change) {
    final long main = change.revision().main();
    if (main > next) {
      flush();
    }
    if (isOvertaken || visited >= revisionsMax) {
      return false;
    }
    if (main == next + 1 && isEmptyBeginning()) {
      next++;
    }
    if (main != next) {
      isOvertaken = true;
      return false;
    }
    if (change.kv().getKey().isEmpty()) {
      return true; // Not a client's change: restoring a snapshot with a raised revision writes it.
    }
    pending.add(change.event());
    hasBegun = true;
    pendingBytes += MvccStore.EVENT_BYTES + change.kv().getSerializedSize();
    if (pendingBytes > PENDING_BYTES_MAX) {
      passOn();
    }
    return !isOvertaken;
  }

  /**
   * The compact revision can lack changes in a store restored from a snapshot file: if the restore
   * raised the revision, or if the snapshot was compacted by an etcd that drops tombstones of the
   * compact revision.
   */
  private boolean isEmptyBeginning() {
    return !hasBegun && visited == 0 && store.compactRevision() == next;
  }

  private void flush() {
    if (!hasBegun || isOvertaken) {
      return;
    }
    passOn();
    if (!isOvertaken) {
      hasBegun = false;
      visited++;
      next++;
    }
  }

  private void passOn() {
    if (store.compactRevision() > next) {
      isOvertaken = true;
      return;
    }
    isInVisitor = true;
    pending.forEach(visitor::visit);
    isInVisitor = false;
    pending.clear();
    pendingBytes = 0;
  }
}
