package io.cornerstone.server.store;

import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.Revision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Releases the space of dead revisions: copies the live changes of adjacent sealed segments to one
 * new file, which then replaces them. Segments without live changes become a file of about a
 * hundred bytes, which is later merged with its neighbours, so the number of files stays bounded.
 *
 * <p>Dropped revisions must not reappear after a crash. Therefore a revision is dropped only if the
 * commit after its death is durable and a later durable commit mark confirms it. No segment is
 * rewritten before the active one is durable, because the small maps are needed from the last
 * sealed segment until then. Each copied change is verified and counted.
 *
 * <p>A tombstone must outlive the older versions of its key: if it were dropped while an earlier
 * segment still holds such a version, the key would reappear at the next open. Older versions are
 * marked dead first, so an earlier segment without marks has none. Until no earlier segment has
 * dead revisions, a tombstone is held back and counts as live.
 *
 * <p>If writing the new file fails, for example because the disk is full, the rewrite is abandoned
 * and the file deleted. No data is lost, and the next attempt uses another file, because a file
 * must not be used after a failed sync.
 *
 * <p>The writer thread copies in bounded steps. Meanwhile the sync thread syncs the new file, and
 * seals and renames it when everything is copied. Then the writer thread replaces the sources.
 */
final class Reclaimer {
  /** Replaces segments by a new one. */
  interface Replacement {
    void replace(List<Segment> sources, Segment target);
  }

  /** This many small adjacent segments are merged even if they contain nothing dead. */
  private static final int SMALL_NEIGHBOURS = 8;

  /** Steps to skip after a failure; a few minutes of commits. */
  private static final int REST_STEPS = 1000;

  /** Unsynced bytes of the new file after which a sync is due. */
  private static final long SYNC_BYTES = 1 << 20;

  /** Copying pauses while more than this much of the new file is not durable. */
  private static final long UNSYNCED_BYTES_MAX = 8 << 20;

  private static final ServerLog log = ServerLog.of(Reclaimer.class);

  /** Writing the new file failed. The sources are intact. */
  private static final class OutputFailedException extends IOException {
    private static final long serialVersionUID = 1;

    private final IOException failure;

    OutputFailedException(IOException failure) {
      super(failure);
      this.failure = failure;
    }
  }

  /** An operation on the new file. */
  private interface OutputAction {
    void run() throws IOException;
  }

  private static void output(OutputAction action) throws OutputFailedException {
    try {
      action.run();
    } catch (IOException e) {
      throw new OutputFailedException(e);
    }
  }

  private final SegmentFiles files;
  private final SegmentEngine.Options options;
  private final Replacement replacement;
  private volatile @Nullable Job job; // Only the writer thread changes it.
  private int restSteps;

  // During a defragmentation: the remaining range of segment numbers.
  private long thoroughFrom;
  private long thoroughUntil;
  private @Nullable IOException thoroughFailure;

  Reclaimer(SegmentFiles files, SegmentEngine.Options options, Replacement replacement) {
    this.files = files;
    this.options = options;
    this.replacement = replacement;
  }

  /**
   * Does about {@code budgetBytes} of work at most.
   *
   * @param safeNumber the last commit that cannot be lost any more
   * @return whether more can be done now
   */
  boolean step(Segments now, long safeNumber, long budgetBytes) throws IOException {
    try {
      return stepOrGiveUp(now, safeNumber, budgetBytes);
    } catch (OutputFailedException e) {
      giveUp(e.failure);
      return false;
    }
  }

  private boolean stepOrGiveUp(Segments now, long safeNumber, long budgetBytes) throws IOException {
    Job current = job;
    if (current == null) {
      if (restSteps > 0 && !isThorough()) {
        restSteps--;
        return false;
      }
      if (now.active().durableEnd() == 0) {
        return false; // The small maps are still read from the last sealed segment.
      }
      letDrop(now);
      List<Segment> row = isThorough() ? chooseThorough(now, safeNumber) : choose(now, safeNumber);
      if (row.isEmpty()) {
        return false;
      }
      current = new Job(row, hasDeadBefore(now, row.get(0)));
      job = current;
    }
    return work(current, budgetBytes);
  }

  private boolean work(Job current, long budgetBytes) throws IOException {
    current.checkOutput();
    if (current.isWhole) {
      install(current);
      return true;
    }
    if (current.isCopied || current.unsyncedBytes() > UNSYNCED_BYTES_MAX) {
      return false; // The sync thread must catch up first.
    }
    current.copy(budgetBytes);
    return !current.isCopied;
  }

