package io.cornerstone.server.rpc.budget;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.DefaultByteBufHolder;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;

/**
 * Turns each {@link MessageBatch} of a connection into its messages, before gRPC's handler puts the
 * bytes into HTTP/2 frames. It is the last handler of the pipeline. Event loop only.
 *
 * <p>How gRPC hands bytes to its handler is not part of its API. So the connection takes batches
 * only after a plain message has passed here in the expected form.
 */
public final class BatchUnwrapper extends ChannelOutboundHandlerAdapter {
  private boolean hasSeenMessage;

  /** Whether the streams of this connection may send batches. */
  public boolean takesBatches() {
    return hasSeenMessage;
  }

  @Override
  public void write(ChannelHandlerContext context, Object command, ChannelPromise promise) {
    // This runs for each write, and a check for a class is cheaper than one for its interface.
    if (command instanceof DefaultByteBufHolder frame) {
      final ByteBuf bytes = frame.content();
      if (!hasSeenMessage) {
        hasSeenMessage = isPlainMessage(bytes);
      } else if (MessageBatch.begins(bytes)) {
        bytes.skipBytes(MessageBatch.PREFIX_BYTES + MessageBatch.MARK_BYTES);
      }
    }
    context.write(command, promise);
  }

  /** One whole, uncompressed message, which is no shorter than a mark. */
  private static boolean isPlainMessage(ByteBuf bytes) {
    final int length = bytes.readableBytes() - MessageBatch.PREFIX_BYTES;
    return length >= MessageBatch.MARK_BYTES
        && bytes.getByte(bytes.readerIndex()) == 0
        && bytes.getInt(bytes.readerIndex() + 1) == length;
  }
}
