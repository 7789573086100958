package io.cornerstone.server.store;

import com.google.protobuf.UnsafeByteOperations;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.env.DiskFile;
import io.cornerstone.server.mvcc.Engine.Change;
import io.cornerstone.server.mvcc.Engine.StoredChange;
import io.cornerstone.server.mvcc.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One segment, for readers: an open file, the sparse index of its changes and, for the active
 * segment, the newest bytes in memory.
 *
 * <p>New data becomes visible with {@link #publish}. The writer writes bytes, index and counters
 * first and the length last. A reader reads the length first, and nothing beyond it.
 *
 * <p>The file is closed when the last reference is released. The engine has one reference, and each
 * read and each view has another.
 */
final class Segment {
  /**
   * Receives valid changes in their format on disk, as {@code bytes[at, at + length)}. Returns
   * false to end the scan.
   */
  interface RecordVisitor {
    boolean visit(byte[] bytes, int at, int length) throws IOException;
  }

  private static final int RUN_BYTES = 256 << 10;

  private record Slice(byte[] bytes, int from, int until, long start) {}

  final SegmentName name;
  final BlockIndex index;
  private final long serial;
  private final DiskFile file;
  private final @Nullable Tail tail;
  private final BlockCache cache;
  private final AtomicInteger references = new AtomicInteger(1);
  private volatile boolean isFileClosed;

  // Written by the writer before `end`.
  private long changes;
  private long changeBytes;
  private @Nullable Revision last;

  /** The end of the visible data. In a sealed segment, the footer follows. */
  private volatile long end;

  private volatile long fileBytes;
  private volatile long durableEnd;
  private volatile @Nullable DeadSet dead;
  private volatile long heldBack; // Number of dead changes that must not be dropped yet.
  private long lastMarkNumber; // Writer thread only.

  /**
   * @param serial unique among the segments of this engine, for the cache
   * @param tail the newest bytes, for the active segment
   */
  Segment(
      SegmentName name,
      long serial,
      DiskFile file,
      BlockIndex index,
      @Nullable Tail tail,
      BlockCache cache) {
    this.name = name;
    this.serial = serial;
    this.file = file;
    this.index = index;
    this.tail = tail;
    this.cache = cache;
  }

  // ---- Reading, on any thread that holds a reference.

  /** The change at exactly this revision; null if there is none. */
  @Nullable StoredChange get(Revision revision) throws IOException {
    return find(revision, true);
  }

  /** Also null if its block is neither in the tail nor in the cache. Needs no reference. */
  @Nullable StoredChange getInMemory(Revision revision) throws IOException {
    return find(revision, false);
  }

  private @Nullable StoredChange find(Revision revision, boolean mayReadFile) throws IOException {
    long limit = end;
    int block = index.floor(revision);
    if (block < 0 || index.start(block) >= limit) {
      return null;
    }
    Slice slice = mayReadFile ? block(block, limit) : blockInMemory(block, limit);
    if (slice == null) {
      return null;
    }
    int at = Records.seek(slice.bytes, slice.from, slice.until, revision);
    while (at < slice.until) {
      int length = soundLength(slice, at);
      if (Records.isChange(slice.bytes, at)) {
        int order =
            Records.compare(
                Records.mainOf(slice.bytes, at), Records.subOf(slice.bytes, at), revision);
        if (order >= 0) {
          return order == 0 ? detached(slice, at, length) : null;
        }
      }
      at += length;
    }
    return null;
  }

  /** Copies a small change out of a large block, which it would otherwise keep in memory. */
  private static StoredChange detached(Slice slice, int at, int length) {
    int blockBytes = slice.until - slice.from;
    return blockBytes > 4 * BlockIndex.BLOCK_BYTES && length < blockBytes / 2
        ? stored(Arrays.copyOfRange(slice.bytes, at, at + length), 0, length)
        : stored(slice.bytes, at, length);
  }

  /**
   * Visits the changes from {@code from} on that lie before {@code limit} in the file, in order,
   * dead or not.
   *
   * @return false if the visitor has ended the scan
   */
  boolean scan(Revision from, long limit, RecordVisitor visitor) throws IOException {
    int blocks = index.size();
    int block = Math.max(0, index.floor(from));
    while (block < blocks && index.start(block) < limit) {
      int runEnd = runEnd(block, blocks, limit);
      Slice slice = runEnd - block == 1 ? block(block, limit) : run(block, runEnd, limit);
      if (!walk(slice, from, visitor)) {
        return false;
      }
      block = runEnd;
    }
    return true;
  }

  private boolean walk(Slice slice, Revision from, RecordVisitor visitor) throws IOException {
    int at = slice.from;
    while (at < slice.until) {
      int length = soundLength(slice, at);
      boolean asked =
          Records.isChange(slice.bytes, at)
              && Records.compare(
                      Records.mainOf(slice.bytes, at), Records.subOf(slice.bytes, at), from)
                  >= 0;
      if (asked && !visitor.visit(slice.bytes, at, length)) {
        return false;
      }
      at += length;
    }
    return true;
  }

  private int soundLength(Slice slice, int at) throws IOException {
    int length = Records.soundLength(slice.bytes, at, slice.until);
    if (length < 0) {
      throw damaged(slice.start + at - slice.from, "a record fails its checksum");
    }
    return length;
  }

  /** The end (exclusive) of the blocks from {@code block} on that should be read together. */
  private int runEnd(int block, int blocks, long limit) {
    long inFile = tail == null ? Long.MAX_VALUE : tail.start();
    long start = index.start(block);
    int runEnd = block + 1;
    while (runEnd < blocks
        && index.start(runEnd) < Math.min(limit, inFile)
        && index.end(runEnd) - start <= RUN_BYTES) {
      runEnd++;
    }
    return runEnd;
  }

  private Slice run(int block, int runEnd, long limit) throws IOException {
    long start = index.start(block);
    byte[] bytes = read(start, (int) (Math.min(index.end(runEnd - 1), limit) - start));
    return new Slice(bytes, 0, bytes.length, start);
  }

  private Slice block(int block, long limit) throws IOException {
    Slice slice = blockInMemory(block, limit);
    if (slice == null) {
      slice = run(block, block + 1, limit);
      cache.add(serial, block, slice.bytes);
    }
    return slice;
  }

  private @Nullable Slice blockInMemory(int block, long limit) {
    long start = index.start(block);
    int length = (int) Math.min(index.length(block), limit - start);
    Tail.Chunk chunk = tail == null ? null : tail.find(start);
    if (chunk != null) { // A block never crosses a chunk.
      int from = (int) (start - chunk.start);
      return new Slice(chunk.bytes, from, from + length, start);
    }
    byte[] bytes = cache.find(serial, block);
    // A shorter block is possible: it was read while it was still growing and moved from memory to
    // the file.
    return bytes == null || bytes.length < length ? null : new Slice(bytes, 0, length, start);
  }

  private byte[] read(long start, int length) throws IOException {
    ByteBuffer target = ByteBuffer.allocate(length);
    if (file.read(target, start) < length) {
      throw damaged(start, "the file ends too early");
    }
    return target.array();
  }

  private static StoredChange stored(byte[] bytes, int at, int length) {
    int prefix = Records.FRAME + Records.CHANGE_PREFIX;
    return new StoredChange(
        Records.type(bytes, at) == Records.TOMBSTONE,
        UnsafeByteOperations.unsafeWrap(bytes, at + prefix, length - prefix));
  }

  static Change decode(byte[] bytes, int at, int length) throws IOException {
    int prefix = Records.FRAME + Records.CHANGE_PREFIX;
    KeyValue kv = KeyValue.parser().parseFrom(bytes, at + prefix, length - prefix);
    boolean tombstone = Records.type(bytes, at) == Records.TOMBSTONE;
    return new Change(Records.revisionOf(bytes, at), tombstone, kv);
  }

  DamagedStoreException damaged(long position, String reason) {
    return new DamagedStoreException(name.fileName(), position, reason);
  }

  // ---- Content.

  long end() {
    return end;
  }

  /** Whether anything can be read here. */
  boolean hasChanges() {
    return end > 0 && changes > 0;
  }

  Revision first() {
    return index.first();
  }

  @Nullable Revision last() {
    return last;
  }

  long changes() {
    return changes;
  }

  long changeBytes() {
    return changeBytes;
  }

  /** Makes all data before {@code newEnd} visible. */
  void publish(long newEnd) {
    end = newEnd;
  }

  /** Counts a change that was added to the index. Must be called before {@link #publish}. */
  void count(Revision revision, int length) {
    last = revision;
    changes++;
    changeBytes += length;
  }

  /** Sets the counters of a sealed segment. Must be called before {@link #publish}. */
  void setCounters(Footer footer) {
    last = footer.last();
    changes = footer.changes();
    changeBytes = footer.changeBytes();
  }

  // ---- The file.

  DiskFile file() {
    return file;
  }

  long fileBytes() {
    return fileBytes;
  }

  void setFileBytes(long bytes) {
    fileBytes = bytes;
  }

  /** The end of the durable data; 0 if the name of the file is not durable yet. */
  long durableEnd() {
    return durableEnd;
  }

  void setDurableEnd(long position) {
    durableEnd = position;
  }

  // ---- Dead revisions.

  /**
   * Marks a revision as dead.
   *
   * @param commitNumber the commit that will contain this mark
   */
  void markDead(Revision revision, long commitNumber) {
    Revision newest = last;
    if (newest == null || newest.compareTo(revision) < 0) {
      return;
    }
    DeadSet set = dead;
    if (set == null) {
      set = new DeadSet(first().main());
      dead = set;
    }
    if (set.add(revision, changes)) {
      lastMarkNumber = commitNumber;
    }
  }

  boolean isDead(long main, long sub) {
    DeadSet set = dead;
    return set != null && set.size() > 0 && set.contains(main, sub);
  }

  /** Whether the segment has dead changes that can be dropped. */
  boolean hasDead() {
    return deadCount() > 0;
  }

  private long deadCount() {
    DeadSet set = dead;
    return set == null ? 0 : set.size() - heldBack;
  }

  /**
   * Copies the dead revisions of a segment with the same content. They count as alive, and must not
   * be dropped, until {@link #letDrop} is called. Writer thread only, like the following methods.
   */
  void holdBack(Segment other) {
    dead = other.dead;
    heldBack = deadCount();
  }

  /** Allows held back changes to be dropped. */
  void letDrop() {
    heldBack = 0;
  }

  /** The latest commit that contains a mark of this segment. Writer thread only. */
  long lastMarkNumber() {
    return lastMarkNumber;
  }

  /** The estimated size of a rewritten file, if dead changes have the average size. */
  long liveBytes() {
    if (!hasChanges()) {
      return Math.min(fileBytes, Footer.OVERHEAD);
    }
    long live = Math.max(0, changes - deadCount());
    double share = (double) live / changes;
    long needed = (long) (share * (changeBytes + (double) Footer.ENTRY * index.size()));
    return Math.min(fileBytes, needed + Footer.OVERHEAD);
  }

  /** Whether a rewritten file would be smaller. */
  boolean hasWaste() {
    return liveBytes() < fileBytes;
  }

  /** The estimated size of the dead changes. */
  long deadBytes() {
    return hasChanges() ? Math.min(deadCount(), changes) * (changeBytes / changes) : 0;
  }

  // ---- References.

  /** Adds a reference; false if all references were already released. */
  boolean tryAcquire() {
    int now = references.get();
    while (now > 0) {
      if (references.compareAndSet(now, now + 1)) {
        return true;
      }
      now = references.get();
    }
    return false;
  }

  void release() {
    if (references.decrementAndGet() == 0) {
      try {
        file.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } finally {
        isFileClosed = true;
      }
    }
  }

  /** Whether all references were released, so that the file can be deleted. */
  boolean isFileClosed() {
    return isFileClosed;
  }
}