  private void install(Job done) throws IOException {
    Segment target = files.openSealed(done.target);
    Invariant.check(
        target.changes() == done.output.segment().changes(), "a rewritten segment lost changes");
    target.holdBack(done.output.segment());
    done.output.segment().release();
    job = null;
    replacement.replace(done.row, target);
    for (Revision revision : done.lateMarks) {
      target.markDead(revision, done.lateMarkNumber);
    }
  }

  private void giveUp(IOException failure) throws IOException {
    log.warn("rewriting segments was given up: reason={}", failure.getMessage());
    final Job failed = job;
    job = null;
    restSteps = REST_STEPS;
    if (isThorough()) {
      thoroughFailure = failure;
      thoroughUntil = 0;
    }
    if (failed != null) {
      files.discard(failed.output.segment());
    }
  }

  /** Starts to rewrite all segments up to this number that become smaller by it. */
  void beginThorough(long lastNumber) {
    thoroughFrom = 1;
    thoroughUntil = lastNumber;
    thoroughFailure = null;
  }

  /** Whether {@link #sync} should be called now. Any thread. */
  boolean isSyncDue() {
    Job current = job;
    return current != null && current.isSyncDue();
  }

  /**
   * Syncs the new file, and seals it if everything is copied. One thread at a time; the writer may
   * continue or close the store meanwhile.
   */
  void sync() throws IOException {
    Job current = job;
    if (current == null || !current.output.segment().tryAcquire()) {
      return;
    }
    try {
      current.sync();
    } finally {
      current.output.segment().release();
    }
  }

  private boolean isThorough() {
    return thoroughUntil > 0;
  }

  /**
   * Whether the rewrite started by {@link #beginThorough} is unfinished.
   *
   * @throws Engine.RewriteFailedException once, if it was abandoned
   */
  boolean isThoroughLeft() {
    IOException failure = thoroughFailure;
    if (failure != null) {
      thoroughFailure = null;
      throw new Engine.RewriteFailedException(failure);
    }
    return isThorough();
  }

  /** The next adjacent segments that fit into one file; empty at the end. */
  private List<Segment> chooseThorough(Segments now, long safeNumber) {
    List<Segment> row = new ArrayList<>();
    long live = 0;
    for (Segment segment : now.sealed()) {
      if (segment.name.first() < thoroughFrom || segment.name.last() > thoroughUntil) {
        continue;
      }
      long more = segment.liveBytes();
      boolean fits = row.isEmpty() || live + more <= options.segmentBytes();
      boolean joins = segment.lastMarkNumber() <= safeNumber;
      if (!joins || !fits) {
        if (isSmallerAfterwards(row)) {
          break;
        }
        row.clear();
        live = 0;
      }
      if (joins) {
        row.add(segment);
        live += more;
      }
    }
    if (!isSmallerAfterwards(row)) {
      thoroughUntil = 0;
      return List.of();
    }
    thoroughFrom = row.getLast().name.last() + 1;
    return row;
  }

  private static boolean isSmallerAfterwards(List<Segment> row) {
    return row.size() > 1 || row.stream().anyMatch(Segment::hasWaste);
  }

  private static boolean hasDeadBefore(Segments now, Segment first) {
    return now.sealed().stream().takeWhile(segment -> segment != first).anyMatch(Segment::hasDead);
  }

  /** Releases held back tombstones that have no dead revisions before them. */
  private static void letDrop(Segments now) {
    for (Segment segment : now.sealed()) {
      segment.letDrop();
      if (segment.hasDead()) {
        return;
      }
    }
  }

  /** Called when a revision is marked dead, which may already have been copied. */
  void markedDead(Segment segment, Revision revision, long commitNumber) {
    Job current = job;
    if (current != null && current.row.contains(segment)) {
      current.late(revision, commitNumber);
    }
  }

  /** Stops. The unfinished file is deleted when the store is opened. */
  void close() {
    if (job != null) {
      job.output.segment().release();
      job = null;
    }
  }

  private List<Segment> choose(Segments now, long safeNumber) {
    List<Segment> row = new ArrayList<>();
    long live = 0;
    for (Segment segment : now.sealed()) {
      long more = segment.liveBytes();
      boolean joins = segment.lastMarkNumber() <= safeNumber && isWorthJoining(segment);
      if (!row.isEmpty() && (!joins || live + more > options.segmentBytes())) {
        if (isWorthwhile(row)) {
          return row;
        }
        row.clear();
        live = 0;
      }
      if (joins) {
        row.add(segment);
        live += more;
      }
    }
    return !row.isEmpty() && isWorthwhile(row) ? row : List.of();
  }

