package io.cornerstone.server.wal;

import io.cornerstone.server.env.Damage;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.SnapshotMeta;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of one member. It contains entries, the hard state, and the position after
 * which the log begins.
 *
 * <p>Everything appended between two syncs is one batch, with one write and one sync. After a
 * crash, a batch exists completely or not at all; if its sync had returned, it exists. {@code
 * docs/internals/wal-format.md} describes the files.
 *
 * <p>Not thread-safe. After the first disk failure, all calls fail, because a failed sync leaves it
 * unknown which data is durable.
 */
public final class Wal implements AutoCloseable {
  /** The owner of a log. Used to detect the directory of another cluster or member. */
  public record Metadata(long clusterId, long memberId) {}

  /**
   * Options of a log.
   *
   * @param segmentBytes size of a segment above which the next one is started; 64,000,000 as in
   *     etcd
   */
  public record Options(long segmentBytes) {
    public static final Options DEFAULT = new Options(64_000_000);
  }

  /**
   * The content of an opened log. The {@code entries} follow {@code start.last()} without a gap.
   */
  public record Recovered(
      Wal wal, Metadata metadata, SnapshotMeta start, HardState hardState, List<Entry> entries) {}

  private final WalFiles files;
  private final RecordWriter records = new RecordWriter(); // Since the last sync.
  private WalFileWriter segment;
  private SnapshotMeta start;
  private HardState hardState;
  private boolean hardStateChanged; // Since the last sync.
  private boolean isFull; // The current segment, after the last sync.
  private LogPosition last; // Of the last entry appended; start.last() if there is none.
  private @Nullable Throwable failure;
  private boolean closed;

  Wal(WalFiles files, WalFileWriter segment, LogReplay replay) {
    this(files, segment, replay.start(), replay.hardState(), lastOf(replay));
  }

  private Wal(
      WalFiles files,
      WalFileWriter segment,
      SnapshotMeta start,
      HardState hardState,
      LogPosition last) {
    this.files = files;
    this.segment = segment;
    this.start = start;
    this.hardState = hardState;
    this.last = last;
  }

  private static LogPosition lastOf(LogReplay replay) {
    List<Entry> entries = replay.entries();
    return entries.isEmpty() ? replay.start().last() : entries.getLast().position();
  }

  /** Whether a directory contains a log. An interrupted creation does not count. */
  public static boolean exists(Disk disk, Path directory) throws IOException {
    return !LogOpener.segments(disk, directory).isEmpty();
  }

  /** Reads the owner of a log, and changes nothing. Returns empty if there is no log. */
  public static Optional<Metadata> owner(Disk disk, Path directory) throws IOException {
    List<WalFileName> names = LogOpener.segments(disk, directory);
    if (names.isEmpty()) {
      return Optional.empty();
    }
    WalFileName name = names.getLast();
    Path path = directory.resolve(name.toString());
    try (DiskFile file = disk.open(path, false)) {
      return Optional.of(WalFileReader.open(file, path, name).header().metadata());
    }
  }

  /**
   * Creates a log that begins after {@code start}; durable on return.
   *
   * @throws FileAlreadyExistsException if there is one already
   */
  public static Wal create(
      Disk disk, Path directory, Metadata metadata, SnapshotMeta start, Options options)
      throws IOException {
    disk.createDirectories(directory);
    if (exists(disk, directory)) {
      throw new FileAlreadyExistsException(
          directory.toString(), null, "the directory already contains a write-ahead log");
    }
    LogOpener.deleteUnfinished(disk, directory);
    WalFiles files = new WalFiles(disk, directory, metadata, options, List.of());
    RecordWriter first = firstBatch(start, HardState.EMPTY);
    WalFileWriter segment = files.create(start.last().index() + 1, true, 1, 0, first);
    return new Wal(files, segment, start, HardState.EMPTY, start.last());
  }

  /**
   * Opens an existing log and truncates an interrupted write at its end. All returned data is
   * durable.
   *
   * @throws io.cornerstone.server.wal.Wal.DamagedException if other data is damaged
   * @throws java.nio.file.NoSuchFileException if there is none
   */
  public static Recovered open(Disk disk, Path directory, Options options) throws IOException {
    return new LogOpener(disk, directory, options).open();
  }

  /**
   * Appends to the log. An entry replaces the existing one at its index and all later ones. Durable
   * after {@link #sync}. Only writes to memory, unless {@link #rollIfFull} is due.
   */
  public void append(@Nullable HardState hardState, List<Entry> entries) throws IOException {
    rollIfFull();
    checkOrder(entries);
    if (hardState != null) {
      Invariant.check(hardState.term() >= this.hardState.term(), "the term falls to %s", hardState);
    }
    guarded(() -> buffer(hardState, entries));
  }

  private void buffer(@Nullable HardState changed, List<Entry> entries) {
    for (Entry entry : entries) {
      records.put(entry);
      last = entry.position();
    }
    if (changed != null && !changed.equals(hardState)) {
      hardState = changed; // Written once per batch, since only the last one is used.
      hardStateChanged = true;
    }
  }

