package io.cornerstone.server.consensus;

import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.FailStop;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.Ready;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.wal.Wal;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the log on the disk thread, so that the raft thread does not wait for the disk. Steps that
 * arrive during a sync form the next batch, which has one sync. Steps are written, and their
 * callbacks run, in the order in which they arrived.
 *
 * <p>Committed entries are applied only when they are durable on this member too, although a quorum
 * has them on disk: the state machine must not be ahead of a log that can lose its tail.
 *
 * <p>Raft thread, unless stated otherwise. Only the disk thread accesses the log.
 */
final class LogWriter {
  private static final ServerLog log = ServerLog.of(LogWriter.class);
  private static final long SLOW_SYNC_NANOS = 1_000_000_000L;

  /**
   * Maximum number of steps that wait for a slow sync. Beyond it, steps that need no sync are
   * dropped. They carry messages, which peers request again, and commit indexes, which a restart
   * does not need.
   */
  static final int WAITING_MAX = 1000;

  /** An operation on the log. Disk thread. */
  private interface Action {
    void run(Wal wal) throws IOException;
  }

  /**
   * @param action null if there is nothing to write. An action that needs no sync writes a commit
   *     index and nothing else, so a later one replaces it.
   * @param after runs on the raft thread when this step and all before it are durable
   */
  private record Step(@Nullable Action action, boolean mustSync, Runnable after) {}

  /** Written entries, up to the last one that later writes have not replaced. */
  private static final class Span {
    private long lastIndex;

    Span(long lastIndex) {
      this.lastIndex = lastIndex;
    }
  }

  private final String memberName;
  private final Clock clock;
  private final Meter meter;
  private final FailStop failStop;
  private final SerialExecutor disk;
  private final Wal wal;
  private final Consumer<Runnable> raftThread;
  private final Consumer<List<Entry>> apply;
  private final Deque<Entry> committed = new ArrayDeque<>(); // But not durable here.
  private final Deque<Span> undurable = new ArrayDeque<>();
  private Deque<Step> waiting = new ArrayDeque<>(); // Empty while no batch runs.
  private @Nullable Action unsynced; // Needs no sync; written with the next batch.
  private volatile boolean isRunning; // A batch is with the disk thread.
  private boolean isHeld;
  private long syncStepsAdded;
  private long syncStepsDone;
  private long batchBeganNanos;
  private long lastBatchNanos;
  private long durableIndex; // Everything up to it that is in the log now is durable.

  /**
   * @param raftThread runs a task on the raft thread; called by the disk thread after each batch
   * @param apply receives committed entries, in order
   */
  LogWriter(
      String memberName,
      RaftSeams seams,
      SerialExecutor disk,
      Wal wal,
      long durableIndex,
      Consumer<Runnable> raftThread,
      Consumer<List<Entry>> apply) {
    this.memberName = memberName;
    this.clock = seams.clock();
    this.meter = seams.meter();
    this.failStop = seams.failStop();
    this.disk = disk;
    this.wal = wal;
    this.durableIndex = durableIndex;
    this.raftThread = raftThread;
    this.apply = apply;
  }

  /**
   * Writes the entries and the hard state of a Ready.
   *
   * @param after called when they are durable; at once if nothing needs a sync
   */
  void write(Ready ready, Runnable after) {
    final HardState hardState = ready.hardState();
    final List<Entry> entries = ready.entries();
    if (!entries.isEmpty()) {
      replacedFrom(entries.get(0).index());
      undurable.add(new Span(entries.getLast().index()));
    }
    add(
        new Step(
            hardState == null && entries.isEmpty() ? null : wal -> append(wal, hardState, entries),
            ready.mustSync(),
            () -> {
              if (!entries.isEmpty()) {
                durableIndex = Math.max(durableIndex, undurable.remove().lastIndex);
              }
              after.run();
            }));
    committed.addAll(ready.committed());
    applyDurable();
  }

  private void replacedFrom(long index) {
    durableIndex = Math.min(durableIndex, index - 1);
    undurable.forEach(span -> span.lastIndex = Math.min(span.lastIndex, index - 1));
  }

  private void append(Wal wal, @Nullable HardState hardState, List<Entry> entries)
      throws IOException {
    wal.append(hardState, entries);
    long bytes = 0;
    for (Entry entry : entries) {
      bytes += entry.data().size();
    }
    meter.logBytes(bytes);
  }