  private boolean isWorthJoining(Segment segment) {
    return isSparse(segment) || segment.liveBytes() <= options.segmentBytes() / SMALL_NEIGHBOURS;
  }

  private boolean isWorthwhile(List<Segment> row) {
    return row.size() >= SMALL_NEIGHBOURS || row.stream().anyMatch(this::isSparse);
  }

  private boolean isSparse(Segment segment) {
    return segment.liveBytes() < segment.fileBytes() * options.liveShareMin();
  }

  /** The rewrite of adjacent segments to one new file. */
  private final class Job {
    final List<Segment> row;
    final SegmentWriter output;
    final Set<Revision> lateMarks = new TreeSet<>();
    long lateMarkNumber;
    private final SegmentName target;
    private final boolean keepsTombstones;
    private int source;
    private Revision from = new Revision(Long.MIN_VALUE, 0);
    private long seen; // Changes of the current source.
    private volatile long syncedBytes;

    // Set by the writer thread: the output is complete.
    private volatile boolean isCopied;

    // Set by the sync thread: the output is durable under its name, or has failed. A failed sync is
    // never retried, because the system reports the failure only once.
    private volatile boolean isWhole;
    private volatile @Nullable IOException outputFailure;

    Job(List<Segment> row, boolean keepsTombstones) throws IOException {
      this.row = List.copyOf(row);
      this.keepsTombstones = keepsTombstones;
      int generation = row.stream().mapToInt(s -> s.name.generation()).max().orElse(0) + 1;
      long last = row.getLast().name.last();
      this.target = new SegmentName(row.get(0).name.first(), last, generation);
      this.output = create(target);
    }

    void late(Revision revision, long commitNumber) {
      lateMarks.add(revision);
      lateMarkNumber = commitNumber;
    }

    void copy(long budgetBytes) throws IOException {
      Step step = new Step(budgetBytes);
      while (source < row.size()) {
        Segment segment = row.get(source);
        if (!segment.scan(from, segment.end(), step.of(segment))) {
          output(output::flush);
          return;
        }
        if (seen != segment.changes()) {
          throw segment.damaged(
              segment.end(), "found " + seen + " changes of " + segment.changes());
        }
        source++;
        seen = 0;
      }
      output(output::flush);
      isCopied = true;
    }

    private SegmentWriter create(SegmentName name) throws OutputFailedException {
      try {
        return files.create(name, files.temporaryPath(name));
      } catch (IOException e) {
        throw new OutputFailedException(e);
      }
    }

    long unsyncedBytes() {
      return output.segment().fileBytes() - syncedBytes;
    }

    boolean isSyncDue() {
      return !hasEnded() && (isCopied || unsyncedBytes() >= SYNC_BYTES);
    }

    private boolean hasEnded() {
      return isWhole || outputFailure != null;
    }

    void checkOutput() throws OutputFailedException {
      IOException failure = outputFailure;
      if (failure != null) {
        throw new OutputFailedException(failure);
      }
    }

    void sync() throws IOException {
      if (hasEnded()) {
        return;
      }
      boolean isLast = isCopied;
      long bytes = output.segment().fileBytes();
      try {
        if (isLast) {
          output.writeHeader();
          output.seal();
        } else {
          output.segment().file().sync();
        }
      } catch (IOException e) {
        outputFailure = e;
        return;
      }
      syncedBytes = bytes;
      if (isLast) {
        files.disk().rename(files.temporaryPath(target), files.path(target));
        files.disk().syncDirectory(files.directory());
        isWhole = true;
      }
    }

    /** Bounds one step. */
    private final class Step {
      private long budget;

      Step(long budget) {
        this.budget = budget;
      }

      Segment.RecordVisitor of(Segment segment) {
        return (bytes, at, length) -> {
          if (budget <= 0) {
            from = Records.revisionOf(bytes, at);
            return false;
          }
          budget -= length;
          seen++;
          Revision revision = Records.revisionOf(bytes, at);
          boolean isDead =
              segment.isDead(revision.main(), revision.sub()) && !lateMarks.contains(revision);
          boolean isHeldBack =
              isDead && keepsTombstones && Records.type(bytes, at) == Records.TOMBSTONE;
          if (!isDead || isHeldBack) {
            output(() -> output.copyChange(bytes, at, length));
          }
          if (isHeldBack) {
            output.segment().markDead(revision, 0);
          }
          return true;
        };
      }
    }
  }
}
