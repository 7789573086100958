package io.cornerstone.server.peer;

import io.grpc.Metadata;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;

/**
 * Two HTTP/2 extension frames (RFC 9113, 5.5) that carry the batches of an Exchange call past gRPC.
 * The call stays open: it identifies the sender, and its end is the end of the frames.
 *
 * <ol>
 *   <li>The caller names its call by a number, in the header {@link #HEADER}.
 *   <li>The receiver writes an {@link #OFFER} to the connection, and then its welcome message.
 *   <li>If the caller has the offer when the welcome arrives, it sends all batches of the call as
 *       {@link #BATCH} frames. Otherwise it sends all through gRPC.
 * </ol>
 *
 * <p>So gRPC carries the batches if either member is older than 0.3.0, or if an HTTP/2 proxy is
 * between the two, since that discards unknown frames.
 *
 * <p>Both frames belong to stream 0, and their payload starts with the four bytes of the number. In
 * a batch frame, a part of an encoded {@code PeerBatch} follows; the last part has the flag {@link
 * #END}.
 */
final class PeerFrames {
  static final Metadata.Key<String> HEADER = PeerHeaders.key("cornerstone-frames");

  static final byte OFFER = (byte) 0xf5;
  static final byte BATCH = (byte) 0xf6;
  static final int END = 1;

  /** Every HTTP/2 endpoint accepts a payload of 16 KiB. */
  static final int PART_BYTES_MAX = (16 << 10) - Integer.BYTES;

  /** The frame header of HTTP/2, and the number of the call. */
  private static final int HEAD_BYTES = 9 + Integer.BYTES;

  private PeerFrames() {}

  static ByteBuf offer(ByteBufAllocator buffers, int call) {
    return head(buffers.ioBuffer(HEAD_BYTES), OFFER, 0, call, 0);
  }

  /** Returns all frames of a batch in one buffer, so that a failed write leaves no gap in it. */
  static ByteBuf batch(ByteBufAllocator buffers, int call, byte[] batch) {
    final ByteBuf frames =
        buffers.ioBuffer(batch.length + (batch.length / PART_BYTES_MAX + 1) * HEAD_BYTES);
    int from = 0;
    do {
      final int bytes = Math.min(PART_BYTES_MAX, batch.length - from);
      head(frames, BATCH, from + bytes == batch.length ? END : 0, call, bytes)
          .writeBytes(batch, from, bytes);
      from += bytes;
    } while (from < batch.length);
    return frames;
  }

  /** Whether the payload of a frame starts with the number of this call. */
  static boolean isOf(int call, ByteBuf payload) {
    return payload.readableBytes() >= Integer.BYTES
        && payload.getInt(payload.readerIndex()) == call;
  }

  private static ByteBuf head(ByteBuf out, byte type, int flags, int call, int partBytes) {
    return out.writeMedium(Integer.BYTES + partBytes)
        .writeByte(type)
        .writeByte(flags)
        .writeInt(0)
        .writeInt(call);
  }
}
