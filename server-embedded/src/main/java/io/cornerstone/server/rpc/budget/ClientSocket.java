package io.cornerstone.server.rpc.budget;

import io.grpc.Attributes;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The connection of a call.
 *
 * @param expansion estimated ratio of a response's size on this connection to its protobuf size
 * @param unsentBytes of its small unary responses
 */
public record ClientSocket(Channel channel, int expansion, AtomicLong unsentBytes) {
  /** The call attribute that holds the socket. In-process calls do not have it. */
  public static final Attributes.Key<ClientSocket> KEY = Attributes.Key.create("client socket");

  public ClientSocket(Channel channel, int expansion) {
    this(channel, expansion, new AtomicLong());
  }

  /**
   * Runs an action at once if the socket is writable or closed; otherwise after the pending writes
   * have completed or failed.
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
