package io.cornerstone.server.consensus;

import io.cornerstone.server.env.Stall;
import io.cornerstone.server.raft.RaftStatus;
import io.cornerstone.server.replica.ApplyLoop;
import io.cornerstone.server.replica.StoreSync;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Measures how long the work of this member has been waiting for its log, its apply thread and the
 * sync of its store. {@link StallWatch} decides from these times whether the member is stalled.
 * Only the raft thread uses this class.
 *
 * <p>Each kind of work has a counter of begun jobs and one of finished jobs. At each tick, a {@link
 * WaitTimer} derives from them how long the oldest unfinished job has waited. This class reads only
 * counters, so a thread that hangs cannot block it. It reports three main times:
 *
 * <ul>
 *   <li>{@link #longestNanos} is the longest wait of any unfinished job. It decides whether the
 *       member is stalled.
 *   <li>{@link #delayNanos} counts only the waits that clients notice. It decides whether a stalled
 *       member may withdraw.
 *   <li>{@link #paceNanos} counts the waits for the log and the apply thread, including those that
 *       have ended recently. A stalled member asks the other voters for this time, to find out
 *       whether they are faster.
 * </ul>
 *
 * <p>Suppose that a deletion in the log has hung for 5 s, and an entry has waited behind it for 2
 * s. The longest wait and the pace are then 5 s, and the delay is 2 s.
 */
final class OwnWaits {
  /**
   * The sync of the store and the installation of a snapshot can take long on a healthy member. So
   * their waits are divided by this factor: with a limit of 3 s, they are a stall only after 30 s.
   * A higher factor would tolerate slower disks, and notice a hang later.
   */
  private static final int LONG_JOB_FACTOR = 10;

  /** A wait for the log or the apply thread, and the time of the tick that has measured it. */
  private record Peak(long waitNanos, long atNanos) {}

  private final LogWriter writer;
  private final ApplyLoop apply;
  private final StoreSync storeSync;
  private final long windowNanos;
  private final WaitTimer logSteps = new WaitTimer();
  private final WaitTimer appended = new WaitTimer();
  private final WaitTimer committed = new WaitTimer();
  private final WaitTimer applyTasks = new WaitTimer();
  private final WaitTimer storeSyncs = new WaitTimer();

  /** The waits within the window that no later wait has reached. The first is the longest. */
  private final Deque<Peak> peaks = new ArrayDeque<>();

  /** The sum of the elapsed times of all ticks. */
  private long nowNanos;

  /** The wait of the oldest unfinished step of the log that needs a sync. */
  private long logNanos;

  /** The wait of the oldest entry that is appended and not yet applied. */
  private long entryNanos;

  private long applyNanos;
  private long storeNanos;
  private long stepsDone;
  private long lastWriteEndNanos;

  /**
   * @param windowNanos how long a wait that has ended still counts for {@link #paceNanos}
   */
  OwnWaits(LogWriter writer, ApplyLoop apply, StoreSync storeSync, long windowNanos) {
    this.writer = writer;
    this.apply = apply;
    this.storeSync = storeSync;
    this.windowNanos = windowNanos;
  }

  /** Reads the counters, and advances all waits by the time since the last tick. */
  void tick(RaftStatus status, long elapsedNanos) {
    final long slowly = elapsedNanos / LONG_JOB_FACTOR;
    final long ofApply = apply.isReplacing() ? slowly : elapsedNanos;
    final long applied = apply.replica().appliedIndex();
    nowNanos += elapsedNanos;
    logNanos = logSteps.tick(writer.syncStepsAdded(), writer.syncStepsDone(), elapsedNanos);
    entryNanos = appended.tick(status.lastIndex(), applied, elapsedNanos);
    // The apply thread can also hang while no entry waits, for example in a checkpoint.
    applyNanos =
        Math.max(
            committed.tick(status.commitIndex(), applied, ofApply),
            applyTasks.tick(apply.expiriesBegun(), apply.expiriesDone(), ofApply));
    storeNanos = storeSyncs.tick(storeSync.begun(), storeSync.done(), slowly);
    recordPeak(Math.max(logNanos, applyNanos));
    if (stepsDone != writer.syncStepsDone()) {
      stepsDone = writer.syncStepsDone();
      lastWriteEndNanos = nowNanos;
    }
  }

  /**
   * Maintains the maximum over a sliding window. A wait is dropped when it is too old, or when a
   * later wait is at least as long, since it can never be the maximum again.
   */
  private void recordPeak(long waitNanos) {
    while (!peaks.isEmpty() && peaks.getLast().waitNanos() <= waitNanos) {
      peaks.removeLast();
    }
    while (!peaks.isEmpty() && nowNanos - peaks.getFirst().atNanos() > windowNanos) {
      peaks.removeFirst();
    }
    if (waitNanos > 0) {
      peaks.add(new Peak(waitNanos, nowNanos));
    }
  }

  /** Returns the wait of the oldest unfinished job, in which long jobs count with a tenth. */
  long longestNanos() {
    return Math.max(logNanos, Math.max(applyNanos, storeNanos));
  }

  /**
   * Returns the longest wait that clients notice. A sync of the store or a cut of the log does not
   * count until an entry waits behind it.
   */
  long delayNanos() {
    // The log delays clients only for as long as both a step of the log and an entry have waited.
    return Math.max(applyNanos, Math.min(logNanos, entryNanos));
  }

  /**
   * Returns the wait of the oldest write to the log. It is 0 as soon as all writes have ended, also
   * between two ticks.
   */
  long logNanos() {
    return writer.syncStepsAdded() == writer.syncStepsDone() ? 0 : logNanos;
  }

  /** Returns the time that the last finished write to the log took. */
  private long lastWriteNanos() {
    return writer.lastBatchNanos();
  }

  /**
   * Returns the longest recent wait for the log or the apply thread.
   *
   * <p>A slow disk is still slow while it has nothing to do. So after its end, the last write
   * counts for twice as long as it took. Suppose that this member and another one begin to write an
   * entry together, and this member needs 4 s. From then until second 12, it reports at least 4 s.
   * If the other member still waits by then, it really is three times slower, which is what {@link
   * StallWatch} requires for a withdrawal.
   */
  long paceNanos() {
    final long last = nowNanos - lastWriteEndNanos <= 2 * lastWriteNanos() ? lastWriteNanos() : 0;
    return Math.max(last, peaks.isEmpty() ? 0 : peaks.getFirst().waitNanos());
  }

  /** Returns what the job of {@link #longestNanos} waits for. */
  Stall.Cause cause() {
    if (logNanos == longestNanos()) {
      return Stall.Cause.LOG;
    }
    return writer.isHeld() || storeNanos > applyNanos ? Stall.Cause.STORE : Stall.Cause.APPLY;
  }
}
