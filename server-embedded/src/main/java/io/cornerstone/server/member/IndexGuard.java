package io.cornerstone.server.member;

import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.consensus.ReadDispatcher;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.replica.ApplyLoop;
import io.cornerstone.server.replica.Replica;
import io.cornerstone.server.replica.RoomMaker;
import io.cornerstone.server.replica.Shortage;
import io.cornerstone.server.request.PendingRead;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Measures the index of a member, and makes room when it grows beyond the budget. If nothing can,
 * it raises NOSPACE. The writes may come through other members, whose budgets can be larger.
 */
final class IndexGuard implements RoomMaker.Host, MemoryBudget.History {
  /** The store indexes each 4 KiB of its files with 24 bytes. */
  private static final int FILE_BYTES_PER_HEAP_BYTE = 170;

  private static final int ENTRIES_PER_FILE_SIZE = 64;
  private static final ServerLog log = ServerLog.of(IndexGuard.class);

  private final MemberApi member;
  private final Replica replica;
  private final ReadDispatcher reads;
  private final MemoryBudget memory;
  private final MemberLimits limits;
  private final RoomMaker room;
  private final AtomicBoolean isChecking = new AtomicBoolean();
  private volatile long blockIndexBytes;
  private volatile long liveBytes; // What no compaction frees, as of the last entries.
  private long measuredIndex; // Apply thread only, like lastBytes.
  private long lastBytes;

  IndexGuard(MemberApi member, ApplyLoop apply, ReadDispatcher reads, MemberLimits limits) {
    this.member = member;
    this.replica = apply.replica();
    this.reads = reads;
    this.memory = limits.memory();
    this.limits = limits;
    this.room = apply.newRoomMaker(this);
    measureFiles();
    this.lastBytes = replica.applier().indexBytes();
    this.liveBytes = lastBytes - replica.store().historyIndexBytes();
  }

  /** Logs what the budget allows, with a warning if the stored keys already exceed it. */
  void logBudget(String name) {
    log.info(
        "memory budget allows about {} keys of 64 bytes: member={} {}={} index-bytes={} used={}",
        memory.indexBytes() / MvccStore.indexBytesPerKey(64),
        name,
        MemoryBudget.SETTING,
        memory.totalBytes(),
        memory.indexBytes(),
        bytes());
    if (isFull()) {
      log.warn(
          "the next write will {}: {}",
          limits.compactsWhenFull() && shortage(0) != Shortage.LIVE_KEYS
              ? "compact the history, or raise NOSPACE if none is left"
              : "raise NOSPACE, which lasts until `etcdctl alarm disarm`",
          memory.describeFullIndex(bytes()));
    }
  }

  /** Cheap enough for each request. Any thread. */
  long estimatedBytes() {
    return replica.applier().indexBytes() + blockIndexBytes;
  }

  /** Up to date if the index is full, since a defragmentation applies no entry. Any thread. */
  long bytes() {
    if (estimatedBytes() >= memory.indexBytes()) {
      measureFiles();
    }
    return estimatedBytes();
  }

  /** Called on the apply thread after some entries. */
  void applied() {
    final long keyBytes = replica.applier().indexBytes();
    final boolean hasGrown = keyBytes > lastBytes;
    lastBytes = keyBytes;
    liveBytes = keyBytes - replica.store().historyIndexBytes();
    if (replica.appliedIndex() - measuredIndex >= ENTRIES_PER_FILE_SIZE) {
      measuredIndex = replica.appliedIndex();
      measureFiles();
    }
    if (hasGrown && isFull() && !hasAlarm() && isChecking.compareAndSet(false, true)) {
      // A member that is catching up may not have applied the deletions that have made room.
      var _ =
          makeRoom(0)
              .thenCompose(isMakingRoom ->
                  isMakingRoom || !isFull()
                      ? CompletableFuture.completedFuture(null)
                      : raise(memory.describeFullIndex(bytes())))
              .whenComplete((raised, failure) -> isChecking.set(false)); // Growth tries again.
    }
  }

  /** See {@link MemberApi#makeRoom}. Any thread. */
  CompletableFuture<Boolean> makeRoom(long cost) {
    return reads
        .read(true, PendingRead.Place.APPLY, () -> makeSharedRoom(cost))
        .thenCompose(Function.identity());
  }

  /**
   * The members that share a budget are full together. All of them compact then, or one with little
   * history would lose it again and again.
   */
  private CompletableFuture<Boolean> makeSharedRoom(long cost) {
    final boolean wasFull = isFull();
    CompletableFuture<Boolean> any = CompletableFuture.completedFuture(room.makeRoom(cost));
    if (wasFull || isFull()) {
      for (MemoryBudget.History other : memory.otherHistories()) {
        final CompletableFuture<Boolean> answer = other.makeRoomForOthers();
        any = any.thenCompose(is -> is ? CompletableFuture.completedFuture(true) : answer);
      }
    }
    return any;
  }

  @Override
  public CompletableFuture<Boolean> makeRoomForOthers() {
    return reads
        .read(true, PendingRead.Place.APPLY, () -> !hasAlarm() && room.makeRoom(0))
        .exceptionally(_ -> historyBytes() > 0); // It can compact when it has a leader again.
  }

  @Override
  public long historyBytes() {
    return limits.compactsWhenFull() && !hasAlarm()
        ? Math.max(0, replica.applier().indexBytes() - liveBytes)
        : 0;
  }

  @Override
  public Shortage shortage(long cost) {
    if (!limits.fitsQuota(0, cost)) {
      return Shortage.QUOTA;
    }
    if (!isFull()) {
      // The quota only concerns the writes that come through this member, which have a cost.
      final long storeBytes = replica.stateMachine().engine().sizeBytes();
      return cost == 0 || limits.fitsQuota(storeBytes, cost) ? Shortage.NONE : Shortage.FILES;
    }
    final long keyBytes = replica.applier().indexBytes();
    final long othersHistory =
        memory.otherHistories().stream().mapToLong(MemoryBudget.History::historyBytes).sum();
    if (keyBytes - replica.store().historyIndexBytes() >= memory.indexBytes() + othersHistory) {
      return Shortage.LIVE_KEYS;
    }
    return keyBytes >= blockIndexBytes ? Shortage.INDEX : Shortage.FILES;
  }

  @Override
  public CompletableFuture<?> compact(long revision) {
    final CompactionRequest request = CompactionRequest.newBuilder().setRevision(revision).build();
    return member.propose(CommandKind.COMPACT, request, Identity.SERVER);
  }

  @Override
  public void gaveUp(long cost, long storeBytes) {
    if (cost > 0 && !limits.fitsQuota(storeBytes, cost)) {
      var _ = raise(limits.describeFullStore(storeBytes)); // If it fails, a write tries again.
    }
  }

  private void measureFiles() {
    blockIndexBytes = replica.stateMachine().engine().sizeBytes() / FILE_BYTES_PER_HEAP_BYTE;
  }

  private boolean isFull() {
    return bytes() >= memory.indexBytes();
  }

  private boolean hasAlarm() {
    return member.alarms().stream().map(AlarmMember::getAlarm).anyMatch(AlarmType.NOSPACE::equals);
  }

  private CompletableFuture<Void> raise(String reason) {
    if (hasAlarm()) {
      return CompletableFuture.completedFuture(null);
    }
    log.warn("raising NOSPACE: {}", reason);
    final AlarmRequest request =
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
            .setMemberID(member.raftStatus().memberId())
            .setAlarm(AlarmType.NOSPACE)
            .build();
    return member.propose(CommandKind.ALARM, request, Identity.SERVER).thenAccept(outcome -> {});
  }
}
