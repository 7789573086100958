package io.cornerstone.server.peer;

import io.grpc.Metadata;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;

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
 * <p>So gRPC carries the batches if an HTTP/2 proxy is between the two members, since that discards
 * unknown frames.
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

  /** Returns the frames for the next bytes of a batch, at most {@code partsMax}, in one buffer. */
  static ByteBuf batch(ByteBufAllocator buffers, int call, ByteBuffer rest, int partsMax) {
    final int parts = Math.min(partsMax, (rest.remaining() - 1) / PART_BYTES_MAX + 1);
    final ByteBuf frames =
        buffers.ioBuffer(Math.min(rest.remaining(), parts * PART_BYTES_MAX) + parts * HEAD_BYTES);
    for (int i = 0; i < parts; i++) {
      final int bytes = Math.min(PART_BYTES_MAX, rest.remaining());
      head(frames, BATCH, bytes == rest.remaining() ? END : 0, call, bytes)
          .writeBytes(rest.slice(rest.position(), bytes));
      rest.position(rest.position() + bytes);
    }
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
