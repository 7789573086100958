package io.cornerstone.server.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.Revision;
import io.cornerstone.server.raft.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The revision store on disk: a log in segment files, described in {@code
 * docs/internals/store-format.md}.
 *
 * <p>All changes are appended to the active segment. When it is full, the writer starts the next
 * one with a copy of the small maps, so that older segments are only needed for their changes.
 * {@link Durability} syncs and seals the full segment on another thread. {@link Reclaimer} copies
 * the live changes of old segments to new files to release their space.
 *
 * <p>Heap usage: the sparse index (24 bytes per 4 KiB of changes), a cache of blocks with a fixed
 * size, the newest 512 KiB, buffered changes, the small maps, and the marks of dead revisions that
 * were not reclaimed yet.
 *
 * <p>One thread writes. Any thread can read, create a {@link #view} and query the sizes. A separate
 * thread calls {@link #sync}, so that the writer never waits for a sync, except in {@link #close}.
 */
public final class SegmentEngine implements Engine {
  /**
   * Options of the store.
   *
   * @param segmentBytes a segment ends at a commit beyond this size; 64 MiB by default
   * @param liveShareMin a segment with a smaller live share is rewritten; 0 to 1, 0.5 by default
   * @param cacheBytes maximum size of the block cache; up to 32 MiB by default
   */
  public record Options(long segmentBytes, double liveShareMin, long cacheBytes) {
    public static final Options DEFAULT = new Options(64L << 20, 0.5, BlockCache.DEFAULT_BYTES);

    public Options {
      if (segmentBytes < 1 || liveShareMin < 0 || liveShareMin > 1 || cacheBytes < 0) {
        throw new IllegalArgumentException("store options out of range");
      }
    }

    public Options withSegmentBytes(long bytes) {
      return new Options(bytes, liveShareMin, cacheBytes);
    }

    public Options withLiveShareMin(double share) {
      return new Options(segmentBytes, share, cacheBytes);
    }

    public Options withCacheBytes(long bytes) {
      return new Options(segmentBytes, liveShareMin, bytes);
    }
  }

  /** Minimum work of a reclaiming step; twice the bytes written since the last one are added. */
  private static final long STEP_BYTES = 1 << 20;

  private static final long STEP_BYTES_MAX = 16 << 20;

  private final Options options;
  private final SegmentFiles files;
  private final Reads reads;
  private final Reclaimer reclaimer;
  private final Retired retired;

  // Held briefly. Serializes commits, views and changes of the list of segments.
  private final Object publishLock = new Object();

  // Held during a sync. The writer takes it only to close. Taken before publishLock.
  private final Object syncLock = new Object();

  @GuardedBy("publishLock")
  private final StateMaps state;

  private final Durability durability;
  private volatile Commit last;
  private volatile long headEnd; // End of the small maps at the start of the active segment.
  private volatile @Nullable IOException failure;

  // Writer thread only.
  private SegmentWriter writer;
  private long endedBytes; // Of the earlier writers.
  private @Nullable Revision lastRevision;
  private boolean hasMarks; // Dead revisions since the last commit.

  /** Opens the store in a directory. Creates an empty one if there is none. */
  public static SegmentEngine open(Disk disk, Path directory, Options options) throws IOException {
    SegmentFiles files = new SegmentFiles(disk, directory, options.cacheBytes());
    Recovery.Result found = Recovery.open(files);
    List<Segment> all = new ArrayList<>(found.sealed());
    try {
      SegmentWriter writer = found.writer();
      if (writer == null) {
        writer = startLog(files, found.nextNumber(), found.state(), found.applied());
        writer.writeHeader(); // All previous data is durable.
      }
      all.add(writer.segment());
      return new SegmentEngine(options, files, found, writer, new Segments(all));
    } catch (IOException | RuntimeException e) {
      all.forEach(Segment::release);
      throw e;
    }
  }

  /**
   * Creates a store from the output of {@link View#writeTo}, and opens it. The directory must be
   * empty or not exist. All data is verified, and durable on return. Throws an IOException for
   * damaged or truncated content; {@link #open} then does not find a store in the directory.
   *
   * @param content must end after the store; the caller closes it
   */
  public static SegmentEngine restore(
      Disk disk, Path directory, InputStream content, Options options) throws IOException {
    Restore.run(disk, directory, content, options);
    return open(disk, directory, options);
  }

  private SegmentEngine(
      Options options,
      SegmentFiles files,
      Recovery.Result found,
      SegmentWriter writer,
      Segments segments) {
    this.options = options;
    this.files = files;
    this.state = found.state();
    this.writer = writer;
    this.reads = new Reads(segments);
    this.retired = new Retired(files);
    this.headEnd = writer.segment().changes() == 0 ? writer.end() : 0;
    this.last = new Commit(1, found.applied(), writer.segment(), writer.end(), 0);
    Commit none = new Commit(0, found.applied(), writer.segment(), 0, 0);
    this.durability = new Durability(files, writer.segment().durableEnd() == 0 ? none : last);
    this.lastRevision = segments.lastRevision();
    this.reclaimer = new Reclaimer(files, options, this::replace);
  }

  // ---- Reading.

  /**
   * {@inheritDoc}
   *
   * @throws NoSuchElementException if it does not exist or was reclaimed. The latter can happen to
   *     a reader during a compaction, which has raised the compact revision before.
   */
  @Override
  public StoredChange stored(Revision revision) {
    return reads.get(revision);
  }

  @Override
  public @Nullable StoredChange storedInMemory(Revision revision) {
    return reads.getInMemory(revision);
  }

  @Override
  public void scan(Revision from, Revision until, ChangeVisitor visitor) {
    reads.scan(from, until, visitor);
  }

  @Override
  public SortedMap<ByteString, ByteString> state(String bucket) {
    reads.checkOpen();
    synchronized (publishLock) {
      return state.copy(bucket);
    }
  }

  @Override
  public LogPosition committed() {
    return last.applied();
  }

  @Override
  public LogPosition synced() {
    return durability.synced().applied();
  }

  @Override
  public long sizeBytes() {
    return reads.segments().fileBytes();
  }

  @Override
  public long liveBytes() {
    return reads.segments().liveBytes();
  }

  @Override
  public long appendedBytes() {
    return endedBytes + writer.end();
  }

  /** {@inheritDoc} Any thread. */
  @Override
  public View view() {
    synchronized (publishLock) {
      reads.checkOpen();
      Commit commit = last;
      List<Segment> held = reads.segments().all();
      for (Segment segment : held) {
        Invariant.check(segment.tryAcquire(), "a listed segment was already released");
      }
      return new StoreView(commit.applied(), held, commit.end(), state.committedCopy());
    }
  }

  // ---- Writing.

  @Override
  public void append(Revision revision, boolean tombstone, KeyValue kv) {
    checkWritable();
    Revision previous = lastRevision;
    if (previous != null) {
      Invariant.check(previous.compareTo(revision) < 0, "revision %s after %s", revision, previous);
    }
    Invariant.check(
        revision.sub() >= 0 && revision.sub() <= Integer.MAX_VALUE, "revision %s", revision);
    try {
      writer.change(revision, tombstone, kv);
      lastRevision = revision;
    } catch (IOException e) {
      throw poison(e);
    }
  }

  /** Appends a verified change in its format on disk. The caller has checked the order. */
  void appendRecord(Revision revision, byte[] record, int length) throws IOException {
    writer.copyChange(record, 0, length);
    lastRevision = revision;
  }

  @Override
  public void putState(String bucket, ByteString key, ByteString value) {
    checkWritable();
    writeState(new StateRecord(bucket, key, value));
  }

  @Override
  public void removeState(String bucket, ByteString key) {
    checkWritable();
    writeState(new StateRecord(bucket, key, null));
  }

  private void writeState(StateRecord record) {
    synchronized (publishLock) {
      record.applyTo(state);
    }
    try {
      writer.state(record);
    } catch (IOException e) {
      throw poison(e);
    }
  }

  @Override
  public void markDead(Revision revision) {
    checkWritable();
    Segment segment = reads.segments().floor(revision);
    if (segment != null) {
      long commitNumber = last.number() + 1;
      segment.markDead(revision, commitNumber);
      reclaimer.markedDead(segment, revision, commitNumber);
      hasMarks = true;
    }
  }

  /** {@inheritDoc} Also reclaims some space if possible. */
  @Override
  public void commit(LogPosition applied) {
    checkWritable();
    try {
      long budget = STEP_BYTES;
      Commit previous = last;
      if (hasMarks || writer.end() != previous.end() || !applied.equals(previous.applied())) {
        long from = previous.end();
        // Read before the mark is written, which records at least this position.
        long vouched = Math.max(previous.vouched(), durability.synced().number());
        writer.commit(applied);
        publish(applied, vouched);
        hasMarks = false;
        budget += Math.min(2 * (writer.end() - from), STEP_BYTES_MAX);
        if (isFull()) {
          roll();
        }
      }
      reclaim(budget);
    } catch (IOException e) {
      throw poison(e);
    }
  }

  private void publish(LogPosition applied, long vouched) {
    synchronized (publishLock) {
      state.commit();
      last = new Commit(last.number() + 1, applied, writer.segment(), writer.end(), vouched);
    }
  }

  /** The active segment grows beyond its size while the previous one is not sealed. */
  private boolean isFull() {
    return last.end() >= fullBytes() && !durability.isSealing();
  }

  /** The copy of the small maps must not be most of a segment. */
  private long fullBytes() {
    return Math.max(options.segmentBytes(), 2 * headEnd);
  }

  private void roll() throws IOException {
    Commit commit = last;
    long number = commit.segment().name.last() + 1;
    synchronized (publishLock) {
      SegmentWriter next = startLog(files, number, state, commit.applied());
      headEnd = next.end();
      durability.ended(writer, commit, next);
      reads.replace(reads.segments().withNext(next.segment()));
      long after = commit.number() + 1;
      last = new Commit(after, commit.applied(), next.segment(), next.end(), commit.number());
      endedBytes += writer.end();
      writer = next;
    }
  }

  /**
   * Starts a segment with a copy of the small maps, so that earlier segments are not needed for
   * them.
   */
  private static SegmentWriter startLog(
      SegmentFiles files, long number, StateMaps state, LogPosition applied) throws IOException {
    SegmentName name = SegmentName.log(number);
    SegmentWriter writer = files.create(name, files.path(name));
    try {
      state.forEach((bucket, key, value) -> writer.state(new StateRecord(bucket, key, value)));
      writer.commit(applied);
      return writer;
    } catch (IOException | RuntimeException e) {
      writer.segment().release();
      throw e;
    }
  }

  // ---- Durability.

  @Override
  public void sync() {
    synchronized (syncLock) {
      checkWritable();
      try {
        durability.sync(last);
        reclaimer.sync();
      } catch (IOException e) {
        reads.checkOpen(); // The store was closed and its directory deleted during the sync.
        throw poison(e);
      }
    }
  }

  @Override
  public boolean isSyncDue() {
    return durability.isDue(last) || reclaimer.isSyncDue();
  }

  /** {@inheritDoc} It is when a second segment is full and the first one is not sealed. */
  @Override
  public boolean isSyncOverdue() {
    return durability.isSealing() && last.end() >= fullBytes();
  }

  // ---- Reclaiming.

  /**
   * Reclaims some space, as {@link #commit} does, with about 1 MiB of work. A revision can be
   * reclaimed when two later commits were synced one after the other. Writer thread only.
   *
   * @return whether more can be reclaimed now
   */
  public boolean reclaimStep() {
    return reclaimStep(STEP_BYTES);
  }

  /** Reclaims space with about this much work. */
  boolean reclaimStep(long budgetBytes) {
    checkWritable();
    try {
      return reclaim(budgetBytes);
    } catch (IOException e) {
      throw poison(e);
    }
  }

  @Override
  public void beginDefragment() {
    checkWritable();
    Invariant.check(
        writer.end() == last.end(), "defragmentation started before a commit was complete");
    if (hasMarks) {
      commit(last.applied()); // Only revisions that died before a commit can be dropped.
    }
    try {
      if (writer.segment().hasChanges() || writer.end() > headEnd) {
        roll();
      }
      reclaimer.beginThorough(writer.segment().name.first() - 1);
    } catch (IOException e) {
      throw poison(e);
    }
  }

  @Override
  public boolean defragmentStep() {
    reclaimStep();
    return reclaimer.isThoroughLeft();
  }

  private boolean reclaim(long budgetBytes) throws IOException {
    retired.delete();
    return reclaimer.step(reads.segments(), durability.synced().vouched(), budgetBytes);
  }

  private void replace(List<Segment> sources, Segment target) {
    synchronized (publishLock) {
      reads.replace(reads.segments().withReplaced(sources, target));
    }
    retired.add(sources);
  }

  // ---- The end.

  /**
   * Makes the last commit durable and closes the store. Later changes are discarded, as in a crash.
   * Writes nothing after an earlier failure. Writer thread only. Idempotent.
   */
  @Override
  public void close() {
    synchronized (syncLock) {
      if (reads.isClosed()) {
        return;
      }
      try {
        if (failure == null) {
          durability.sync(last);
          vouch();
        }
      } catch (IOException e) {
        throw poison(e);
      } finally {
        letGo();
      }
    }
  }

  /**
   * Writes a mark that records all data as durable, so that any later fault is detected as damage.
   */
  @GuardedBy("syncLock")
  private void vouch() throws IOException {
    Commit commit = last;
    if (writer.end() == commit.end()) {
      writer.commit(commit.applied());
      writer.segment().file().sync();
    }
    retired.delete();
  }

  /** {@inheritDoc} Does not wait for a running {@link #sync}, which then fails as closed. */
  @Override
  public void abort() {
    letGo();
  }

  private void letGo() {
    synchronized (publishLock) {
      if (!reads.isClosed()) {
        reclaimer.close();
        reads.close();
      }
    }
  }

  private void checkWritable() {
    reads.checkOpen();
    IOException earlier = failure;
    if (earlier != null) {
      throw new UncheckedIOException("the store stopped after: " + earlier.getMessage(), earlier);
    }
  }

  private UncheckedIOException poison(IOException e) {
    if (failure == null) {
      failure = e;
    }
    return new UncheckedIOException(e);
  }
}
