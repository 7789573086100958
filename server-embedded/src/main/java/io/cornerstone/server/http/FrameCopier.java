package io.cornerstone.server.http;

import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListener;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;

/**
 * Gives gRPC a copy of each large HTTP/2 frame that it may keep until the message is complete. The
 * frame itself is a slice that holds the whole buffer of a socket read, with the frames of other
 * calls, so a request could otherwise hold many times the memory that it is charged for.
 */
final class FrameCopier extends Http2FrameListenerDecorator {
  private static final int COPIED_BYTES_MIN = 1024;

  private FrameCopier(Http2FrameListener grpc) {
    super(grpc);
  }

  static void install(GrpcHttp2ConnectionHandler grpc) {
    grpc.decoder().frameListener(new FrameCopier(grpc.decoder().frameListener()));
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast)
      throws Http2Exception {
    int bytes = data.readableBytes();
    if (isLast || bytes < COPIED_BYTES_MIN) {
      return super.onDataRead(context, stream, data, padding, isLast);
    }
    ByteBuf copy = context.alloc().buffer(bytes, bytes).writeBytes(data, data.readerIndex(), bytes);
    try {
      return super.onDataRead(context, stream, copy, padding, false);
    } finally {
      copy.release();
    }
  }
}