  /** Restarts the log after a snapshot that the store has durably. */
  void reset(SnapshotMeta start, HardState hardState) {
    final long index = start.last().index();
    replacedFrom(index + 1);
    committed.clear(); // The snapshot has them.
    add(new Step(wal -> wal.reset(start, hardState), true, () -> durableIndex = index));
  }

  /**
   * Removes the log up to {@code start}, which the store has durably.
   *
   * @param keptAfter the files with later entries stay until {@link #release(long)}
   */
  void compact(SnapshotMeta start, long keptAfter) {
    add(new Step(wal -> wal.compact(start, keptAfter), true, () -> {}));
  }

  /** Deletes the files that were kept for entries up to {@code index}. */
  void release(long index) {
    add(new Step(wal -> wal.release(index), true, () -> {}));
  }

  private void add(Step step) {
    syncStepsAdded += step.mustSync() ? 1 : 0;
    if (!isRunning && !step.mustSync()) {
      release(step);
    } else if (step.mustSync() || waiting.size() < WAITING_MAX) {
      waiting.add(step);
      startIfIdle();
    }
  }

  /** Completes a step that needs no sync, when all steps before it are durable. */
  private void release(Step step) {
    if (step.action() != null) {
      unsynced = step.action();
    }
    step.after().run();
  }

  private void startIfIdle() {
    if (!isRunning && !waiting.isEmpty()) {
      final Deque<Step> batch = waiting;
      waiting = new ArrayDeque<>();
      if (unsynced != null) {
        batch.addFirst(new Step(unsynced, false, () -> {}));
        unsynced = null;
      }
      isRunning = true;
      batchBeganNanos = clock.monotonicNanos();
      disk.execute(() -> run(batch));
    }
  }

  /** Disk thread. */
  private void run(Collection<Step> batch) {
    if (failStop.hasFailed()) {
      return;
    }
    try {
      final long before = clock.monotonicNanos();
      for (Step step : batch) {
        if (step.action() != null) {
          step.action().run(wal);
        }
      }
      meter.logWritten(clock.monotonicNanos() - before);
      sync();
      raftThread.accept(() -> done(batch));
      wal.rollIfFull(); // Now, since no caller waits for it.
    } catch (IOException | RuntimeException | Error e) {
      failStop.fail(e);
    }
  }

  private void sync() throws IOException {
    final long before = clock.monotonicNanos();
    wal.sync();
    final long took = clock.monotonicNanos() - before;
    meter.logSynced(took);
    if (took > SLOW_SYNC_NANOS) {
      log.warn("slow disk: member={} syncMillis={}", memberName, took / 1_000_000);
    }
  }

  private void done(Collection<Step> batch) {
    lastBatchNanos = clock.monotonicNanos() - batchBeganNanos;
    for (Step step : batch) {
      syncStepsDone += step.mustSync() ? 1 : 0;
      step.after().run();
    }
    applyDurable();
    while (!waiting.isEmpty() && !waiting.element().mustSync()) {
      release(waiting.remove());
    }
    isRunning = false;
    startIfIdle();
  }

  /**
   * Holds committed entries back, so that the state machine does not get far ahead of a slow disk.
   */
  void hold(boolean isHeld) {
    if (this.isHeld != isHeld) {
      this.isHeld = isHeld;
      applyDurable();
    }
  }

  boolean isHeld() {
    return isHeld;
  }

  /** Number of all steps so far that need a sync. */
  long syncStepsAdded() {
    return syncStepsAdded;
  }

  /** Number of those steps that are durable. */
  long syncStepsDone() {
    return syncStepsDone;
  }

  /** The time that the last finished batch took to be written and synced. */
  long lastBatchNanos() {
    return lastBatchNanos;
  }

  /** Whether the disk thread has no batch to write. Any thread. */
  boolean isIdle() {
    return !isRunning;
  }

  /** Number of steps that are not in a batch yet. */
  int waitingSteps() {
    return waiting.size() + (unsynced == null ? 0 : 1);
  }

  private void applyDurable() {
    if (isHeld || committed.isEmpty()) {
      return;
    }
    final List<Entry> ready = new ArrayList<>();
    while (!committed.isEmpty() && committed.element().index() <= durableIndex) {
      ready.add(committed.remove());
    }
    apply.accept(ready);
  }
}
