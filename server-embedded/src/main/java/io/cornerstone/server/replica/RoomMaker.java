package io.cornerstone.server.replica;

import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.refusal.RefusedException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Makes room for refused writes, in the steps of {@link RoomRule}. The end of each step starts the
 * next one, so the work does not depend on how soon a client repeats its write. Apply thread only.
 *
 * <p>Each member acts on its own limits, whether it leads or not. The compaction is an ordinary
 * command, and so takes the history from all members.
 */
public final class RoomMaker {
  private static final ServerLog log = ServerLog.of(RoomMaker.class);

  /** What a room maker asks of its member. */
  public interface Host {
    /** What the member lacks now for a write that adds {@code cost} bytes to the store. */
    Shortage shortage(long cost);

    /** Proposes a compaction. Completes when this member has applied it. */
    CompletableFuture<?> compact(long revision);

    /**
     * Nothing more can be done for a write. Later writes may have added new history, so its
     * repetition would not find that out.
     *
     * @param storeBytes the size of the store when the write was refused, without the history
     */
    void gaveUp(long cost, long storeBytes);
  }

  /**
   * The largest write that waits for room, at its first refusal.
   *
   * @param revision only older history is compacted for it, or one that can never fit would take
   *     the history of all later writes
   * @param appendedBytes see {@link Engine#appendedBytes}
   */
  private record Need(long cost, long revision, long appendedBytes) {}

  private final SerialExecutor executor;
  private final Replica replica;
  private final Compaction compaction;
  private final Defragmentation defragmentation;
  private final ReplicaOptions options;
  private final Host host;
  private @Nullable Need need;
  private boolean isProposing;

  RoomMaker(
      SerialExecutor executor,
      Replica replica,
      Compaction compaction,
      Defragmentation defragmentation,
      ReplicaOptions options,
      Host host) {
    this.executor = executor;
    this.replica = replica;
    this.compaction = compaction;
    this.defragmentation = defragmentation;
    this.options = options;
    this.host = host;
    compaction.afterEachRun(this::advance);
    defragmentation.afterEachRun(this::advance);
  }

  /**
   * Begins to make room for a write, if it needs any.
   *
   * @return false if the write does not fit, and nothing can make room for it
   */
  public boolean makeRoom(long cost) {
    final Need latest = new Need(cost, replica.store().currentRevision(), engine().appendedBytes());
    if (next(latest) instanceof RoomRule.GiveUp) {
      return false;
    }
    if (need == null || cost > need.cost()) {
      need = latest;
    }
    advance();
    return true;
  }

  /** A snapshot has replaced the store, so the next refused write begins anew. */
  void storeReplaced() {
    need = null;
  }

  private void advance() {
    if (need == null) {
      return;
    }
    switch (next(need)) {
      case RoomRule.Proceed _ -> need = null;
      case RoomRule.GiveUp _ -> giveUp(need);
      case RoomRule.Hurry _ -> compaction.hurry();
      case RoomRule.Wait _ -> {}
      case RoomRule.Defragment _ -> defragmentation.beginNearLimit();
      case RoomRule.Compact(long revision) -> compact(revision);
    }
  }

  private void giveUp(Need unmet) {
    need = null;
    final long laterBytes = engine().appendedBytes() - unmet.appendedBytes();
    host.gaveUp(unmet.cost(), engine().sizeBytes() - laterBytes);
  }

  private Engine engine() {
    return replica.stateMachine().engine();
  }

  private RoomRule.Next next(Need wanted) {
    final MvccStore store = replica.store();
    return RoomRule.next(
        new RoomRule.Facts(
            host.shortage(wanted.cost()),
            store.isCompacting(),
            defragmentation.isRunning(),
            defragmentation.mayHoldWaste(),
            store.oldestRevision(),
            options.compactsWhenFull() ? Math.min(store.historyEnd(), wanted.revision()) : 0,
            store.currentRevision()));
  }

  private void compact(long revision) {
    if (hasAlarm()) {
      need = null; // Room would let no write pass, and the operator may prefer a higher limit.
    } else if (!isProposing) {
      isProposing = true;
      var _ =
          host.compact(revision)
              .whenComplete((_, failure) -> executor.execute(() -> proposed(revision, failure)));
    }
  }

  private boolean hasAlarm() {
    return replica.applier().alarms().stream()
        .map(AlarmMember::getAlarm)
        .anyMatch(kind -> kind == AlarmType.NOSPACE || kind == AlarmType.CORRUPT);
  }

  private void proposed(long revision, @Nullable Throwable failure) {
    isProposing = false;
    final Throwable cause = failure == null ? null : Completions.unwrap(failure);
    if (cause == null) {
      log.warn(
          "compacted the older half of the history, since the store or the index is full; writes"
              + " wait for the room, which a shorter auto-compaction-retention avoids: member={}"
              + " revision={}",
          options.memberName(),
          revision);
    } else if (!isCompactedAlready(cause)) {
      log.warn(
          "compaction of a full store failed: member={} revision={} reason={}",
          options.memberName(),
          revision,
          cause.getMessage());
      need = null; // The next write tries again.
    }
    advance();
  }

  private static boolean isCompactedAlready(Throwable failure) {
    return failure instanceof RefusedException refused && refused.error() == EtcdError.COMPACTED;
  }
}
