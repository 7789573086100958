package io.cornerstone.cli.gateway;

import io.cornerstone.internal.text.Log;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;

/**
 * Copies the bytes of one socket to another one on the same event loop. It stops reading while the
 * other socket's write buffer is full, so a slow receiver slows the sender down.
 */
final class Relay extends ChannelInboundHandlerAdapter {
  private static final Log log = Log.of(Relay.class);

  private final SocketChannel source;
  private final SocketChannel target;

  private Relay(SocketChannel source, SocketChannel target) {
    this.source = source;
    this.target = target;
  }

  /** Starts both directions between two open sockets that have not read anything yet. */
  static void join(SocketChannel client, SocketChannel member) {
    new Relay(client, member).start();
    new Relay(member, client).start();
  }

  private void start() {
    source.pipeline().addLast(this);
    source.config().setAllowHalfClosure(true).setAutoRead(true);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    target.write(bytes, target.voidPromise());
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    target.flush();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    target.config().setAutoRead(source.isWritable());
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      target.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> endDirection());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    // Bytes are pending only after a failure. Like a reset, this does not wait for the receiver,
    // which may never read again.
    target.flush().close();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    log.debug("connection failed: address={} error={}", source.remoteAddress(), cause.toString());
    source.close();
  }

  /** Passes a half-close on, or closes both sockets if the other direction has ended too. */
  private void endDirection() {
    if (source.isOutputShutdown()) {
      target.close();
      source.close();
    } else {
      target.shutdownOutput().addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }
  }
}