  private void checkOrder(List<Entry> entries) {
    LogPosition before = last;
    boolean isFirst = true;
    for (Entry entry : entries) {
      long index = entry.index();
      boolean follows = index == before.index() + 1;
      boolean replaces = isFirst && index <= before.index() && index > start.last().index();
      Invariant.check(
          follows || replaces, "entry %d after %s, log begins after %s", index, before, start);
      Invariant.check(
          !follows || entry.term() >= before.term(), "entry %s after %s", entry.position(), before);
      before = entry.position();
      isFirst = false;
    }
  }

  /** Makes all appended data durable with one sync of the disk. Has no effect if there is none. */
  public void sync() throws IOException {
    requireUsable();
    guarded(this::writeBatch);
  }

  private void writeBatch() throws IOException {
    if (hardStateChanged) {
      records.put(hardState);
      hardStateChanged = false;
    }
    if (records.isEmpty()) {
      return;
    }
    segment.write(records);
    records.clear();
    isFull = segment.isFull();
  }

  /**
   * Starts the next segment if the current one is full and all data is synced. This needs
   * additional syncs, so call it when the log is idle; otherwise the next append does it.
   */
  public void rollIfFull() throws IOException {
    requireUsable();
    if (isFull && records.isEmpty() && !hardStateChanged) {
      guarded(() -> beginSegment(false));
    }
  }

  /** All previous data must be durable, unless the log begins with this segment. */
  private void beginSegment(boolean begins) throws IOException {
    segment.close();
    isFull = false;
    segment =
        files.create(
            last.index() + 1,
            begins,
            segment.nextBatch(),
            segment.chain(),
            firstBatch(start, hardState));
  }

  private static RecordWriter firstBatch(SnapshotMeta start, HardState hardState) {
    RecordWriter records = new RecordWriter();
    records.put(start);
    records.put(hardState);
    return records;
  }

  /**
   * Removes the entries up to {@code start} and deletes the segments that only contain such
   * entries. Durable on return, together with all appended data.
   */
  public void compact(SnapshotMeta start) throws IOException {
    compact(start, start.last().index());
  }

  /**
   * Like {@link #compact(SnapshotMeta)}, but a {@link WalReader} still finds the entries after
   * {@code keptAfter}. Opening the log does not return them.
   */
  public void compact(SnapshotMeta start, long keptAfter) throws IOException {
    rollIfFull();
    long index = start.last().index();
    Invariant.check(
        index >= this.start.last().index() && index <= last.index(),
        "compaction to %s of a log after %s up to %s",
        start,
        this.start,
        last);
    guarded(() -> {
      records.put(start);
      this.start = start;
      writeBatch();
      files.deleteUpTo(Math.min(index, keptAfter));
    });
  }

  /** Deletes the segments that a compaction has kept, if they only have entries up to the index. */
  public void release(long index) throws IOException {
    requireUsable();
    guarded(() -> files.deleteUpTo(Math.min(index, start.last().index())));
  }

  /** Returns a reader for use on another thread. Any thread. */
  public WalReader newReader() {
    return files.newReader();
  }

  /** Returns the size above which the next segment is started. Any thread. */
  public long segmentBytes() {
    return files.segmentBytes();
  }

  /**
   * Removes all entries, including those that are not synced; the log then begins after {@code
   * start}. Durable on return. A crash leaves either the old log or the new one.
   */
  public void reset(SnapshotMeta start, HardState hardState) throws IOException {
    requireUsable();
    Invariant.check(
        start.last().index() >= this.start.last().index(),
        "reset to %s of a log that begins after %s",
        start,
        this.start);
    Invariant.check(hardState.term() >= this.hardState.term(), "the term falls to %s", hardState);
    guarded(() -> {
      records.clear();
      hardStateChanged = false;
      this.start = start;
      this.hardState = hardState;
      last = start.last();
      beginSegment(true);
      files.deleteAllButLast();
    });
  }

  /** Syncs appended data, unless the log has failed. Idempotent. */
  @Override
  public void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try {
      if (failure == null) {
        guarded(this::writeBatch);
      }
    } finally {
      segment.close();
    }
  }

  private void requireUsable() throws IOException {
    if (failure != null) {
      throw new IOException("the write-ahead log failed before: " + failure.getMessage(), failure);
    }
    Invariant.check(!closed, "the write-ahead log is closed");
  }

  // Any exception, including OutOfMemoryError, can leave an inconsistent state. The log must not be
  // used afterwards.
  private void guarded(DiskAction action) throws IOException {
    try {
      action.run();
    } catch (IOException | RuntimeException | Error e) {
      failure = e;
      throw e;
    }
  }

  private interface DiskAction {
    void run() throws IOException;
  }

  /** The log is damaged. The message is one line with file, offset and reason. */
  public static final class DamagedException extends IOException implements Damage {
    private static final long serialVersionUID = 1;

    public DamagedException(Path file, long offset, String reason) {
      super("write-ahead log " + file + " is damaged at offset " + offset + ": " + reason);
    }
  }
}
