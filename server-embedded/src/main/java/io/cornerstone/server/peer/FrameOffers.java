package io.cornerstone.server.peer;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Flags;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the Exchange calls to one peer, and notices if the peer offers {@link PeerFrames} for the
 * latest one. Thread-safe.
 */
final class FrameOffers {
  private record Offer(int call, ChannelHandlerContext connection) {}

  private final AtomicInteger latestCall = new AtomicInteger();
  private volatile @Nullable Offer latestOffer;

  /** Returns the number for a new call. */
  int nextCall() {
    return latestCall.incrementAndGet();
  }

  /** Looks for offers on a new connection to the peer. */
  void listenTo(Http2ConnectionHandler http2) {
    http2
        .decoder()
        .frameListener(
            new Http2FrameListenerDecorator(http2.decoder().frameListener()) {
              @Override
              public void onUnknownFrame(
                  ChannelHandlerContext connection,
                  byte type,
                  int stream,
                  Http2Flags flags,
                  ByteBuf payload) {
                final int call = latestCall.get();
                if (type == PeerFrames.OFFER && PeerFrames.isOf(call, payload)) {
                  latestOffer = new Offer(call, connection);
                }
              }
            });
  }

  /** Returns a sender for the batches of a call; null if the peer has made no offer for it. */
  @Nullable FrameSender accept(int call, Runnable onReady) {
    final Offer offer = latestOffer;
    return offer != null && offer.call() == call
        ? new FrameSender(offer.connection(), call, onReady)
        : null;
  }
}
