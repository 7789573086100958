package io.cornerstone.server.replica;

import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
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
  }

  /**
   * The writes that wait for room.
   *
   * @param cost of the largest one
   * @param revision at which the latest one was refused. Only older history is compacted for them,
   *     or one that can never fit would take the history of all later writes
   */
  private record Need(long cost, long revision) {}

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
    final long revision = replica.store().currentRevision();
    if (next(new Need(cost, revision)) instanceof RoomRule.GiveUp) {
      return false;
    }
    need = new Need(need == null ? cost : Math.max(cost, need.cost()), revision);
    advance();
    return true;
  }

  private void advance() {
    if (need == null) {
      return;
    }
    switch (next(need)) {
      case RoomRule.Proceed _, RoomRule.GiveUp _ -> need = null;
      case RoomRule.Hurry _ -> compaction.hurry();
      case RoomRule.Wait _ -> {}
      case RoomRule.Defragment _ -> defragmentation.beginNearLimit();
      case RoomRule.Compact(long revision) -> compact(revision);
    }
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
      var unused =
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
