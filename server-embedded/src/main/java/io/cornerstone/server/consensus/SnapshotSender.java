package io.cornerstone.server.consensus;

import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.replica.ApplyLoop;
import io.cornerstone.server.replica.StateSnapshot;
import io.cornerstone.server.store.DamagedStoreException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Sends snapshots to followers that are too far behind. Raft thread, unless stated otherwise. */
final class SnapshotSender {
  private static final ServerLog log = ServerLog.of(SnapshotSender.class);

  /** Receives the result of a transfer. */
  interface Sent {
    void sent(long follower, SnapshotMeta meta, boolean delivered);
  }

  /**
   * @param index the snapshot has at least the entries up to here
   * @param aborted completes if the transfer is to be given up
   */
  private record Transfer(long index, CompletableFuture<Void> aborted) {}

  private final ApplyLoop apply;
  private final PeerNetwork peers;
  private final Sent onSent;
  private final Map<Long, Transfer> underWay = new HashMap<>();

  /**
   * @param onSent called on any thread
   */
  SnapshotSender(ApplyLoop apply, PeerNetwork peers, Sent onSent) {
    this.apply = apply;
    this.peers = peers;
    this.onSent = onSent;
  }

  void send(long follower, long term) {
    final Transfer transfer =
        new Transfer(apply.replica().appliedIndex(), new CompletableFuture<>());
    if (underWay.putIfAbsent(follower, transfer) == null) {
      apply.execute(() -> sendNow(follower, term, transfer));
    }
  }

  void ended(long follower) {
    underWay.remove(follower);
  }

  boolean isUnderWay(long follower) {
    return underWay.containsKey(follower);
  }

  /** The index of the snapshot that is under way; {@link Long#MAX_VALUE} if there is none. */
  long indexFor(long follower) {
    final Transfer transfer = underWay.get(follower);
    return transfer == null ? Long.MAX_VALUE : transfer.index();
  }

  /** Lets the transfer to a follower fail, if there is one. */
  void abort(long follower) {
    final Transfer transfer = underWay.get(follower);
    if (transfer != null) {
      transfer.aborted().complete(null);
    }
  }

  /** Apply thread. */
  private void sendNow(long follower, long term, Transfer transfer) {
    final StateSnapshot snapshot = StateSnapshot.take(apply.replica().stateMachine());
    final SnapshotMeta meta = snapshot.meta();
    log.info(
        "sending snapshot: follower={} term={} index={}",
        Long.toHexString(follower),
        term,
        meta.last().index());
    final CompletableFuture<Void> sent = peers.sendSnapshot(follower, term, snapshot);
    var _ = transfer.aborted().thenRun(() -> sent.cancel(false));
    sent.whenComplete((stored, failure) -> {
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
