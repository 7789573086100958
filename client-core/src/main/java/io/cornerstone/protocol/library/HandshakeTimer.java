package io.cornerstone.protocol.library;

import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes an outgoing connection whose server falls silent before its HTTP/2 settings have arrived.
 * gRPC would wait for them without a limit, and sends no keep-alive pings until then.
 *
 * <p>Precedes TLS in the pipeline, and leaves it after the handshake. Each read and write restarts
 * the timer, so the time that this side computes is not taken from the server's.
 */
final class HandshakeTimer extends ChannelDuplexHandler {
  /** More than a handshake needs. It ends one whose bytes trickle. */
  private static final int STARTS_MAX = 16;

  private final ConnectDeadline deadline;
  private final Http2ConnectionHandler http2;
  private final ChannelHandler next;
  private final long answerMillis;
  private @Nullable Future<?> timer;
  private int starts;

  /**
   * @param next is added to the pipeline after this handler
   */
  HandshakeTimer(ConnectDeadline deadline, Http2ConnectionHandler http2, ChannelHandler next) {
    this.deadline = deadline;
    this.http2 = http2;
    this.next = next;
    this.answerMillis = deadline.answer().toMillis();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    context.pipeline().addAfter(context.name(), null, next);
    restart(context); // Behind an HTTP proxy, the connection is open already.
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    context.fireChannelActive();
    restart(context);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    context.fireChannelRead(bytes);
    if (!leaveIfComplete(context)) {
      restart(context);
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) {
    var _ = context.write(bytes, promise);
    restart(context);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    stop();
  }

  private void restart(ChannelHandlerContext context) {
    if (context.channel().isActive() && !context.isRemoved() && starts < STARTS_MAX) {
      starts++;
      stop();
      timer =
          context.executor().schedule(() -> expire(context), answerMillis, TimeUnit.MILLISECONDS);
    }
  }

  private void stop() {
    if (timer != null) {
      timer.cancel(false);
    }
  }

  private boolean leaveIfComplete(ChannelHandlerContext context) {
    boolean isComplete = http2.decoder().prefaceReceived();
    if (isComplete && !context.isRemoved()) {
      deadline.met();
      context.pipeline().remove(this);
    }
    return isComplete;
  }

  private void expire(ChannelHandlerContext context) {
    if (leaveIfComplete(context)) {
      return;
    }
    starts = STARTS_MAX;
    deadline.missed();
    context.fireExceptionCaught(
        Status.UNAVAILABLE
            .withDescription(ConnectDeadline.MISSED)
            .withCause(
                new ConnectTimeoutException(
                    "no answer in the handshake for " + answerMillis + " ms"))
            .asRuntimeException());
    var _ = context.close();
  }
}
