package io.cornerstone.server.wal;

import io.cornerstone.server.env.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Writes the current segment.
 *
 * <p>The file is filled with zeros ahead of the data. The zeros are written and synced together
 * with an earlier batch, so they are durable before a batch overwrites them. This has two purposes:
 * a sync does not have to allocate blocks, and a lost write leaves zeros, by which the reader
 * distinguishes it from damage.
 */
final class WalFileWriter {
  private static final int FILL_MIN = 256 * 1024;
  private static final int FILL_MAX = 4 * 1024 * 1024;
  private static final int PAGE = 4096;
  private static final int SMALL = 16 * 1024;
  private static final int LARGE = 256 * 1024;
  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
  private static final ByteBuffer ZEROS =
      ByteBuffer.allocateDirect(64 * 1024).asReadOnlyBuffer(); // Always duplicated before use.

  private final DiskFile file;
  private final WalFileName name;
  private final long segmentBytes;
  private final Frame.Sums sums = new Frame.Sums();
  // Small at the first write, and large from the first batch that needs it. It never grows further,
  // since only a collection frees direct memory.
  private ByteBuffer buffer = NOTHING;
  private long position; // End of the last frame.
  private long filled; // Zeros are durable in [position, filled).
  private long nextBatch;
  private int chain;

  /** Creates a writer for an empty file. */
  WalFileWriter(DiskFile file, WalFileHeader header, long segmentBytes) {
    this(file, header.name(), segmentBytes, 0, 0, header.firstBatch(), header.chain());
  }

  private WalFileWriter(
      DiskFile file,
      WalFileName name,
      long segmentBytes,
      long position,
      long filled,
      long nextBatch,
      int chain) {
    this.file = file;
    this.name = name;
    this.segmentBytes = segmentBytes;
    this.position = position;
    this.filled = filled;
    this.nextBatch = nextBatch;
    this.chain = chain;
  }

  /** Continues a file after its last batch. */
  static WalFileWriter after(WalFileReader reader, DiskFile file, long segmentBytes)
      throws IOException {
    return new WalFileWriter(
        file,
        reader.header().name(),
        segmentBytes,
        reader.position(),
        file.size(),
        reader.nextBatch(),
        reader.chain());
  }

  WalFileName name() {
    return name;
  }

  long nextBatch() {
    return nextBatch;
  }

  int chain() {
    return chain;
  }

  boolean isFull() {
    return position >= segmentBytes;
  }

  /** Writes header, first batch and the first zeros, and makes them durable. */
  void begin(WalFileHeader header, RecordWriter records) throws IOException {
    ByteBuffer payload = records.payload(chain);
    position = WalFileHeader.BYTES;
    long end = endOf(payload);
    reserve(end);
    header.putInto(buffer);
    writeFrames(payload);
    fill(fillTarget(end));
    file.sync();
  }

  /** Writes one batch, and makes it durable with one sync. */
  void write(RecordWriter records) throws IOException {
    ByteBuffer payload = records.payload(chain);
    long end = endOf(payload);
    if (end > filled) { // The batch was larger than the zeros ahead.
      fill(fillTarget(end));
      file.sync();
    }
    reserve(end - position);
    writeFrames(payload);
    if (filled - end < ahead(end) / 2) {
      fill(fillTarget(end));
    }
    file.sync();
  }

  /** The position in the file at which the frames of the next batch will end. */
  private long endOf(ByteBuffer payload) {
    long at = position;
    for (int left = payload.remaining(); left > 0; ) {
      long start = Frame.startAt(at);
      int count = Math.min(left, Frame.roomAt(start) - Frame.OVERHEAD_BYTES);
      left -= count;
      at = start + count + Frame.OVERHEAD_BYTES;
    }
    return at;
  }

  /** Writes what the buffer holds and then the frames of a batch, with one write if they fit. */
  private void writeFrames(ByteBuffer payload) throws IOException {
    while (payload.hasRemaining()) {
      if (buffer.remaining() < Frame.ROOM_MIN + Frame.SECTOR) {
        flush();
      }
      long start = Frame.startAt(position);
      skip((int) (start - position));
      int count = Math.min(payload.remaining(), Frame.roomAt(start) - Frame.OVERHEAD_BYTES);
      boolean isLast = count == payload.remaining();
      ByteBuffer piece = payload.slice(payload.position(), count);
      payload.position(payload.position() + count);
      frame(start, piece, isLast);
      position = start + count + Frame.OVERHEAD_BYTES;
    }
    flush();
    nextBatch++;
  }

  private void frame(long start, ByteBuffer piece, boolean isLast) {
    int from = buffer.position();
    int count = piece.remaining();
    buffer.putShort((short) count).putShort((short) ~count);
    buffer.putLong(nextBatch * 2 + (isLast ? 1 : 0)).put(piece);
    ByteBuffer summed = buffer.duplicate().flip().position(from);
    int sum = sums.ofFrame(name.sequence(), start, summed);
    buffer.putInt(sum).put(Frame.END_MARK);
    chain = sums.chained(chain, sum);
  }

  // Skipped bytes must be zero, but the buffer may contain an old batch.
  private void skip(int count) {
    for (int i = 0; i < count; i++) {
      buffer.put((byte) 0);
    }
  }

  private void reserve(long bytes) {
    int capacity = bytes > SMALL ? LARGE : SMALL;
    if (capacity > buffer.capacity()) {
      buffer = allocate(capacity);
    }
  }

  /** Writes the buffer, whose content ends at {@link #position}, and empties it. */
  private void flush() throws IOException {
    buffer.flip();
    file.write(buffer, position - buffer.remaining());
    buffer.clear();
  }

  /**
   * The size up to which the file is filled: twice the written size, within limits, so that a new
   * log stays small.
   */
  private long fillTarget(long end) {
    long target = Math.max(end, Math.min(end + ahead(end), segmentBytes));
    return Math.ceilDiv(target, PAGE) * PAGE;
  }

  private static long ahead(long end) {
    return Math.min(FILL_MAX, Math.max(FILL_MIN, end));
  }

  private void fill(long until) throws IOException {
    for (long at = Math.max(filled, position); at < until; ) {
      int count = (int) Math.min(ZEROS.capacity(), until - at);
      file.write(ZEROS.duplicate().limit(count), at);
      at += count;
    }
    filled = Math.max(filled, until);
  }

  void close() throws IOException {
    file.close();
  }

  private static ByteBuffer allocate(int capacity) {
    return ByteBuffer.allocateDirect(capacity).order(ByteOrder.LITTLE_ENDIAN);
  }
}
