package io.cornerstone.server.consensus;

import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.replica.ApplyLoop;
import io.cornerstone.server.replica.StateSnapshot;
import io.cornerstone.server.store.DamagedStoreException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sends snapshots to followers that are too far behind. The log after a snapshot is kept while it
 * is being sent and for 30 seconds afterwards; otherwise the follower would need the next snapshot
 * at once. Raft thread, unless stated otherwise.
 */
final class SnapshotSender {
  private static final ServerLog log = ServerLog.of(SnapshotSender.class);
  private static final long HOLD_NANOS = Duration.ofSeconds(30).toNanos();

  /** Receives the result of a transfer. */
  interface Sent {
    void sent(long follower, SnapshotMeta meta, boolean delivered);
  }

  /** Keeps the log entries after an index. */
  private record Hold(long index, long untilNanos, boolean isDelivered) {}

  private final ApplyLoop apply;
  private final PeerNetwork peers;
  private final Clock clock;
  private final Sent onSent;
  private final Set<Long> underWay = new HashSet<>();
  private final TreeMap<Long, Hold> holds = new TreeMap<>();

  /**
   * @param onSent called on any thread
   */
  SnapshotSender(ApplyLoop apply, PeerNetwork peers, Clock clock, Sent onSent) {
    this.apply = apply;
    this.peers = peers;
    this.clock = clock;
    this.onSent = onSent;
  }

  void send(long follower, long term) {
    if (underWay.contains(follower)) {
      return;
    }
    final Hold last = holds.get(follower);
    if (last != null && last.isDelivered() && !isOver(follower, last, clock.monotonicNanos())) {
      log.warn(
          "a follower needs another snapshot, since more was written during the last one than the"
              + " log holds; write more slowly, or raise this member's memory budget: follower={}",
          Long.toHexString(follower));
    }
    underWay.add(follower);
    holds.put(follower, new Hold(apply.replica().appliedIndex(), Long.MAX_VALUE, false));
    apply.execute(() -> sendNow(follower, term));
  }

  void ended(long follower, boolean isDelivered) {
    underWay.remove(follower);
    holds.computeIfPresent(
        follower,
        (f, hold) -> new Hold(hold.index(), clock.monotonicNanos() + HOLD_NANOS, isDelivered));
  }

  /** Followers need the log after these indexes. {@link LogRetention} limits how much is kept. */
  List<Long> heldIndexes() {
    final long now = clock.monotonicNanos();
    holds.entrySet().removeIf(hold -> isOver(hold.getKey(), hold.getValue(), now));
    return holds.values().stream().map(Hold::index).toList();
  }

  /** The index of a follower's current or recent snapshot; {@link Long#MAX_VALUE} if none. */
  long heldIndex(long follower) {
    final Hold hold = holds.get(follower);
    return hold == null || isOver(follower, hold, clock.monotonicNanos())
        ? Long.MAX_VALUE
        : hold.index();
  }

  private boolean isOver(long follower, Hold hold, long nowNanos) {
    return !underWay.contains(follower) && hold.untilNanos() - nowNanos < 0;
  }

  /** Apply thread. */
  private void sendNow(long follower, long term) {
    final StateSnapshot snapshot = StateSnapshot.take(apply.replica().stateMachine());
    final SnapshotMeta meta = snapshot.meta();
    log.info(
        "sending snapshot: follower={} term={} index={}",
        Long.toHexString(follower),
        term,
        meta.last().index());
    peers
        .sendSnapshot(follower, term, snapshot)
        .whenComplete(
            (stored, failure) -> {
              if (failure != null) {
                log.warn(
                    "snapshot not delivered: follower={} reason={}",
                    Long.toHexString(follower),
                    failure.toString());
              }
              if (failure instanceof DamagedStoreException damage) {
                apply.execute(() -> stopFor(damage));
              }
              onSent.sent(follower, meta, failure == null);
            });
  }

  /** Stops this member, since it cannot read its own data. */
  private static void stopFor(DamagedStoreException damage) {
    throw new UncheckedIOException(damage);
  }
}
