package io.cornerstone.server.peer;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Flags;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListener;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import org.jspecify.annotations.Nullable;

/**
 * Joins the {@link PeerFrames} of one Exchange call to batches. It exists only on connections whose
 * caller has passed the checks of {@link PeerHeaders}. Event loop only.
 */
public final class FrameReceiver extends Http2FrameListenerDecorator {
  /** The attribute of a call that has its connection. Without it, no frames are offered. */
  public static final Attributes.Key<Channel> CONNECTION = Attributes.Key.create("connection");

  /** A caller's request for frames. */
  record Request(Channel connection, int call) {
    /** Returns null if the call has no valid request. */
    static @Nullable Request of(Attributes attributes, Metadata headers) {
      final Channel connection = attributes.get(CONNECTION);
      final String text = headers.get(PeerFrames.HEADER);
      final Integer call = text == null ? null : Ints.tryParse(text);
      return connection == null || call == null ? null : new Request(connection, call);
    }
  }

  /** The receiving end of a call. */
  interface Sink {
    boolean hasEnded();

    /** Receives what should be an encoded {@code PeerBatch}. */
    void onBatch(ByteString batch);
  }

  private final int call;
  private final Sink sink;
  private ByteString parts = ByteString.EMPTY;

  private FrameReceiver(Http2FrameListener grpc, int call, Sink sink) {
    super(grpc);
    this.call = call;
    this.sink = sink;
  }

  /** Offers frames to a caller. Its frames for an earlier call are dropped from now on. */
  static void offer(Request request, Sink sink) {
    final ChannelHandlerContext context =
        request.connection().pipeline().context(Http2ConnectionHandler.class);
    if (context == null) {
      return; // The connection is closed.
    }
    final Http2ConnectionDecoder decoder = ((Http2ConnectionHandler) context.handler()).decoder();
    final Http2FrameListener grpc =
        decoder.frameListener() instanceof FrameReceiver earlier
            ? earlier.listener
            : decoder.frameListener();
    decoder.frameListener(new FrameReceiver(grpc, request.call(), sink));
    context.writeAndFlush(PeerFrames.offer(context.alloc(), request.call()));
  }

  @Override
  public void onUnknownFrame(
      ChannelHandlerContext context, byte type, int stream, Http2Flags flags, ByteBuf payload) {
    if (type != PeerFrames.BATCH || !PeerFrames.isOf(call, payload) || sink.hasEnded()) {
      return;
    }
    final byte[] part = new byte[payload.readableBytes() - Integer.BYTES];
    payload.getBytes(payload.readerIndex() + Integer.BYTES, part);
    final ByteString joined = parts.concat(UnsafeByteOperations.unsafeWrap(part));
    if (flags.isFlagSet((short) PeerFrames.END)) {
      parts = ByteString.EMPTY;
      sink.onBatch(joined);
    } else {
      parts = joined;
    }
  }
}
