package io.cornerstone.server.rpc;

import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;

/**
 * The connection of a call.
 *
 * @param expansion estimated size of a response on this connection, relative to protobuf
 */
public record ClientSocket(Channel channel, int expansion) {
  /** The attribute of a call. Calls from within the process do not have it. */
  public static final Attributes.Key<ClientSocket> KEY = Attributes.Key.create("client socket");

  /**
   * Runs an action when the data written so far no longer blocks the socket, or the socket is
   * closed.
   */
  void afterDrained(Runnable action) {
    final ChannelHandlerContext first = channel.pipeline().firstContext();
    if (first == null || channel.isWritable() || !channel.isOpen()) {
      action.run();
    } else {
      first.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> action.run());
    }
  }
}
