package io.cornerstone.server.store;

import com.google.protobuf.CodedOutputStream;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.mvcc.Revision;
import io.cornerstone.server.raft.LogPosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Appends records to one segment. Records go to memory, where readers find them immediately, and to
 * the file at a commit or when much is buffered. One thread, except for the header and the seal.
 */
final class SegmentWriter {
  /** Buffered bytes after which the writer writes to the file before the next commit. */
  private static final int UNFLUSHED_MAX = 256 << 10;

  private final Segment segment;
  private final Tail tail;
  private Tail.@Nullable Chunk lastBlockChunk;
  private int chain;

  /**
   * @param tail of the segment
   * @param chain over the records that the segment has
   */
  SegmentWriter(Segment segment, Tail tail, int chain) {
    this.segment = segment;
    this.tail = tail;
    this.chain = chain;
  }

  /** A writer of a new, empty segment, whose file has no header yet: see {@link #writeHeader}. */
  static SegmentWriter start(Segment segment, Tail tail) {
    byte[] header = Footer.header(segment.name);
    segment.publish(tail.end());
    return new SegmentWriter(segment, tail, Records.intAt(header, header.length - 4));
  }

  /** Makes the segment valid for the next open. Any thread. */
  void writeHeader() throws IOException {
    segment.file().write(ByteBuffer.wrap(Footer.header(segment.name)), 0);
  }

  Segment segment() {
    return segment;
  }

  /** The length of the segment, including data that is not in the file yet. */
  long end() {
    return tail.end();
  }

  void change(Revision revision, boolean tombstone, KeyValue kv) throws IOException {
    int payload = Math.addExact(Records.CHANGE_PREFIX, kv.getSerializedSize());
    Invariant.check(payload <= Records.MAX_PAYLOAD, "a change of %s bytes", payload);
    int length = Records.FRAME + payload;
    Tail.Chunk chunk = tail.reserve(length);
    int at = tail.used(chunk);
    byte[] bytes = chunk.bytes;
    bytes[at + Records.FRAME] = tombstone ? Records.TOMBSTONE : Records.PUT;
    Records.putLong(bytes, at + Records.FRAME + 1, revision.main());
    Records.putInt(bytes, at + Records.FRAME + 9, (int) revision.sub());
    encode(kv, bytes, at + Records.FRAME + Records.CHANGE_PREFIX, payload - Records.CHANGE_PREFIX);
    Records.seal(bytes, at, at + length);
    addChange(chunk, revision, length);
  }

  private static void encode(KeyValue kv, byte[] target, int at, int length) {
    try {
      CodedOutputStream out = CodedOutputStream.newInstance(target, at, length);
      kv.writeTo(out);
      out.checkNoSpaceLeft();
    } catch (IOException e) {
      throw new UncheckedIOException("the encoded length was wrong", e);
    }
  }

  /** Adds a valid change in its format on disk. */
  void copyChange(byte[] source, int from, int length) throws IOException {
    Tail.Chunk chunk = tail.reserve(length);
    System.arraycopy(source, from, chunk.bytes, tail.used(chunk), length);
    addChange(chunk, Records.revisionOf(source, from), length);
  }

  private void addChange(Tail.Chunk chunk, Revision revision, int length) throws IOException {
    long start = tail.end();
    if (segment.index.isFull(start) || chunk != lastBlockChunk) {
      segment.index.add(revision.main(), (int) revision.sub(), start, length);
      lastBlockChunk = chunk;
    } else {
      segment.index.extendTo(start + length);
    }
    segment.count(revision, length);
    added(chunk, length);
  }

  void state(StateRecord record) throws IOException {
    add(record.encode());
  }

  void commit(LogPosition applied) throws IOException {
    CommitMark mark =
        new CommitMark(
            segment.name.first(),
            tail.end(),
            segment.durableEnd(),
            applied,
            segment.changes(),
            chain);
    add(mark.encode());
    flush();
  }

  private void add(byte[] record) throws IOException {
    Tail.Chunk chunk = tail.reserve(record.length);
    System.arraycopy(record, 0, chunk.bytes, tail.used(chunk), record.length);
    added(chunk, record.length);
  }

  private void added(Tail.Chunk chunk, int length) throws IOException {
    chain = CommitMark.chain(chain, Records.intAt(chunk.bytes, tail.used(chunk)));
    tail.filled(chunk, length);
    segment.publish(tail.end());
    if (tail.unflushedBytes() >= UNFLUSHED_MAX) {
      flush();
    }
  }

  void flush() throws IOException {
    tail.flush(segment.file());
    segment.setFileBytes(tail.end());
  }

  /**
   * Writes the footer. Segment and footer are durable on return, except the name of the file. Any
   * thread, after the last append.
   */
  void seal() throws IOException {
    flush();
    segment.file().sync(); // The footer confirms that the body is complete.
    var footer = Footer.encode(segment);
    int footerBytes = footer.remaining();
    segment.file().write(footer, tail.end());
    segment.file().sync();
    segment.setFileBytes(tail.end() + footerBytes);
    tail.release();
  }
}
