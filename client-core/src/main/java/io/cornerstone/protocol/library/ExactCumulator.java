package io.cornerstone.protocol.library;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;

/**
 * Joins the incomplete frame of a connection and the next bytes in a buffer of exactly their size.
 * Netty's default appends to the old buffer, which cannot drop the frames that gRPC still holds and
 * so doubles, up to megabytes of direct memory for each connection.
 */
public final class ExactCumulator implements ByteToMessageDecoder.Cumulator {
  public static final ExactCumulator INSTANCE = new ExactCumulator();

  private ExactCumulator() {}

  @Override
  public ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf rest, ByteBuf next) {
    if (!rest.isReadable()) {
      rest.release();
      return next;
    }
    try {
      final int bytes = rest.readableBytes() + next.readableBytes();
      final ByteBuf joined = allocator.buffer(bytes, bytes).writeBytes(rest).writeBytes(next);
      rest.release(); // After a failure, the decoder still owns it.
      return joined;
    } finally {
      next.release();
    }
  }
}
