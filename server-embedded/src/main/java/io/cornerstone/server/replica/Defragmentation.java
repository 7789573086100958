package io.cornerstone.server.replica;

import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.env.StoreMeter;
import io.cornerstone.server.mvcc.Engine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Rewrites the store's files in small steps between commands, while reads and writes go on. A
 * running compaction ends first, so that removed revisions are not copied. Apply thread only.
 *
 * <p>A run also starts by itself near the quota. The store's own reclaiming is not enough there: it
 * advances only with writes, and leaves files that it estimates to be half alive.
 */
final class Defragmentation {
  private static final ServerLog log = ServerLog.of(Defragmentation.class);

  private final SerialExecutor executor;
  private final Replica replica;
  private final StoreSync storeSync;
  private final Compaction compaction;
  private final StoreMeter meter;
  private final Clock clock;
  private final long quotaBytes;
  private List<CompletableFuture<Void>> waiting = new ArrayList<>(); // For the next run.
  private List<CompletableFuture<Void>> served = List.of(); // By the current run.
  private Runnable afterEachRun = () -> {};
  private long startNanos;
  private long lastCompactRevision; // At the start of the last run.
  private long lastLiveBytes; // At its end.

  Defragmentation(ReplicaSeams seams, Replica replica, Compaction compaction, long quotaBytes) {
    this.quotaBytes = quotaBytes;
    this.executor = seams.apply();
    this.replica = replica;
    this.storeSync = seams.storeSync();
    this.compaction = compaction;
    this.meter = seams.meter().store();
    this.clock = seams.clock();
  }

  /**
   * Starts a run, or queues for the next one if one is active.
   *
   * @param done completed at the end of the run
   */
  void request(CompletableFuture<Void> done) {
    waiting.add(done);
    if (!isRunning()) {
      next();
    }
  }

  /** Sets what runs at the end of each run. */
  void afterEachRun(Runnable listener) {
    afterEachRun = listener;
  }

  /** Starts a run if the store nears its quota, and a compaction may have freed much of it. */
  void beginIfDue() {
    if (isRunning() || quotaBytes <= 0 || !mayHoldWaste()) {
      return;
    }
    final Engine engine = replica.stateMachine().engine();
    final long bytes = engine.sizeBytes();
    if (bytes <= quotaBytes / 4 * 3) {
      return;
    }
    // The estimate misses large dead values among small live ones, so growth counts as waste too.
    final long waste = bytes - Math.min(engine.liveBytes(), lastLiveBytes);
    if (waste > quotaBytes / 16) {
      beginNearLimit();
    }
  }

  /** Starts a run that no client has asked for. */
  void beginNearLimit() {
    log.info(
        "defragmenting near the quota or the memory budget: bytes={} quota-backend-bytes={}",
        replica.stateMachine().engine().sizeBytes(),
        quotaBytes);
    request(new CompletableFuture<>()); // The store logs a failure.
  }

  /** Whether revisions were compacted since the last run began. */
  boolean mayHoldWaste() {
    return replica.store().compactRevision() > lastCompactRevision;
  }

  /** A snapshot has replaced the store. It can contain compacted revisions. */
  void storeReplaced() {
    lastCompactRevision = 0;
  }

  boolean isRunning() {
    return !served.isEmpty();
  }

  private void next() {
    served = waiting;
    waiting = new ArrayList<>();
    if (!served.isEmpty()) {
      compaction.whenDone(this::begin);
    }
  }

  private void begin() {
    startNanos = clock.monotonicNanos();
    lastCompactRevision = replica.store().compactRevision();
    meter.defragmentBegan();
    replica.checkpoint();
    replica.stateMachine().engine().beginDefragment();
    executor.execute(this::step);
  }

  private void step() {
    try {
      // If a snapshot has replaced the engine, the new one has no run, and the step returns false.
      final Engine engine = replica.stateMachine().engine();
      if (engine.defragmentStep()) {
        scheduleStep(engine);
        return;
      }
      served.forEach(one -> one.complete(null));
    } catch (Engine.RewriteFailedException e) {
      served.forEach(one -> one.completeExceptionally(e));
    }
    lastLiveBytes = replica.stateMachine().engine().liveBytes();
    meter.defragmentEnded(clock.monotonicNanos() - startNanos);
    next();
    afterEachRun.run();
  }

  /** Continues after a sync if one is due, since the rewrite may wait for it. */
  private void scheduleStep(Engine engine) {
    if (engine.isSyncDue()) {
      storeSync.begin(engine, () -> executor.execute(this::step));
    } else {
      executor.execute(this::step);
    }
  }
}
